/**
 * Gossip: every second each node tells another one whom it has heard of, so that signs of life spread;
 * and the phi accrual failure detector, with which each node judges for itself (Hayashibara et al. 2004).
 */

import type { Address } from "../../kernel/role.ts";
import { between, type LocalTime, seconds } from "../../kernel/time.ts";
import type { CassandraEffects, Gossip, Heartbeat } from "./messages.ts";
import { statusOf } from "./ring-status.ts";
import { buggy, isDown, type NodeState, type Peer } from "./state.ts";

/** Stands for the first interval, and longer ones do not count (FailureDetector: twice the interval). */
const firstInterval = seconds(2);
/** So many intervals are remembered. */
const mostIntervals = 1_000;
/** Who was paused for so long itself convicts nobody for as long again (FailureDetector: MAX_LOCAL_PAUSE). */
const longPause = seconds(5);

export function gossip(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.heartbeats += 1;
  const others = state.setup.cluster.members.filter((node) => node !== state.self);
  const heartbeats = heartbeatsOf(state);
  const tell = (nodes: readonly Address[]): void => {
    const to = nodes[effects.pick(Math.max(1, nodes.length))];
    if (to !== undefined) effects.send(to, { kind: "gossip", heartbeats }, 20 * heartbeats.length);
  };
  tell(others.filter((node) => !isDown(state, node)));
  const down = others.filter((node) => isDown(state, node));
  if (down.length > 0) tell(down);
  convict(state, at, effects);
}

function heartbeatsOf(state: NodeState): readonly Heartbeat[] {
  const { self, started, heartbeats: count, peers } = state;
  const others = [...peers].map(([node, peer]) => ({
    node,
    started: peer.started,
    count: peer.count,
    // An old status relayed with a new heartbeat would undo a ring change on other nodes.
    status: peer.status ?? statusOf(state, node),
  }));
  return [{ node: self, started, count, status: statusOf(state, self) }, ...others];
}

/** Takes what is news, and sends back what the sender did not know. */
export function onGossip(
  state: NodeState,
  from: Address,
  { kind, heartbeats }: Gossip,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const theirs = new Map(heartbeats.map((each) => [each.node, each]));
  for (const each of heartbeats) hear(state, each, from, at, effects);
  if (kind === "gossip-back") return;
  const news = heartbeatsOf(state).filter((own) => {
    const known = theirs.get(own.node);
    return known === undefined || isNewer(own, known);
  });
  if (news.length > 0) {
    effects.send(from, { kind: "gossip-back", heartbeats: news }, 20 * news.length);
  }
}

const isNewer = (
  one: Pick<Heartbeat, "started" | "count">,
  other: Pick<Heartbeat, "started" | "count">,
): boolean =>
  one.started === other.started ? one.count > other.count : one.started > other.started;

function hear(
  state: NodeState,
  { node, started, count, status }: Heartbeat,
  from: Address,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (node === state.self) {
    // Peers remember a later start that this disk has lost, and would ignore all new heartbeats.
    if (isNewer({ started, count }, { started: state.started, count: state.heartbeats })) {
      state.started = started + 1;
      effects.persist({ kind: "started", at: state.started });
    }
    return;
  }
  const peer = state.peers.get(node);
  const isNews = peer === undefined || isNewer({ started, count }, peer);
  if (isNews && status !== statusOf(state, node)) effects.persist({ kind: "status", node, status });
  if (peer === undefined) {
    const first = { intervals: 1, total: firstInterval, downSince: undefined };
    state.peers.set(node, { started, count, status, heardAt: at, ...first });
    return;
  }
  if (!isNews) return;
  const interval = Math.max(0, between(peer.heardAt, at));
  if (interval <= firstInterval) noteInterval(peer, interval);
  peer.started = started;
  peer.count = count;
  peer.status = status;
  peer.heardAt = at;
  if (peer.downSince === undefined) return;
  // Others may hear it where this node does not: it is asked itself.
  if (from === node) return noteAlive(state, node, effects);
  effects.send(node, { kind: "ping" });
}

function noteInterval(peer: Peer, interval: number): void {
  if (peer.intervals === mostIntervals) {
    peer.total -= peer.total / mostIntervals;
    peer.intervals -= 1;
  }
  peer.intervals += 1;
  peer.total += interval;
}

export function noteAlive(state: NodeState, node: Address, effects: CassandraEffects): void {
  const peer = state.peers.get(node);
  if (peer?.downSince === undefined || buggy(state, "dead-for-good")) return;
  peer.downSince = undefined;
  effects.mark("node-up");
}

/**
 * How unlikely it is that a sign of life comes this late, as a power of ten, if intervals are
 * exponentially distributed.
 */
export const phiOf = (
  { intervals, total }: Pick<Peer, "intervals" | "total">,
  silence: number,
): number => (silence * intervals) / (total * Math.LN10);

function convict(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const since = between(state.lookedAt, at);
  state.lookedAt = at;
  if (since > longPause) state.pausedAt = at;
  const { pausedAt, setup } = state;
  if (pausedAt !== undefined && between(pausedAt, at) < longPause) return;
  for (const peer of state.peers.values()) {
    if (peer.downSince !== undefined) continue;
    if (phiOf(peer, between(peer.heardAt, at)) <= setup.config.phiConvictThreshold) continue;
    peer.downSince = at;
    effects.mark("node-down");
  }
}
