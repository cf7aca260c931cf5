/** Cassandra orders the operations on a key only if every write to it is a lightweight transaction. */

import { type History, isStrong, isWrite, type Operation } from "../../../../sim/client/history.ts";
import { defineHistoryCheck, type HistoryCheck, runCheck } from "../../../contracts/property.ts";

export const isConditionalWrite = ({ kind, condition }: Operation): boolean =>
  (kind === "put" || kind === "delete") && condition !== undefined;

/**
 * Finds the keys that have a plain write, which is any write that is not a lightweight transaction.
 */
export function findPlainKeys({ operations }: History): ReadonlySet<string> {
  const keys = new Set<string>();
  for (const operation of operations) {
    if (operation.outcome === "fail") continue;
    if (isWrite(operation) && !isConditionalWrite(operation)) keys.add(operation.key);
    for (const { key } of operation.parts ?? []) keys.add(key);
  }
  return keys;
}

/** Applies a check to the conditional writes and serial reads of keys that have no plain writes. */
export const restrictToSerial = (property: HistoryCheck): HistoryCheck =>
  defineHistoryCheck({
    ...property,
    check(history) {
      const plain = findPlainKeys(history);
      const operations = history.operations
        .filter((each) => !plain.has(each.key) && (isConditionalWrite(each) || isSerialRead(each)))
        // Treat every remaining operation as linearizable, because the commit level of a conditional
        // write does not affect serial reads.
        .map((each): Operation => ({ ...each, promised: "linearizable" }));
      return runCheck(property, { operations });
    },
  });

const isSerialRead = (read: Operation): boolean =>
  read.kind === "get" &&
  (read.consistency === "strong" ? isStrong(read) : read.consistency?.endsWith("SERIAL") === true);
