/**
 * Drives a client's workload by deciding when to send which request. Recorded requests are sent at
 * their recorded times.
 */

import type { Duration, LocalTime } from "../kernel/time.ts";
import { startRequest } from "./attempts.ts";
import type { AnyCall } from "./call.ts";
import type { ClientEffects, ClientState } from "./client-state.ts";
import { createRandomSource, scheduleNextArrival, scheduleThinkTime } from "./pacing.ts";
import {
  entryToCall,
  getClientEntry,
  getEntryTime,
  listClientEntries,
} from "./request-log/recorded-load.ts";
import { withAttributes } from "./workload/attributes.ts";
import { nextRequest, splitIntoSegments } from "./workload/next-call.ts";
import { isRecorded, type RecordedWorkload, type Resolved } from "./workload/workload.ts";

/** @param isDelayedStart the client has sent nothing yet, so a log starts with its first entry */
export function startWorkload(
  state: ClientState,
  at: LocalTime,
  effects: ClientEffects,
  isDelayedStart = false,
): void {
  const { workload, loadBegins } = state.setup;
  if (at < loadBegins) {
    const wait = (loadBegins - at) as Duration;
    return effects.setTimer("load-begins", wait, wait);
  }
  if (isRecorded(workload)) {
    if (!isDelayedStart || workload.original || workload.reservedIds)
      resumeRecording(state, workload, at);
    return scheduleNextEntry(state, workload, at, effects);
  }
  const { arrivals } = workload;
  if (arrivals.kind === "open") return scheduleNextArrival(arrivals, state, at, effects);
  for (let worker = 0; worker < arrivals.perClient; worker += 1)
    scheduleThinkTime(state, worker, effects);
}

export function onWorkloadTimer(
  state: ClientState,
  timer: string,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { workload, loadEnds } = state.setup;
  if (timer === "load-begins") return startWorkload(state, at, effects, true);
  if (isRecorded(workload)) return onEntry(state, workload, at, effects);
  if (at >= loadEnds) return;
  const { arrivals } = workload;
  if (timer === "rate" && arrivals.kind === "open") {
    return scheduleNextArrival(arrivals, state, at, effects);
  }
  const call = nextRequest(workload, state.keys, createRandomSource(effects), at);
  const worker = timer === "arrival" ? undefined : Number(timer.slice("think-".length));
  splitIntoSegments(call, workload).forEach((part, index) => {
    // The worker continues when the first segment of its scan has finished.
    startRequest(state, part, index === 0 ? worker : undefined, at, effects);
  });
  if (timer === "arrival" && arrivals.kind === "open")
    scheduleNextArrival(arrivals, state, at, effects);
}

/**
 * Finds where to resume a request log or a script. A client that restarts skips the
 * requests that were due earlier, so it never repeats a request or a reserved ID.
 */
function resumeRecording(state: ClientState, workload: RecordedWorkload, at: LocalTime): void {
  const { peer, peers, clients } = state.setup;
  const entries = listClientEntries(workload.arrivals.log, peer, peers);
  while (state.position < entries.length && getEntryTime(workload, entries[state.position]!) < at)
    state.position += 1;
  if (workload.reservedIds === undefined) return;
  state.count += Math.ceil(workload.reservedIds.firstFree / clients);
  state.scriptedIds = { used: new Map(), firstIds: new Map() };
}

/** Sends all entries that are due, and sets a timer for the next one. */
function onEntry(
  state: ClientState,
  workload: Resolved<RecordedWorkload>,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { peer, peers, loadEnds } = state.setup;
  const { log } = workload.arrivals;
  while (at < loadEnds) {
    const entry = getClientEntry(log, peer, peers, state.position);
    if (entry === undefined || getEntryTime(workload, entry) > at) break;
    state.position += 1;
    // In a script, `worker` is the number of the log entry, which selects its reserved IDs.
    const worker = state.scriptedIds === undefined ? undefined : entry;
    const u32 = createRandomSource(effects);
    const call = withRecordedAttributes(entryToCall(workload, entry, u32), workload, u32, at);
    startRequest(state, call, worker, at, effects);
  }
  scheduleNextEntry(state, workload, at, effects);
}

/** Adds the index keys to a recorded write, whose recorded size already includes them. */
function withRecordedAttributes(
  call: AnyCall,
  { attributes, arrivals }: RecordedWorkload,
  u32: () => number,
  at: LocalTime,
): AnyCall {
  if (attributes === undefined || arrivals.log.calls !== undefined) return call;
  if (call.kind !== "put" && call.kind !== "update") return call;
  return { ...withAttributes(call, attributes, u32, at), bytes: call.bytes };
}

function scheduleNextEntry(
  state: ClientState,
  workload: RecordedWorkload,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { peer, peers, loadEnds } = state.setup;
  const entry = getClientEntry(workload.arrivals.log, peer, peers, state.position);
  // Entries that are due after the workload ends are never sent, so no timer is set for them.
  if (entry === undefined || Math.max(at, getEntryTime(workload, entry)) >= loadEnds) return;
  const wait = Math.max(0, getEntryTime(workload, entry) - at) as Duration;
  effects.setTimer("entry", wait, wait);
}
