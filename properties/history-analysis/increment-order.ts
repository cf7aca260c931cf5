/** An increment also reads its item, so its result must follow from the version before it. */

import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { mergeTokenAttempts } from "./single-item-operations.ts";

type Write = ReturnType<typeof listWrites>[number];

/** Finds an increment that did not start from the previous version, or from any unordered write. */
export function findMisplacedIncrement({ operations, finalState }: History) {
  const attempts = listWrites([...operations, ...(finalState?.serviceWrites ?? [])]);
  if (!attempts.some(({ isIncrement }) => isIncrement)) return undefined;
  const unordered = groupBy(attempts, ({ key, version }) => (version ? undefined : key));
  const ordered = groupBy(listWrites(mergeTokenAttempts(operations)), ({ key, version }) =>
    version ? key : undefined,
  );
  for (const [key, writes] of ordered) {
    const [first, ...rest] = writes.toSorted((one, other) => one.version - other.version);
    let previous = first!;
    for (const write of rest) {
      if (write.isIncrement && !mayFollow(write, previous, unordered.get(key) ?? []))
        return { write, previous };
      previous = write;
    }
  }
  return undefined;
}

function mayFollow(write: Write, previous: Write, unordered: readonly Write[]): boolean {
  if (previous.value + write.amount === write.value) return true;
  const starts = [previous.value];
  let [min, max] = [write.amount, write.amount];
  for (const { isIncrement, amount, value } of unordered) {
    if (!isIncrement) starts.push(value);
    else if (amount < 0) min += amount;
    else max += amount;
  }
  // A value that is not a number contradicts nothing.
  return !starts.every((start) => write.value < start + min || write.value > start + max);
}

/** A write has version 0 if its outcome, its position or its result is unknown. */
function listWrites(operations: readonly Operation[]) {
  const writes = [];
  for (const operation of operations) {
    const { request, outcome, error, completed } = operation;
    if (outcome === "fail" && error !== "in-progress") continue;
    for (const part of operation.parts ?? [operation]) {
      const { kind, key, argument, result } = part;
      // Replication from another Region changes an item without a request.
      if (!isWrite(part) || getRegionlessItemName(part) !== key) continue;
      const isIncrement = kind === "update";
      const value = kind === "delete" ? 0 : Number(isIncrement ? result : argument);
      const version = outcome === "ok" && !Number.isNaN(value) ? (part.version ?? 0) : 0;
      writes.push({
        request,
        completed,
        key,
        isIncrement,
        amount: Number(argument),
        value,
        version,
      });
    }
  }
  return writes;
}
