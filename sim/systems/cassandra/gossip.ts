/**
 * Gossip and failure detection. Every second, each node sends the heartbeats that it knows to a
 * random peer. Each node then decides independently which peers are down, using the phi accrual
 * failure detector (Hayashibara et al. 2004).
 *
 * Heartbeats are ordered by the node's start time and then by their count.
 */

/** The assumed size of one heartbeat in a message. */
const heartbeatBytes = 20;

import type { Address } from "../../kernel/role.ts";
import { between, type LocalTime, seconds } from "../../kernel/time.ts";
import { notifyDrivers } from "./driver/driver-events.ts";
import type { CassandraEffects, Gossip, Heartbeat } from "./messages.ts";
import { getRingStatus } from "./ring-status.ts";
import { hasCassandraBug, isDown, type NodeState, type Peer } from "./state.ts";

/** The failure detector's first sample, twice the gossip interval. It ignores longer intervals. */
const initialInterval = seconds(2);
const maxIntervalSamples = 1_000;
/**
 * A node that was itself paused for this long marks no peer down for the same length of time
 * (FailureDetector: MAX_LOCAL_PAUSE).
 */
const maxLocalPause = seconds(5);

/** A node that shuts down sends this heartbeat, so that no earlier one can mark it up again. */
const finalHeartbeat = Number.MAX_SAFE_INTEGER;

/** Gives the failure detector a full window of regular heartbeats from every peer. */
export function addRunningPeers(state: NodeState): void {
  const total = maxIntervalSamples * state.setup.config.gossipInterval;
  addPeers(state, { started: 0, intervals: maxIntervalSamples, total, downSince: undefined });
}

/** A restarted node knows the members, but none of their heartbeats (Gossiper.addSavedEndpoint). */
export function addSavedPeers(state: NodeState, areDown: boolean): void {
  const downSince = areDown ? state.now : undefined;
  addPeers(state, { started: -1, intervals: 1, total: initialInterval, downSince });
}

function addPeers(
  { self, setup, peers, now }: NodeState,
  fields: Omit<Peer, "count" | "heardAt">,
): void {
  for (const node of setup.cluster.members)
    if (node !== self) peers.set(node, { ...fields, count: 0, heardAt: now });
}

export function announceShutdown(state: NodeState, effects: CassandraEffects): void {
  state.heartbeats = finalHeartbeat;
  const heartbeats = listHeartbeats(state).slice(0, 1);
  for (const node of state.setup.cluster.members) {
    if (node !== state.self)
      effects.send(node, { kind: "gossip-back", heartbeats }, heartbeatBytes);
  }
}

export function gossip(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.heartbeats += 1;
  const up: Address[] = [];
  const down: Address[] = [];
  for (const node of state.setup.cluster.members) {
    if (node !== state.self) (isDown(state, node) ? down : up).push(node);
  }
  const heartbeats = listHeartbeats(state);
  const gossipToOneOf = (nodes: readonly Address[]): void => {
    const to = nodes[effects.pick(Math.max(1, nodes.length))];
    if (to === undefined) return;
    const reconnects = nodes === down;
    const message: Gossip = { kind: "gossip", heartbeats, ...(reconnects && { reconnects }) };
    effects.send(to, message, heartbeatBytes * heartbeats.length);
  };
  gossipToOneOf(up);
  if (down.length > 0) gossipToOneOf(down);
  markFailedPeersDown(state, at, effects);
}

function listHeartbeats(state: NodeState): readonly Heartbeat[] {
  const { self, started, heartbeats: count, peers } = state;
  const own = { node: self, started, count, status: getRingStatus(state, self) };
  const heartbeats: Heartbeat[] = [state.phase === "starting" ? { ...own, isStarting: true } : own];
  peers.forEach((peer, node) => {
    // Relay the status that came with the peer's heartbeat. An older status paired with a new
    // heartbeat would undo a ring change on other nodes.
    const status = peer.status ?? getRingStatus(state, node);
    const heartbeat = { node, started: peer.started, count: peer.count, status };
    heartbeats.push(peer.isStarting ? { ...heartbeat, isStarting: true } : heartbeat);
  });
  return heartbeats;
}

