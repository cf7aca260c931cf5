import type { Anomalies } from "./anomalies.ts";
import { createTransactionNamer, describeTransactionOperation } from "./explanations.ts";
import type { VersionRead } from "./observed-versions.ts";
import type { ListOperation, RegisterOperation } from "./transaction-history.ts";

/**
 * Reports a lost update: another transaction's write came between a transaction's read of an item
 * and its own write to it. `lastReaders` maps each key to a transaction that read its last observed
 * version and then made an unobserved write.
 */
export function checkLostUpdate<Operation extends ListOperation | RegisterOperation>(
  { transactions, reader, place, key: number, versions, position }: VersionRead<Operation>,
  lastReaders: Map<number, number>,
  anomalies: Anomalies,
): void {
  const { operations } = transactions[reader]!;
  const { key, writers } = versions;
  let last = operations.length - 1;
  while (last > place && (operations[last]!.kind === "read" || operations[last]!.key !== key)) {
    last -= 1;
  }
  if (last === place || operations.findIndex((each) => each.key === key) !== place) return;
  const write = operations[last]!;
  let next = position;
  while (next < writers.length && writers[next]! < 0) next += 1;
  let other = writers[next];
  if (other === undefined) {
    if (!versions.late.includes(reader)) return;
    other = lastReaders.get(number);
    lastReaders.set(number, other ?? reader);
  }
  if (other === undefined || other === reader || anomalies.isFull("lost-update")) return;
  const nameOf = createTransactionNamer(transactions);
  const verb = write.kind === "append" ? "appended to" : "wrote";
  const proof = `${nameOf(reader)} ${describeTransactionOperation(operations[place]!)} and ${describeTransactionOperation(write)}, but ${nameOf(other)} ${verb} ${key} in between or after reading the same version.`;
  anomalies.addDirect("lost-update", "snapshot-isolation", [other, reader], proof);
}
