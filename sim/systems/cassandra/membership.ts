/**
 * Ring membership. Operators add and remove nodes, and gossip spreads the change. A node streams
 * the data that it no longer owns to the new owner. Until that finishes, both receive every write.
 *
 * An added node goes through the statuses "out" (not in the ring yet), "joining", "normal",
 * "leaving" and "left".
 */

import type { Address } from "../../kernel/role.ts";
import type { MembershipChange } from "../../kernel/system.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import type { CassandraEffects, KeyedAcceptor, RingStatus, TakeOver } from "./messages.ts";
import { getReplicasAt } from "./placement.ts";
import { getRingStatus, noteStatus } from "./ring-status.ts";
import type { KeyedRow } from "./rows.ts";
import { hasCassandraBug, type NodeSetup, type NodeState } from "./state.ts";
import { sendRows } from "./streaming.ts";

/** Returns the join or removal that is planned for a node. A `leaveAfter` of 0 means never. */
export function findRingChange(
  { cluster, config }: NodeSetup,
  machine: Address,
  kind: MembershipChange["kind"],
): Required<MembershipChange> | undefined {
  const streaming = kind === "join" ? config.autoBootstrap : config.decommission;
  const named = cluster.changes?.find((each) => each.machine === machine && each.kind === kind);
  if (cluster.changes) return named && { streaming, ...named };
  const index = cluster.joining.indexOf(machine);
  if (index === -1 || (kind === "remove" && config.leaveAfter === 0)) return undefined;
  // Nodes that bootstrap are added one at a time, three ring delays apart.
  const at =
    kind === "join"
      ? config.joinAfter + (streaming ? 3 * index * config.ringDelay : 0)
      : config.leaveAfter + index * config.leaveInterval;
  return { kind, machine, at: at as Duration, streaming };
}

export function scheduleRingChange(
  state: NodeState,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { self, setup } = state;
  const { ringDelay } = setup.config;
  const schedule = (timer: string, change: MembershipChange | undefined): void => {
    const delay = change && (Math.max(1, change.at - at) as Duration);
    if (delay !== undefined) effects.setTimer(timer, delay, delay);
  };
  const status = getRingStatus(state, self);
  // A change that a crash interrupted resumes once the other nodes have had time to learn of it.
  if (status === "leaving") return effects.setTimer("leave", ringDelay, ringDelay);
  if (status === "joining") effects.setTimer("join", ringDelay, ringDelay);
  if (status === "out") schedule("join", findRingChange(setup, self, "join"));
  if (status !== "left") schedule("leave", findRingChange(setup, self, "remove"));
}

/** Starts joining the ring, and retries until all nodes have streamed their data. */
export function joinRing(state: NodeState, _at: LocalTime, effects: CassandraEffects): void {
  const status = getRingStatus(state, state.self);
  const { ringDelay } = state.setup.config;
  if (status !== "out" && status !== "joining") return;
  if (!findRingChange(state.setup, state.self, "join")!.streaming)
    return setOwnStatus(state, "normal", effects);
  if (status === "out") setOwnStatus(state, "joining", effects);
  else requestStreams(state, effects);
  effects.setTimer("join", ringDelay, ringDelay);
}

/** Asks every node to stream the data that this node takes over from it. */
function requestStreams(state: NodeState, effects: CassandraEffects): void {
  const stream = ++state.calls;
  const nodes = state.ring.split(" ") as Address[];
  state.streams = { number: stream, waiting: nodes };
  for (const node of nodes) effects.send(node, { kind: "take-over", stream });
}

export function onTakeOver(
  state: NodeState,
  from: Address,
  { stream }: TakeOver,
  _at: LocalTime,
  effects: CassandraEffects,
): void {
  // The joining node's request can arrive before gossip about its status.
  if (getRingStatus(state, from) === "out") noteStatus(state, from, "joining");
  const { rows, acceptors } = groupDataByNewOwner(state).get(from) ?? noData;
  sendRows(from, rows, { number: stream, isTaken: true }, effects, acceptors);
}

/** Leaves the ring. With streaming, the node first sends its data to the new owners. */
export function leaveRing(state: NodeState, _at: LocalTime, effects: CassandraEffects): void {
  const status = getRingStatus(state, state.self);
  const { ringDelay } = state.setup.config;
  if (status === "left" || status === "out") return;
  if (!findRingChange(state.setup, state.self, "remove")!.streaming)
    return setOwnStatus(state, "left", effects);
  // A leaving node serves reads, so a joining node must first finish streaming.
  if (status === "normal") {
    state.streams = undefined;
    setOwnStatus(state, "leaving", effects);
  } else if (status === "leaving") {
    const stream = ++state.calls;
    const transfers = groupDataByNewOwner(state);
    state.streams = { number: stream, waiting: [...transfers.keys()] };
    for (const [to, { rows, acceptors }] of transfers) {
      sendRows(to, rows, { number: stream, isTaken: false }, effects, acceptors);
    }
    if (transfers.size === 0) return setOwnStatus(state, "left", effects);
  }
  effects.setTimer("leave", ringDelay, ringDelay);
}

interface TransferredData {
  readonly rows: readonly KeyedRow[];
  readonly acceptors: readonly KeyedAcceptor[];
}

const noData: TransferredData = { rows: [], acceptors: [] };

/** Returns the data that this node stops owning after the ring change, grouped by new owner. */
function groupDataByNewOwner(state: NodeState): ReadonlyMap<Address, TransferredData> {
  const transfers = new Map<Address, { rows: KeyedRow[]; acceptors: KeyedAcceptor[] }>();
  const getTransferForKey = (key: string) => {
    const newOwner = findNewOwner(state, key);
    if (newOwner === undefined) return undefined;
    const transfer = transfers.get(newOwner) ?? { rows: [], acceptors: [] };
    transfers.set(newOwner, transfer);
    return transfer;
  };
  for (const [key, row] of state.rows) getTransferForKey(key)?.rows.push({ key, row });
  if (hasCassandraBug(state, "promises-not-handed-over")) return transfers;
  // A key can have Paxos state without having a row.
  for (const [key, acceptor] of state.acceptors)
    getTransferForKey(key)?.acceptors.push({ key, acceptor });
  return transfers;
}

/** Returns the node that replaces this one as a replica of `key`, if any. */
function findNewOwner(state: NodeState, key: string): Address | undefined {
  const position = getCachedRingPosition(key);
  const currentReplicas = getReplicasAt(state, position);
  const nextReplicas = getReplicasAt({ setup: state.setup, ring: state.nextRing }, position);
  // The n-th replica that loses the key streams it to the n-th replica that gains it.
  const index = currentReplicas.filter((node) => !nextReplicas.includes(node)).indexOf(state.self);
  return index === -1
    ? undefined
    : nextReplicas.filter((node) => !currentReplicas.includes(node))[index];
}

export function onStreamed(
  state: NodeState,
  from: Address,
  stream: number,
  effects: CassandraEffects,
): void {
  const { streams, self } = state;
  if (streams === undefined || streams.number !== stream) return;
  streams.waiting = streams.waiting.filter((node) => node !== from);
  if (streams.waiting.length > 0) return;
  state.streams = undefined;
  const status = getRingStatus(state, self);
  if (status === "joining") setOwnStatus(state, "normal", effects);
  else if (status === "leaving") setOwnStatus(state, "left", effects);
}

function setOwnStatus(state: NodeState, status: RingStatus, effects: CassandraEffects): void {
  effects.mark(`node-${status}`);
  effects.persist({ kind: "status", node: state.self, status });
}