/** Applies newer heartbeats and responds with the ones that the sender lacks. */
export function onGossip(
  state: NodeState,
  from: Address,
  { kind, heartbeats }: Gossip,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  for (const each of heartbeats) applyHeartbeat(state, each, at, effects);
  if (kind === "gossip-back") return;
  const received = new Map<Address, Heartbeat>();
  for (const each of heartbeats) received.set(each.node, each);
  const newer = listHeartbeats(state).filter((heartbeat) => {
    const known = received.get(heartbeat.node);
    return known === undefined || isNewer(heartbeat, known);
  });
  if (newer.length > 0) {
    effects.send(from, { kind: "gossip-back", heartbeats: newer }, heartbeatBytes * newer.length);
  }
}

const isNewer = (
  one: Pick<Heartbeat, "started" | "count">,
  other: Pick<Heartbeat, "started" | "count">,
): boolean =>
  one.started === other.started ? one.count > other.count : one.started > other.started;

function applyHeartbeat(
  state: NodeState,
  { node, started, count, status, isStarting }: Heartbeat,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (node === state.self) return advanceOwnStartTime(state, { started, count }, effects);
  const peer = state.peers.get(node);
  const isUpdate = peer === undefined || isNewer({ started, count }, peer);
  if (isUpdate && status !== getRingStatus(state, node))
    effects.persist({ kind: "status", node, status });
  if (peer === undefined) {
    const downSince = count === finalHeartbeat ? at : undefined;
    const detectorState = { intervals: 1, total: initialInterval, downSince };
    state.peers.set(node, { started, count, status, heardAt: at, ...detectorState });
    return;
  }
  if (!isUpdate) return;
  const interval = Math.max(0, between(peer.heardAt, at));
  if (interval <= initialInterval) addIntervalSample(peer, interval);
  // A peer can restart before the failure detector notices that it was down.
  const isBack = !isStarting && (started !== peer.started || peer.isStarting);
  if (isBack && peer.downSince === undefined)
    notifyDrivers(state, { kind: "node-up", node }, effects);
  peer.started = started;
  peer.count = count;
  peer.status = status;
  peer.isStarting = isStarting;
  peer.heardAt = at;
  if (count === finalHeartbeat) {
    if (peer.downSince === undefined) effects.mark("node-down");
    peer.downSince ??= at;
    return;
  }
  if (peer.downSince === undefined) return;
  // Other nodes may be able to reach the peer when this one cannot, so confirm with a direct ping.
  effects.send(node, { kind: "ping", reconnects: true });
}

/**
 * Peers may remember a later start time that this node lost with its disk, and would ignore all of
 * its new heartbeats. This moves the start time past that one.
 */
function advanceOwnStartTime(
  state: NodeState,
  remembered: Pick<Heartbeat, "started" | "count">,
  effects: CassandraEffects,
): void {
  if (!isNewer(remembered, { started: state.started, count: state.heartbeats })) return;
  state.started = remembered.started + 1;
  effects.persist({ kind: "started", at: state.started });
}

function addIntervalSample(peer: Peer, interval: number): void {
  if (peer.intervals === maxIntervalSamples) {
    peer.total -= peer.total / maxIntervalSamples;
    peer.intervals -= 1;
  }
  peer.intervals += 1;
  peer.total += interval;
}

export function noteAlive(state: NodeState, node: Address, effects: CassandraEffects): void {
  const peer = state.peers.get(node);
  if (peer?.downSince === undefined || hasCassandraBug(state, "dead-for-good")) return;
  if (peer.count === finalHeartbeat) return;
  peer.downSince = undefined;
  effects.mark("node-up");
  if (!peer.isStarting) notifyDrivers(state, { kind: "node-up", node }, effects);
}

/**
 * Returns phi: -log10 of the probability that a heartbeat arrives this late, assuming exponentially
 * distributed intervals.
 */
const computePhi = (
  { intervals, total }: Pick<Peer, "intervals" | "total">,
  silence: number,
): number => (silence * intervals) / (total * Math.LN10);

function markFailedPeersDown(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  // A long gap since the detector last ran means that this node was itself paused.
  const sinceLastRun = between(state.detectorRanAt, at);
  state.detectorRanAt = at;
  if (sinceLastRun > maxLocalPause) state.pausedAt = at;
  const { pausedAt, setup } = state;
  if (pausedAt !== undefined && between(pausedAt, at) < maxLocalPause) return;
  for (const peer of state.peers.values()) {
    if (peer.downSince !== undefined) continue;
    if (computePhi(peer, between(peer.heardAt, at)) <= setup.config.phiConvictThreshold) continue;
    peer.downSince = at;
    effects.mark("node-down");
  }
}
