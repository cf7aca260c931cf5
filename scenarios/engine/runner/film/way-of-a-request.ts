/** The way of one request through a system, as the trace of the run has it. */

import { groupOf } from "../../../../properties/recorders/drawn-messages.ts";
import { checksOf } from "../../../../properties/system-checks.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import { consequences, happenings, pathTo } from "./happenings.ts";
import type { SeenRun } from "./storyline.ts";

export interface Way {
  /** In their order. */
  readonly messages: readonly TraceRecord[];
  /** Everybody on the way that decided when the client was answered. */
  readonly through: ReadonlySet<string>;
  /** When the last of its messages had arrived. */
  readonly until: number;
}

/** Messages that still belong to a request may arrive so much later than its answer, µs. */
const tail = 1_500;
/** More are no picture. */
const most = 16;

/** From the request to its answer; undefined where it had none, or the trace does not tell. */
export function wayOf(operation: Operation, { trace, system }: SeenRun): Way | undefined {
  const { invoked, completed, process } = operation;
  if (completed === undefined) return undefined;
  const seen = happenings(trace, invoked, completed + tail);
  const answer = seen.records.findLast(
    ({ kind, role, time }) => kind === "message" && role === process && time === completed,
  );
  if (answer === undefined) return undefined;
  const path = pathTo(answer, seen);
  const { messageGroup } = checksOf(system);
  const kinds = new Set(path.map(({ label }) => label));
  const beside = consequences(path, seen, 2).filter(
    ({ label, role }) =>
      role !== process && (kinds.has(label) || groupOf(label, messageGroup) === "replication"),
  );
  const needed = new Set(path);
  const chosen = new Set([...path, ...beside.filter((each) => !needed.has(each))].slice(0, most));
  const messages = seen.records.filter(
    (each) => chosen.has(each) && isMessage(each) && each.time > invoked,
  );
  return {
    messages,
    through: new Set(path.flatMap(({ role }) => role ?? [])),
    until: Math.max(completed, ...messages.map(({ time }) => time)),
  };
}

/** Of a request that was never answered, or late: what it came to until somebody had to wait. */
export function lostWayOf({ invoked, process }: Operation, { trace }: SeenRun): Way | undefined {
  const seen = happenings(trace, invoked, invoked + 10 * tail);
  const asked = seen.records.find(
    ({ time, role, event }) => time === invoked && role === process && event !== undefined,
  );
  if (asked === undefined) return undefined;
  const messages = consequences([asked], seen, 4).slice(0, most);
  return {
    messages,
    through: new Set(messages.flatMap(({ role }) => role ?? [])),
    until: Math.max(invoked, ...messages.map(({ time }) => time)),
  };
}

export const isMessage = ({ kind }: TraceRecord): boolean =>
  kind === "message" || kind === "copy" || kind === "dropped";
