/** A client's load: when it asks, and what. Recorded requests come at their own times. */

import type { Duration, LocalTime } from "../kernel/time.ts";
import { ask } from "./attempts.ts";
import type { ClientEffects, ClientState } from "./client-state.ts";
import { awaitArrival, picker, thinkAgain } from "./pacing.ts";
import { callAt, dueAt, entriesFor, entryOf } from "./request-log/recorded-load.ts";
import { inSegments, nextRequest } from "./workload/next-call.ts";
import { isRecorded, type RecordedWorkload } from "./workload/workload.ts";

export function beginLoad(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  const { workload, loadBegins } = state.setup;
  if (at < loadBegins) {
    const wait = (loadBegins - at) as Duration;
    return effects.setTimer("load-begins", wait, wait);
  }
  if (isRecorded(workload)) {
    resumeScript(state, workload, at);
    return awaitEntry(state, workload, at, effects);
  }
  const { arrivals } = workload;
  if (arrivals.kind === "open") return awaitArrival(arrivals, state, at, effects);
  for (let worker = 0; worker < arrivals.perClient; worker += 1) thinkAgain(state, worker, effects);
}

export function onLoadTimer(
  state: ClientState,
  timer: string,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { workload, loadEnds } = state.setup;
  if (timer === "load-begins") return beginLoad(state, at, effects);
  if (isRecorded(workload)) return onEntry(state, workload, at, effects);
  if (at >= loadEnds) return;
  const { arrivals } = workload;
  if (timer === "rate" && arrivals.kind === "open") {
    return awaitArrival(arrivals, state, at, effects);
  }
  const call = nextRequest(workload, state.keys, picker(effects), at);
  const worker = timer === "arrival" ? undefined : Number(timer.slice("think-".length));
  inSegments(call, workload).forEach((part, index) => {
    // A worker goes on when the first part of its scan is through.
    ask(state, part, index === 0 ? worker : undefined, at, effects);
  });
  if (timer === "arrival" && arrivals.kind === "open") awaitArrival(arrivals, state, at, effects);
}

/** A client that restarts skips the requests that were due earlier, so it never uses a reserved ID twice. */
function resumeScript(state: ClientState, workload: RecordedWorkload, at: LocalTime): void {
  if (workload.reservedIds === undefined) return;
  const { peer, peers, clients } = state.setup;
  const entries = entriesFor(workload.arrivals.log, peer, peers);
  state.position = entries.filter((entry) => dueAt(workload, entry) < at).length;
  state.count += Math.ceil(workload.reservedIds.firstFree / clients);
  state.scriptedIds = { used: new Map(), firstIds: new Map() };
}

/** Asks whatever is due by now, and waits for the entry behind it. */
function onEntry(
  state: ClientState,
  workload: RecordedWorkload,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { peer, peers, loadEnds } = state.setup;
  const { log } = workload.arrivals;
  while (at < loadEnds) {
    const entry = entryOf(log, peer, peers, state.position);
    if (entry === undefined || dueAt(workload, entry) > at) break;
    state.position += 1;
    const worker = state.scriptedIds === undefined ? undefined : entry;
    ask(state, callAt(workload, entry, picker(effects)), worker, at, effects);
  }
  awaitEntry(state, workload, at, effects);
}

function awaitEntry(
  state: ClientState,
  workload: RecordedWorkload,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { peer, peers, loadEnds } = state.setup;
  const entry = entryOf(workload.arrivals.log, peer, peers, state.position);
  // What is due when the load has ended is never asked: to wait for it would be for ever.
  if (entry === undefined || Math.max(at, dueAt(workload, entry)) >= loadEnds) return;
  const wait = Math.max(0, dueAt(workload, entry) - at) as Duration;
  effects.setTimer("entry", wait, wait);
}
