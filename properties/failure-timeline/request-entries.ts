/** Selects and describes the requests in the timeline of a failure. */

import type { AnyCall } from "../../sim/client/call.ts";
import type { Operation } from "../../sim/client/history.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";
import { formatOutcome, formatRequest } from "../outcome/operation-text.ts";
import type { FailureTimelineEntry } from "../results/minimal-run.ts";
import { formatCall } from "./call-text.ts";

/** Exact, and in seconds like the times in failure messages. */
export const formatInstant = (micros: number): string => `${(micros / 1_000_000).toFixed(6)} s`;

/** With more attempts than this, only the first and the last of each request are listed. */
const maxAttempts = 12;

/**
 * Lists the attempts of the workload that began by `until`, and the operations that the failure
 * cites. The requests of a batch share one entry.
 *
 * @param calls by request ID. They have details that the history lacks.
 */
export function listRequestEntries(
  history: readonly Operation[],
  cited: readonly Operation[],
  until: number,
  calls: ReadonlyMap<number, AnyCall> = new Map(),
): FailureTimelineEntry[] {
  const operations = history.filter((each) => each.invoked <= until || cited.includes(each));
  const lastAttempts = new Map(operations.map((each) => [each.retryOf ?? each.request, each]));
  const isShort = operations.filter(({ phase }) => phase === "load").length <= maxAttempts;
  const groups = new Map<number, Operation[]>();
  for (const each of operations) {
    const { request, retryOf, phase, batch = request } = each;
    const isEnd = retryOf === undefined || lastAttempts.get(retryOf) === each;
    if (cited.includes(each) || (phase === "load" && (isShort || isEnd)))
      groups.set(batch, [...(groups.get(batch) ?? []), each]);
  }
  return [...groups.values()].map((group) => {
    const { invoked, process, batch } = group[0]!;
    const text = group
      .map((each) => describeAttempt(each, calls.get(each.retryOf ?? each.request)))
      .join("; ");
    return {
      at: invoked,
      kind: group.some((each) => cited.includes(each)) ? "evidence" : "request",
      text: `${process}${batch === undefined ? "" : ` batch r${batch}:`} ${text}`,
    };
  });
}

/** Example: "r109 (attempt 2 of r37) put key-2=37: ok at 1.501935 s". */
function describeAttempt(operation: Operation, call: AnyCall | undefined): string {
  const { request, consistency, range, bytes = 0, reasons, completed, error, parts } = operation;
  const details = [
    ...(consistency === undefined ? [] : [consistency]),
    ...(range?.index === undefined ? [] : [`index ${range.index}`]),
    ...listAttributes(operation, call),
    ...(bytes > largeItemBytes ? [`${bytes} bytes`] : []),
  ];
  // The history has the steps of an interactive transaction only if it reached its commit.
  const lacksSteps = call?.kind === "transaction" && !parts?.length;
  const text = lacksSteps ? formatCall(call) : formatRequest(operation).trimEnd();
  return [
    `r${request}${describeOrigin(operation)} ${text}`,
    details.length === 0 ? "" : ` (${details.join(", ")})`,
    `: ${error === "time-out" ? "timed out" : formatOutcome(operation).replace(": ", ", ")}`,
    reasons === undefined ? "" : ` (${reasons.join(", ")})`,
    completed === undefined ? "" : ` at ${formatInstant(completed)}`,
  ].join("");
}

/** Lists the attributes that a request writes. The history has only those of a single put. */
function listAttributes({ attributes }: Operation, call: AnyCall | undefined): string[] {
  const format = (written: object = {}): string[] =>
    Object.entries(written).map(([name, value]) => `${name}=${value}`);
  if (call?.kind !== "transact-write")
    return format(call?.kind === "update" ? call.sets : attributes);
  return call.actions.flatMap((action) => {
    const texts = format(
      action.kind === "put" ? action.attributes : action.kind === "update" ? action.sets : {},
    );
    const prefix = call.actions.length > 1 ? `${itemName(action)}: ` : "";
    return texts.length === 0 ? [] : [prefix + texts.join(" ")];
  });
}

/** The size of a smaller item rarely explains a failure. */
const largeItemBytes = 1_000;

function describeOrigin({ phase, attempt, retryOf, range }: Operation): string {
  if (phase === "audit") return " (final read)";
  if (retryOf !== undefined) return ` (attempt ${attempt + 1} of r${retryOf})`;
  return range?.pageOf === undefined ? "" : ` (a later page of r${range.pageOf})`;
}
