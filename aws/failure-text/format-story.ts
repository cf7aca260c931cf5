/** Lists a program's calls as lines of text, for a failure message. */

import { counted } from "../../sim/parts/text/counted.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { truncate } from "../calls/value-text.ts";
import { describeCall } from "./describe-call.ts";
import { selectCalls } from "./select-calls.ts";

const maxFieldLength = 600;
const maxLineLength = 1_000;

/** Returns a heading and the calls in order. A long run is reduced to its most relevant calls. */
export function formatStory(
  calls: readonly CallRecord[],
  { maxCalls = 12 }: { readonly maxCalls?: number } = {},
): string[] {
  if (calls.length === 0) return ["The program made no calls."];
  const total = counted(calls.length, "call");
  const heading =
    calls.length > maxCalls
      ? `The program made ${total}. These are the most relevant:`
      : `The program made ${total}:`;
  const lines = selectCalls(calls, maxCalls).flatMap((entry) =>
    typeof entry === "number" ? [`… ${counted(entry, "call")} omitted`] : formatCall(entry),
  );
  return [heading, ...lines.map((line) => `  ${line}`)];
}

export function formatCall(record: CallRecord): string[] {
  const view = describeCall(record, maxFieldLength);
  const { label, time, operation, table, attempt = 1, source, request, status, response } = view;
  const details = [`at ${time}`, attempt > 1 && `attempt ${attempt}`, source].filter(Boolean);
  const lines = [
    ...(request.length === 0 ? [] : [request.join(", ")]),
    `-> ${status}${response.length === 0 ? "" : `, ${response.join(", ")}`}`,
    ...view.notes.map((note) => `!! ${note}`),
  ];
  return [
    `${label}  ${operation}${table === undefined ? "" : ` ${table}`}  (${details.join(", ")})`,
    ...lines.map((line) => `    ${truncate(line, maxLineLength)}`),
  ];
}
