/**
 * The client role, shared by all systems. It sends requests, waits for responses, retries with the
 * published backoff, and eventually gives up. At `auditAt`, it makes final reads (the "audit") of
 * its assigned keys and of the items that it created (`keys.created`), unless the runner postpones them.
 *
 * Its workload comes from `load.ts` and uses the role's random picks, while retry delays use timer
 * randomness. The requests, and with open-loop arrivals their times, therefore do not depend on the
 * responses.
 */

import type { Role } from "../kernel/role.ts";
import type { Duration, LocalTime } from "../kernel/time.ts";
import { ms } from "../kernel/time.ts";
import { emptyBucketMap } from "../parts/collections/bucket-map.ts";
import { describeOperation } from "../parts/requests/describe.ts";
import type { Request } from "../parts/requests/operation.ts";
import {
  onAttemptTimeout,
  onQueueTimeout,
  onResponse,
  sendAttempt,
  sendNextFinalRead,
} from "./attempts.ts";
import { isBatchTimer, onBatchTimer } from "./batches.ts";
import type {
  ClientEffects,
  ClientMessage,
  ClientSetup,
  ClientState,
  FinalReadsCommand,
  ReadBackRequest,
} from "./client-state.ts";
import { getConnectTimeout, releaseConnection } from "./connection-pool.ts";
import { onDisconnect } from "./disconnect.ts";
import { recordEntryResponse } from "./entry-failover.ts";
import { isBusy } from "./final-reads.ts";
import { isSessionTimer, onSessionTimer } from "./interactive.ts";
import { onWorkloadTimer, startWorkload } from "./load.ts";
import { isReadBackTimer, takeReadBack } from "./read-back.ts";
import { updateRoute } from "./region-routing.ts";
import { sendQueued } from "./send-queue.ts";
import { createWorkloadKeyState } from "./workload/choose-item.ts";
import type { KeyState } from "./workload/keys.ts";
import { isRecorded } from "./workload/workload.ts";

export const client: Role<ClientState, ClientMessage, never, ClientSetup> = {
  name: "client",
  describe: (message: ClientMessage | FinalReadsCommand) =>
    "request" in message ? describeOperation(message as Request) : message.kind,

  start(_self, setup, _disk, at, effects) {
    const { peer, peers, workload, settings } = setup;
    const keys: KeyState = isRecorded(workload)
      ? { next: 0, stride: 1 }
      : createWorkloadKeyState(workload, peer, peers);
    const state: ClientState = {
      setup,
      // A restarted client must not reuse request IDs. Starting at the current time is safe because
      // no client sends a request every microsecond.
      count: Math.max(0, at),
      pending: new Map(),
      waiting: new Map(),
      quota: settings.retryQuota,
      audited: 0,
      watching: false,
      keys,
      position: 0,
      seen: emptyBucketMap(),
    };
    if (setup.driver.reportsOutcomes) state.unreported = [];
    if (settings.connectionTimeout) state.idleConnections = {};
    startWorkload(state, at, effects);
    const untilAudit = Math.max(0, setup.auditAt - at) as Duration;
    if (setup.auditKeys.length > 0 || keys.created !== undefined)
      effects.setTimer("audit", untilAudit, untilAudit);
    return state;
  },

  handle(state, event, effects) {
    updateRoute(state, event.at, effects);
    if (event.kind === "message") {
      recordEntryResponse(state, event.from);
      onMessage(state, event.message, event.at, effects);
    } else if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
  },

  onDisconnect,
  poolsConnections: true,
  receivesDirectResponses: true,
  // A network partition must not keep a remote client from reading back a write.
  hasSideChannel: true,
  // A driver closes the socket of a request that has timed out, so the request is not delivered later.
  connectionTimeout: ({ settings }) => settings.timeout,
  connectTimeout: getConnectTimeout,
};

const drainPollInterval = ms(100);

/** Starts the final reads, but first waits until `drainEnds` for requests still in progress. */
function startFinalReads(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  if (at < (state.setup.drainEnds ?? 0) && isBusy(state))
    effects.setTimer("audit", drainPollInterval, drainPollInterval);
  else sendNextFinalRead(state, at, effects);
}

function onMessage(
  state: ClientState,
  message: ClientMessage | FinalReadsCommand,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (message.kind === "read-back") return startReadBack(state, message, at, effects);
  if (message.kind === "postpone-final-reads") return effects.cancelTimer("audit");
  if (message.kind === "done" || message.kind === "rejected" || message.kind === "failed") {
    state.unreported?.push({ request: message.request, kind: message.kind, at });
    releaseConnection(state, message.request);
  }
  if (message.kind !== "start-final-reads")
    return onResponse(state, message as ClientMessage, at, effects);
  // If the run has no settling time, the reads began before they could be postponed. Repeat them.
  state.audited = 0;
  sendNextFinalRead(state, at, effects);
}

function onTimer(state: ClientState, timer: string, at: LocalTime, effects: ClientEffects): void {
  if (timer === "time-out") return onAttemptTimeout(state, at, effects);
  if (timer === "connection-wait") return onQueueTimeout(state, at, effects);
  if (timer === "sending-rate") return sendQueued(state, at, effects);
  if (timer === "audit") return startFinalReads(state, at, effects);
  if (isSessionTimer(timer)) return onSessionTimer(state, timer, effects);
  if (isBatchTimer(timer)) return onBatchTimer(state, timer, at, effects);
  if (state.readBacks !== undefined && isReadBackTimer(timer)) {
    const read = takeReadBack(state, timer, effects);
    return read && startReadBack(state, read, at, effects);
  }
  const logicalRequest = state.waiting.get(timer);
  if (logicalRequest === undefined) return onWorkloadTimer(state, timer, at, effects);
  state.waiting.delete(timer);
  sendAttempt(state, logicalRequest, at, effects);
}

function startReadBack(
  state: ClientState,
  { call, write }: ReadBackRequest,
  at: LocalTime,
  effects: ClientEffects,
) {
  const request = { call, worker: undefined, first: undefined, attempt: 0 };
  sendAttempt(state, { phase: "load", readsBack: write, ...request }, at, effects);
}
