/**
 * Models the Cassandra client drivers of one zone, following the Java driver 4. It timestamps each
 * write with that client's clock and sends each request to a coordinator, which responds directly
 * to the client. The client therefore attaches a `report` of earlier outcomes to its next request.
 * A session is the driver's state for one client, and a pool is its connections to one node.
 */

import type { ReportingRequest } from "../../../client/driver.ts";
import type { Address, Role } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { createDuplicateFilter, isDuplicate } from "../../../parts/collections/duplicate-filter.ts";
import { sumTransactionBytes } from "../../../parts/items/payload-bytes.ts";
import type { Request } from "../../../parts/requests/operation.ts";
import { describe } from "../describe.ts";
import type { CassandraMessage } from "../messages.ts";
import { getStorageKey } from "../requests.ts";
import { createTimestampClock, nextTimestamp } from "../timestamps.ts";
import {
  closePool,
  onConnectionLost,
  onNodeUp,
  onPoolTimer,
  onRing,
  sendProbe,
  updateLiveNodes,
} from "./driver-pools.ts";
import {
  abortRequests,
  applyReport,
  getSession,
  noteSent,
  takeRequests,
} from "./driver-sessions.ts";
import type { DriverEffects, DriverSetup, DriverState, Session } from "./driver-state.ts";
import { chooseCoordinator } from "./load-balancing.ts";

/**
 * An orphan is a request that has timed out without a response
 * (advanced.connection.max-orphan-requests).
 */
const maxOrphans = 256;

/** Limits the remembered write timestamps. A zone sends fewer writes than this before a retry. */
const maxRememberedTimestamps = 1 << 17;

export const clientDriver: Role<DriverState, CassandraMessage, never, DriverSetup> = {
  name: "driver",
  describe,

  start(_self, setup, { restarted }, at, effects) {
    const { nodes, cluster } = setup;
    // The sessions are already connected when the run begins.
    const pool = { isOpen: !restarted, isProbing: false, lastReadAt: at, attempts: 0 };
    const state: DriverState = {
      setup,
      pools: new Map(nodes.map((node) => [node, { ...pool }])),
      controlNode: undefined,
      ring: cluster.members.filter((node) => !cluster.joining.includes(node)).join(" "),
      live: [],
      sessions: new Map(),
      timestamps: new Map(),
      olderTimestamps: new Map(),
      received: createDuplicateFilter(),
      roundRobin: 0,
    };
    if (!restarted && nodes.length > 0) state.controlNode = nodes[effects.pick(nodes.length)];
    updateLiveNodes(state);
    for (const node of nodes) sendProbe(state, node, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "timer") return onPoolTimer(state, event.timer as Address, at, effects);
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "ring") onRing(state, from, message.ring, at, effects);
    // A draining node still responds to the requests that it has.
    else if (message.kind === "closing") closePool(state, from, effects);
    else if (message.kind === "responses-lost") abortRequests(state, message.client, from, effects);
    else if (message.kind === "node-up") {
      if (from === state.controlNode) onNodeUp(state, message.node, effects);
    } else if ("request" in message && "key" in message)
      onRequest(state, from, message, at, effects);
  },

  onDisconnect(state, { peer }, effects) {
    if (state.pools.has(peer)) return onConnectionLost(state, peer, effects);
    // The client's latest reports may be lost, and it has failed its own requests.
    const session = state.sessions.get(peer);
    if (session !== undefined) for (const node of state.setup.nodes) takeRequests(session, node);
  },
};

function onRequest(
  state: DriverState,
  client: Address,
  request: ReportingRequest,
  at: LocalTime,
  effects: DriverEffects,
): void {
  const { config } = state.setup;
  const { request: id, retryOf, report } = request;
  const isFiltering = !config.bugs.includes("no-duplicate-filter");
  if (isFiltering && isDuplicate(state.received, id, at)) return effects.mark("copy-ignored");
  const session = getSession(state, client);
  if (report !== undefined) applyReport(state, session, report, at);
  if (report?.outcomes.some(({ kind }) => kind === "time-out"))
    closeOrphanedPools(state, session, effects);
  const key = config.tokenAware && request.kind !== "query" ? getStorageKey(request) : undefined;
  const skipped = retryOf === undefined ? undefined : session.failedOn.get(retryOf);
  // The driver retries a statement at most once. Any further attempt is a new statement of the
  // application.
  if (skipped !== undefined) session.failedOn.delete(retryOf!);
  const coordinator = chooseCoordinator(state, session, { key, skipped }, at, effects);
  if (coordinator === undefined)
    return effects.send(client, { kind: "rejected", request: id, reason: "no-host-available" });
  const bytes = "bytes" in request ? request.bytes : 0;
  noteSent(state, session, id, coordinator, bytes);
  const isStamped = config.timestampSource === "client" && request.kind !== "get";
  const stamp = isStamped ? assignTimestamp(state, session, request, at, effects) : undefined;
  effects.send(
    coordinator,
    { kind: "ask", payloadBytes: sumTransactionBytes(request), client, request, stamp },
    bytes,
  );
}

/** Replaces a connection that has too many orphans. Its other requests may still complete. */
function closeOrphanedPools(state: DriverState, { loads }: Session, effects: DriverEffects): void {
  for (const [node, { orphans, inFlight, unwritten }] of loads) {
    if (Math.min(orphans, inFlight - unwritten) <= maxOrphans) continue;
    effects.mark("too-many-orphans");
    effects.disconnect(node);
    for (const session of state.sessions.values()) takeRequests(session, node);
    closePool(state, node, effects);
  }
}

/** A retry keeps the timestamp of the first attempt, so it cannot overwrite a later write. */
function assignTimestamp(
  state: DriverState,
  session: Session,
  { request, retryOf = request }: Pick<Request, "request" | "retryOf">,
  at: LocalTime,
  effects: DriverEffects,
): number {
  const { timestamps, olderTimestamps, setup } = state;
  session.clock ??= createTimestampClock(setup.config, effects);
  const timestamp =
    timestamps.get(retryOf) ?? olderTimestamps.get(retryOf) ?? nextTimestamp(session.clock, at);
  timestamps.set(retryOf, timestamp);
  if (timestamps.size >= maxRememberedTimestamps)
    [state.olderTimestamps, state.timestamps] = [timestamps, new Map()];
  return timestamp;
}
