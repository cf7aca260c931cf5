/** Properties of an API call that determine which faults can affect it. */

import type { CallRecord } from "./call-record.ts";

type Call = Pick<CallRecord, "operation" | "input">;

/** "Invoke" is the delivery of a stream event to a Lambda handler, which may write. */
const itemWrites = [
  "PutItem",
  "UpdateItem",
  "DeleteItem",
  "BatchWriteItem",
  "TransactWriteItems",
  "Invoke",
];
const itemReads = ["GetItem", "BatchGetItem", "TransactGetItems", "Query", "Scan", "GetRecords"];
const statements = ["ExecuteStatement", "BatchExecuteStatement", "ExecuteTransaction"];

const readField = (value: unknown, name: string): unknown =>
  (value as Readonly<Record<string, unknown>> | null | undefined)?.[name];

const isSelect = (request: unknown): boolean =>
  /^\s*select\b/i.test(String(readField(request, "Statement")));

/** False for operations on tables, tags and the metadata of streams. */
export const accessesItems = ({ operation }: Call): boolean =>
  [itemWrites, itemReads, statements].some((names) => names.includes(operation));

export function writesItems({ operation, input }: Call): boolean {
  if (!statements.includes(operation)) return itemWrites.includes(operation);
  const list = readField(input, "Statements") ?? readField(input, "TransactStatements");
  return !(Array.isArray(list) ? list : [input]).every(isSelect);
}

export const returnsPages = ({ operation, input }: Call): boolean =>
  operation === "Query" ||
  operation === "Scan" ||
  (operation === "ExecuteStatement" && isSelect(input));

/** Returns 0 for a call that is not a BatchGetItem or a BatchWriteItem. */
export function countBatchItems({ operation, input }: Call): number {
  if (operation !== "BatchGetItem" && operation !== "BatchWriteItem") return 0;
  return Object.values(readField(input, "RequestItems") ?? {})
    .map((requests) => readField(requests, "Keys") ?? requests)
    .reduce((sum: number, list) => sum + (Array.isArray(list) ? list.length : 0), 0);
}
