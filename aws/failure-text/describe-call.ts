/** Converts a call record to the text that failure messages and pages show. */

import type { CallView } from "../../reports/program/failure-view.ts";
import { asObject, asObjectArray, isObject } from "../../scenarios/inputs/parsing.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { escapeControls, formatField, formatName, truncate } from "../calls/value-text.ts";

/** Identifies a call in the same way as a fault does: by its process and its position there. */
export const formatCallLabel = ({ process, call }: Pick<CallRecord, "process" | "call">): string =>
  `${escapeControls(process)} #${call}`;

/** @param maxLength the maximum length of each field */
export function describeCall(record: CallRecord, maxLength: number): CallView {
  const { input, attempt, source, sentAt } = record;
  const { TableName, ...fields } = isObject(input) ? input : { input };
  const hasTable = typeof TableName === "string";
  return {
    label: formatCallLabel(record),
    time: formatTime(sentAt),
    operation: formatName(record.operation),
    table: hasTable ? formatName(TableName) : undefined,
    request: formatFields(hasTable ? fields : { TableName, ...fields }, maxLength),
    ...describeResponse(record, maxLength),
    attempt,
    source: source === undefined ? undefined : escapeControls(source),
    notes: record.notes.map(escapeControls),
  };
}

function describeResponse(
  { response }: CallRecord,
  maxLength: number,
): Pick<CallView, "outcome" | "status" | "response"> {
  if (response === undefined)
    return { outcome: "unknown", status: "still waiting for a response", response: [] };
  if (response.socketError !== undefined) {
    const outcome = response.socketError === "ECONNREFUSED" ? "failed" : "unknown";
    return { outcome, status: response.socketError, response: [] };
  }
  if (response.isUnanswered) return { outcome: "unknown", status: "no response", response: [] };
  if (response.status === 200)
    return {
      outcome: "ok",
      status: "OK",
      response: formatFields(summarizeTable(response.body), maxLength),
    };
  const { __type: type, ...fields } = response.body as { readonly __type?: string };
  return {
    // A write that fails with a server error may have been applied.
    outcome: response.status >= 500 ? "unknown" : "failed",
    status: type?.split("#").at(-1) ?? `HTTP ${response.status}`,
    response: formatFields(fields, maxLength),
  };
}

/** Reduces a table description to its statuses, because the rest repeats the request. */
function summarizeTable(body: object): object {
  const { Table, TableDescription } = asObject(body);
  const { TableStatus, GlobalSecondaryIndexes } = asObject(Table ?? TableDescription);
  if (TableStatus === undefined) return body;
  const indexes = asObjectArray(GlobalSecondaryIndexes).map(({ IndexName, IndexStatus }) => ({
    IndexName,
    IndexStatus,
  }));
  return { TableStatus, GlobalSecondaryIndexes: indexes.length > 0 ? indexes : undefined };
}

const formatFields = (fields: object, maxLength: number): readonly string[] =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .slice(0, 20)
    .map(([name, value]) =>
      truncate(`${formatName(name)}: ${formatField(name, value)}`, maxLength),
    );

const formatTime = (milliseconds: number): string => `${(milliseconds / 1_000).toFixed(3)} s`;
