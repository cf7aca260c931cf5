import type { Anomalies } from "./anomalies.ts";
import { createTransactionNamer, describeTransactionOperation } from "./explanations.ts";
import type { VersionRead } from "./observed-versions.ts";
import type { ListOperation, RegisterOperation } from "./transaction-history.ts";
import { findNextKnownWriter } from "./version-edges.ts";

/**
 * Reports a lost update: another transaction's write came between a transaction's read of an item
 * and its own write to that item.
 *
 * `place` is the index of the read within its transaction, and `position` is the number of versions
 * written before the read. `lastReaders` maps each key to a transaction that read the key's last
 * known version and then made a write that no read observed.
 */
export function checkLostUpdate<Operation extends ListOperation | RegisterOperation>(
  { transactions, reader, place, key: keyNumber, versions, position }: VersionRead<Operation>,
  lastReaders: Map<number, number>,
  anomalies: Anomalies,
): void {
  const { operations } = transactions[reader]!;
  const { key, writers } = versions;
  const isFirstAccess = operations.findIndex((each) => each.key === key) === place;
  const write =
    isFirstAccess && operations.findLast((each) => each.kind !== "read" && each.key === key);
  if (!write) return;
  let otherWriter = writers[findNextKnownWriter(writers, position)];
  if (otherWriter === undefined) {
    // No known version follows. `late` lists the writers of later versions, whose order is unknown.
    // If two of them read the last known version, one update was lost.
    if (!versions.late.includes(reader)) return;
    otherWriter = lastReaders.get(keyNumber);
    lastReaders.set(keyNumber, otherWriter ?? reader);
  }
  if (otherWriter === undefined || otherWriter === reader || anomalies.isFull("lost-update"))
    return;
  const getName = createTransactionNamer(transactions);
  const verb = write.kind === "append" ? "appended to" : "wrote";
  const proof = `${getName(reader)} ${describeTransactionOperation(operations[place]!)} and ${describeTransactionOperation(write)}, but ${getName(otherWriter)} ${verb} ${key} in between or after reading the same version.`;
  anomalies.addDirect("lost-update", "snapshot-isolation", [otherWriter, reader], proof);
}
