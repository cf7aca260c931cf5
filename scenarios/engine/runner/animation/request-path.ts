/** Chooses the messages of a request's path that an animation draws. */

import type { Operation } from "../../../../sim/client/history.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import { PathTracer, type TracedRun, type TracedStep } from "../record/path-tracer.ts";
import { findCausalPath, readTraceSlice } from "./trace-slice.ts";

export interface RequestPath {
  /** In trace order. */
  readonly messages: readonly TraceRecord[];
  /** The roles on the request's critical path. */
  readonly through: ReadonlySet<string>;
  /** When the last message arrived. */
  readonly until: number;
}

/** Messages that belong to a request may arrive up to this long after its response, in µs. */
const trailingTime = 1_500;
/** More messages would make the drawing unreadable. */
const maxMessages = 16;
/** A request without a timely response is drawn for this long, in µs. */
const lostRequestWindow = 15_000;
/** A message that its connection drops much later is drawn as lasting this long, in µs. */
const stalledMessageTime = 500;
/** How far ahead to look for the timeout of a connection, in µs. */
const maxStall = 5_000_000;

/** Returns undefined if there was no response or the trace lacks it. */
export function traceRequestPath(operation: Operation, run: TracedRun): RequestPath | undefined {
  const { invoked, completed, process } = operation;
  if (completed === undefined) return undefined;
  const slice = readTraceSlice(run.trace, invoked, completed);
  const response = slice.records.findLast(
    ({ kind, role, time }) => kind === "message" && role === process && time === completed,
  );
  if (response === undefined) return undefined;
  // The response may follow from another request's messages, as in a group commit.
  const causes = findCausalPath(response, slice);
  const { paths, groups } = new PathTracer(run, [operation]).read(
    invoked,
    completed + trailingTime,
  );
  const kinds = new Set(causes.map(({ label }) => label));
  // The causes of a response stop at a timer, such as a server's timeout, and then lack the request.
  const hasRequest = causes.some(({ peer }) => peer === process);
  const drawnGroups = hasRequest ? ["replication"] : ["replication", "request"];
  const branches = toMessages(paths[0]!.steps, run)
    .filter(({ event }) => !causes.some((each) => each.event === event))
    .filter(
      ({ label }) =>
        kinds.has(label) || drawnGroups.includes(groups[run.trace.labels.indexOf(label)]!),
    );
  const messages = [...causes, ...branches]
    .slice(0, maxMessages)
    .filter((each) => isMessage(each) && each.time > invoked)
    .sort((one, other) => one.time - other.time || one.cause! - other.cause!);
  const until = Math.max(completed, ...messages.map(({ time }) => time));
  return { messages, through: new Set(causes.flatMap(({ role }) => role ?? [])), until };
}

/** Returns the first messages of requests whose responses were late or missing. */
export function traceLostRequestPaths(operations: readonly Operation[], run: TracedRun) {
  if (operations.length === 0) return [];
  const times = operations.map(({ invoked }) => invoked);
  const tracer = new PathTracer(run, operations).read(
    Math.min(...times),
    Math.max(...times) + lostRequestWindow + maxStall,
  );
  return tracer.paths.map(({ steps, attempt: { invoked } }): RequestPath => {
    const limit = invoked + lostRequestWindow;
    const sent = steps.filter(({ start, end }) => start <= limit && end <= limit + maxStall);
    const all = toMessages(sent, run);
    const early = all.filter(({ time }) => time <= limit).slice(0, maxMessages);
    const stalled = all.filter(({ kind, time }) => kind === "dropped" && time > limit);
    const messages = [...early, ...stalled];
    const lastArrival = early.at(-1)?.time ?? invoked;
    const until = lastArrival + (stalled.length > 0 ? stalledMessageTime : 0);
    return { messages, through: new Set(messages.map(({ role }) => role!)), until };
  });
}

export const traceLostRequestPath = (operation: Operation, run: TracedRun) =>
  traceLostRequestPaths([operation], run)[0];

const toMessages = (steps: readonly TracedStep[], { trace: { roles, labels } }: TracedRun) =>
  steps.flatMap(({ kind, from, to, label, end: time, event, cause }): TraceRecord[] =>
    kind === "message" || kind === "dropped"
      ? [{ kind, time, event, cause, peer: roles[from], role: roles[to], label: labels[+label]! }]
      : [],
  );

export const isMessage = ({ kind }: TraceRecord): boolean =>
  kind === "message" || kind === "copy" || kind === "dropped";
