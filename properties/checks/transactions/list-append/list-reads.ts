/**
 * Checks of individual reads in a list-append history. A read is identified by its transaction
 * (`reader`) and its index in that transaction (`place`). Its `position` is the length of the list
 * that it returned.
 */

import type { Anomalies } from "../anomalies.ts";
import {
  createTransactionNamer,
  describeTransactionOperation,
  formatValueList,
} from "../explanations.ts";
import type { VersionRead } from "../observed-versions.ts";
import type { ListOperation, WrittenValue } from "../transaction-history.ts";

type ListRead = VersionRead<ListOperation>;

/**
 * Reports G1b (intermediate read): the list ends with an element from another transaction that
 * later appended to the same list again.
 */
export function checkIntermediateRead(read: ListRead, anomalies: Anomalies): void {
  const { transactions, reader, versions, position } = read;
  const writer = versions.writers[position - 1] ?? -1;
  if (writer < 0 || writer === reader) return;
  const { operations } = transactions[writer]!;
  if (operations.length === 1) return;
  const { key, values } = versions;
  const lastElement = values[position - 1]!;
  const last = operations.findLast((each) => each.kind === "append" && each.key === key)!;
  if (last.value === lastElement || anomalies.isFull("G1b")) return;
  const getName = createTransactionNamer(transactions);
  const proof = `${getName(reader)} read ${key} ending in ${lastElement}, an intermediate state: ${getName(writer)}, which appended that element, later appended ${last.value}.`;
  anomalies.addDirect("G1b", "read-committed", [reader, writer], proof);
}

/** Checks that a read does not contain an element that the same transaction appends later. */
export function checkFutureRead(
  { transactions, reader, place }: ListRead,
  readList: readonly WrittenValue[],
  anomalies: Anomalies,
): void {
  const { operations } = transactions[reader]!;
  const { key } = operations[place]!;
  for (let after = place + 1; after < operations.length; after += 1) {
    const later = operations[after]!;
    if (later.kind !== "append" || later.key !== key || !readList.includes(later.value)) continue;
    const proof = `${createTransactionNamer(transactions)(reader)} read ${key} = ${formatValueList(readList)} before its own append of ${later.value}.`;
    return anomalies.addDirect("internal", "read-committed", [reader], proof);
  }
}

/**
 * Checks internal consistency: a read must return the transaction's previous read plus its own
 * appends, and nothing else.
 */
export function checkListInternalConsistency(
  { transactions, reader, place }: ListRead,
  readList: readonly WrittenValue[],
  anomalies: Anomalies,
): void {
  const { operations } = transactions[reader]!;
  const { key } = operations[place]!;
  let unexplainedLength = readList.length;
  for (let before = place - 1; before >= 0; before -= 1) {
    const operation = operations[before]!;
    if (operation.key !== key) continue;
    if (operation.kind === "append") {
      unexplainedLength -= 1;
      if (readList[unexplainedLength] === operation.value) continue;
    } else {
      const { value } = operation;
      if (value === undefined) return;
      if (
        value.length === unexplainedLength &&
        value.every((each, index) => each === readList[index])
      )
        return;
    }
    const proof = `${createTransactionNamer(transactions)(reader)} ${describeTransactionOperation(operation)}, and then read ${key} = ${formatValueList(readList)}.`;
    return anomalies.addDirect("internal", "read-atomic", [reader], proof);
  }
}
