/**
 * Who is on the ring. Operators add and remove nodes, gossip spreads it. What a node need not keep any longer
 * goes to whoever takes its place; until that is over, both get every write.
 */

import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { placeOf } from "../../parts/hash-ring.ts";
import type { CassandraEffects, KeyedAcceptor, TakeOver } from "./messages.ts";
import { replicasAt } from "./placement.ts";
import { noteStatus, statusOf } from "./ring-status.ts";
import type { KeyedRow } from "./rows.ts";
import { buggy, type NodeState, type RingStatus } from "./state.ts";
import { sendRows } from "./streaming.ts";

export function awaitChange(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const { self, setup } = state;
  const { joinAfter, bootstrap, ringDelay, leaveAfter, leaveEvery } = setup.config;
  const place = setup.cluster.joining.indexOf(self);
  if (place === -1) return;
  const wait = (until: number): Duration => Math.max(1, until - at) as Duration;
  const status = statusOf(state, self);
  // A change that a crash interrupted resumes once the others have had time to learn of it.
  if (status === "leaving") return effects.setTimer("leave", ringDelay, ringDelay);
  if (status === "joining") effects.setTimer("join", ringDelay, ringDelay);
  if (status === "out") {
    // Those that copy their data first are added one after the other.
    const joins = joinAfter + (bootstrap ? 3 * place * ringDelay : 0);
    effects.setTimer("join", wait(joins), wait(joins));
  }
  if (leaveAfter === 0 || status === "left") return;
  const leaves = leaveAfter + place * leaveEvery;
  effects.setTimer("leave", wait(leaves), wait(leaves));
}

/** The operator's command, and again until everybody has handed over. */
export function join(state: NodeState, _at: LocalTime, effects: CassandraEffects): void {
  const status = statusOf(state, state.self);
  const { bootstrap, ringDelay } = state.setup.config;
  if (status !== "out" && status !== "joining") return;
  if (!bootstrap) return become(state, "normal", effects);
  if (status === "out") become(state, "joining", effects);
  else takeOver(state, effects);
  effects.setTimer("join", ringDelay, ringDelay);
}

/** Asks all for what it takes over from them. */
function takeOver(state: NodeState, effects: CassandraEffects): void {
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
  // Gossip may be slower than the newcomer itself.
  if (statusOf(state, from) === "out") noteStatus(state, from, "joining");
  const { rows, acceptors } = handedTo(state).get(from) ?? nothing;
  sendRows(from, rows, { number: stream, isTaken: true }, effects, acceptors);
}

/** Hands over what it has, if it is told to, and is gone once that has arrived. */
export function leave(state: NodeState, _at: LocalTime, effects: CassandraEffects): void {
  const status = statusOf(state, state.self);
  const { decommission, ringDelay } = state.setup.config;
  if (status === "left" || status === "out") return;
  if (!decommission) return become(state, "left", effects);
  // A leaving node serves reads, so a joining node must first finish streaming.
  if (status === "normal") {
    state.streams = undefined;
    become(state, "leaving", effects);
  } else if (status === "leaving") {
    const stream = ++state.calls;
    const handed = handedTo(state);
    state.streams = { number: stream, waiting: [...handed.keys()] };
    for (const [to, { rows, acceptors }] of handed) {
      sendRows(to, rows, { number: stream, isTaken: false }, effects, acceptors);
    }
    if (handed.size === 0) return become(state, "left", effects);
  }
  effects.setTimer("leave", ringDelay, ringDelay);
}

interface Handed {
  readonly rows: readonly KeyedRow[];
  readonly acceptors: readonly KeyedAcceptor[];
}

const nothing: Handed = { rows: [], acceptors: [] };

/** What this node does not keep once the ring has changed, by who takes its place. */
function handedTo(state: NodeState): ReadonlyMap<Address, Handed> {
  const handed = new Map<Address, { rows: KeyedRow[]; acceptors: KeyedAcceptor[] }>();
  const handedWith = (key: string) => {
    const heir = heirOf(state, key);
    if (heir === undefined) return undefined;
    const known = handed.get(heir) ?? { rows: [], acceptors: [] };
    handed.set(heir, known);
    return known;
  };
  for (const [key, row] of state.rows) handedWith(key)?.rows.push({ key, row });
  if (buggy(state, "promises-not-handed-over")) return handed;
  // A key may have been promised on and never written.
  for (const [key, acceptor] of state.acceptors) handedWith(key)?.acceptors.push({ key, acceptor });
  return handed;
}

/** Who takes this node's place for a key; undefined: it stays. */
function heirOf(state: NodeState, key: string): Address | undefined {
  const position = placeOf(key);
  const now = replicasAt(state, position);
  const then = replicasAt({ setup: state.setup, ring: state.nextRing }, position);
  const place = now.filter((node) => !then.includes(node)).indexOf(state.self);
  return place === -1 ? undefined : then.filter((node) => !now.includes(node))[place];
}

/** One of those that hand over, or take over, is done. */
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
  const status = statusOf(state, self);
  if (status === "joining") become(state, "normal", effects);
  else if (status === "leaving") become(state, "left", effects);
}

function become(state: NodeState, status: RingStatus, effects: CassandraEffects): void {
  effects.mark(`node-${status}`);
  effects.persist({ kind: "status", node: state.self, status });
}
