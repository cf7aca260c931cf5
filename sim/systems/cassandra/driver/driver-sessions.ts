/** Tracks each client's requests in flight. A request that times out stays in flight as an orphan. */

import type { OutcomeReport } from "../../../client/driver.ts";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { DriverEffects, DriverState, NodeLoad, Session } from "./driver-state.ts";

/** Bounds the memory of failures that are never retried. */
const maxFailures = 4_096;

/** advanced.connection.max-requests-per-connection */
const maxInFlight = 1_024;
/** net.ipv4.tcp_wmem */
const maxSendBuffer = 4 << 20;
/** Ten segments (RFC 6928) */
const initialWindow = 14_480;
/** The approximate size of a prepared statement's frame, without its values. */
const requestOverhead = 70;

export const isAtRequestLimit = ({ inFlight }: NodeLoad): boolean => inFlight >= maxInFlight;

/**
 * A heartbeat's timeout starts, and an orphan counts, only once the socket has accepted the request
 * (ChannelHandlerRequest, CqlRequestHandler). A full buffer therefore keeps a silent node in use.
 */
export const isSendBufferFull = (
  state: DriverState,
  { bufferedBytes, sendBufferSize }: NodeLoad,
): boolean => bufferedBytes > Math.max(state.setup.config.sendBufferBytes, sendBufferSize);

export function emptySendBuffer(load: NodeLoad): void {
  load.bufferedBytes = load.unwritten = 0;
}

const createLoad = (): NodeLoad => ({
  inFlight: 0,
  orphans: 0,
  bufferedBytes: 0,
  sendBufferSize: 0,
  unwritten: 0,
  lastResponseAt: Number.NEGATIVE_INFINITY,
  previousResponseAt: Number.NEGATIVE_INFINITY,
});

export function getSession({ sessions, setup }: DriverState, client: Address): Session {
  let session = sessions.get(client);
  if (session === undefined) {
    const loads = new Map(setup.nodes.map((node) => [node, createLoad()]));
    session = { clock: undefined, inFlight: new Map(), loads, failedOn: new Map() };
    sessions.set(client, session);
  }
  return session;
}

export function noteSent(
  state: DriverState,
  { inFlight, loads }: Session,
  request: RequestId,
  node: Address,
  bytes: number,
): void {
  inFlight.set(request, { node, isOrphan: false });
  const load = loads.get(node)!;
  load.inFlight += 1;
  // The buffer grows with the congestion window, which reaches twice the largest burst
  // (tcp_sndbuf_expand, tcp_is_cwnd_limited).
  const { sendBufferBytes } = state.setup.config;
  const grown = Math.min(maxSendBuffer, (sendBufferBytes * 2 * bytes) / initialWindow);
  load.sendBufferSize = Math.max(load.sendBufferSize, grown);
  load.bufferedBytes += bytes + requestOverhead;
  if (isSendBufferFull(state, load)) load.unwritten += 1;
}

export function applyReport(
  { pools }: DriverState,
  session: Session,
  { outcomes, sentAt }: OutcomeReport,
  now: LocalTime,
): void {
  for (const { request, kind, at } of outcomes) {
    const sent = session.inFlight.get(request);
    if (sent === undefined) continue;
    const load = session.loads.get(sent.node)!;
    if (kind === "time-out") {
      sent.isOrphan = true;
      load.orphans += 1;
      continue;
    }
    session.inFlight.delete(request);
    load.inFlight -= 1;
    emptySendBuffer(load);
    const receivedAt = now - Math.max(0, sentAt - at);
    const pool = pools.get(sent.node)!;
    pool.lastReadAt = Math.max(pool.lastReadAt, receivedAt);
    if (sent.isOrphan) {
      load.orphans -= 1;
      continue;
    }
    load.previousResponseAt = load.lastResponseAt;
    load.lastResponseAt = receivedAt;
    if (kind !== "done") noteFailure(session, request, sent.node);
  }
}

function noteFailure({ failedOn }: Session, request: RequestId, node: Address): void {
  if (failedOn.size >= maxFailures) failedOn.clear();
  failedOn.set(request, node);
}

/** Removes a session's requests to a node, and returns those that have not timed out. */
export function takeRequests(session: Session, node: Address): readonly RequestId[] {
  const requests: RequestId[] = [];
  for (const [request, sent] of session.inFlight) {
    if (sent.node !== node) continue;
    session.inFlight.delete(request);
    if (!sent.isOrphan) requests.push(request);
  }
  session.loads.set(node, createLoad());
  return requests;
}

/** Fails a client's requests to a node. The client ignores those that have ended since its report. */
export function abortRequests(
  { sessions }: DriverState,
  client: Address,
  node: Address,
  effects: DriverEffects,
): void {
  const session = sessions.get(client);
  if (session === undefined) return;
  for (const request of takeRequests(session, node)) {
    noteFailure(session, request, node);
    effects.send(client, { kind: "failed", request, reason: "connection-reset" });
  }
}
