/** A leaderless store with one Paxos register per key (Rystsov, "CASPaxos", 2018), and its bugs. */

import type { Address, Effects, Role } from "../../../sim/kernel/role.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { Request, Response } from "../../../sim/parts/requests/operation.ts";
import { protocol } from "../testing/protocol.ts";

export type PaxosBug =
  | "none"
  | "promise-not-persisted"
  | "accept-keeps-older-promise"
  | "accepted-ballot-not-persisted"
  | "read-skips-accept"
  | "stale-promise-counted"
  | "reply-before-flush";

/** `applied` lists the writes that took effect, so that a retry does not repeat one. */
interface Register {
  readonly ballot: number;
  readonly value?: Value;
  readonly applied: readonly number[];
}

interface Acceptor {
  readonly promised: number;
  readonly accepted: Register;
}

interface Rpc {
  readonly kind: "prepare" | "promise" | "accept" | "accepted" | "reject";
  readonly id: number;
  readonly key: string;
  readonly ballot: number;
  readonly register?: Register;
}

interface DiskRecord {
  readonly counter: number;
  readonly key: string;
  readonly acceptor: Acceptor;
  readonly receivers: readonly Address[];
  readonly rpc: Rpc;
}

interface Proposal {
  readonly client: Address;
  readonly request: Extract<Request, { kind: "get" | "put" }>;
  readonly attempts: number;
  readonly ballot: number;
  awaits: "promise" | "accepted";
  voters: Address[];
  register: Register;
}

interface Setup {
  readonly peers: readonly Address[];
  readonly index: number;
  readonly bug: PaxosBug;
}

interface State extends Setup {
  counter: number;
  readonly acceptors: Map<string, Acceptor>;
  readonly proposals: Map<number, Proposal>;
}

type Message = Rpc | Request | Response;
type PaxosEffects = Effects<Message, DiskRecord>;

const empty: Acceptor = { promised: 0, accepted: { ballot: 0, applied: [] } };
const maxAttempts = 4;

const node: Role<State, Message, DiskRecord, Setup> = {
  name: "node",
  start(_self, setup, { records }) {
    const acceptors = new Map<string, Acceptor>();
    for (const { key, acceptor } of records) {
      const { promised, accepted } = acceptor;
      acceptors.set(key, {
        promised: setup.bug === "promise-not-persisted" ? accepted.ballot : promised,
        accepted:
          setup.bug === "accepted-ballot-not-persisted" ? { ...accepted, ballot: 1 } : accepted,
      });
    }
    return { counter: records.at(-1)?.counter ?? 0, acceptors, proposals: new Map(), ...setup };
  },
  handle(state, event, effects) {
    if (event.kind === "persisted")
      for (const to of event.record.receivers) effects.send(to, event.record.rpc);
    if (event.kind === "timer") propose(state, state.proposals.get(Number(event.timer))!, effects);
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "get" || message.kind === "put")
      propose(state, { client: from, request: message, attempts: 0 }, effects);
    if (!("ballot" in message)) return;
    state.counter = Math.max(state.counter, Math.floor(message.ballot / state.peers.length));
    if (message.kind === "prepare" || message.kind === "accept")
      vote(state, from, message, effects);
    else countVote(state, from, message, effects);
  },
};

function sendAfterFlush(
  { counter, acceptors }: State,
  receivers: readonly Address[],
  rpc: Rpc,
  effects: PaxosEffects,
): void {
  const { key } = rpc;
  effects.persist({ counter, key, acceptor: acceptors.get(key) ?? empty, receivers, rpc });
}

function propose(
  state: State,
  { client, request, attempts }: Pick<Proposal, "client" | "request" | "attempts">,
  effects: PaxosEffects,
): void {
  const { request: id, key } = request;
  if (attempts === maxAttempts) return void state.proposals.delete(id);
  const ballot = ++state.counter * state.peers.length + state.index;
  const round = { ballot, awaits: "promise" as const, voters: [], register: empty.accepted };
  state.proposals.set(id, { client, request, attempts: attempts + 1, ...round });
  effects.setTimer(String(id), ms(50), ms(100));
  sendAfterFlush(state, state.peers, { kind: "prepare", id, key, ballot }, effects);
}

function vote(state: State, from: Address, rpc: Rpc, effects: PaxosEffects): void {
  const { key, ballot, register } = rpc;
  const { promised, accepted } = state.acceptors.get(key) ?? empty;
  if (ballot < promised) return effects.send(from, { ...rpc, kind: "reject", ballot: promised });
  const keepsPromise = register !== undefined && state.bug === "accept-keeps-older-promise";
  state.acceptors.set(key, {
    promised: keepsPromise ? promised : ballot,
    accepted: register ?? accepted,
  });
  const reply: Rpc = { ...rpc, kind: register ? "accepted" : "promise", register: accepted };
  const repliesEarly = state.bug === "reply-before-flush";
  if (repliesEarly) effects.send(from, reply);
  sendAfterFlush(state, repliesEarly ? [] : [from], reply, effects);
}

function countVote(state: State, from: Address, rpc: Rpc, effects: PaxosEffects): void {
  const { id, key, kind } = rpc;
  const proposal = state.proposals.get(id);
  if (proposal?.awaits !== kind || proposal.voters.includes(from)) return;
  const { ballot, request } = proposal;
  if (rpc.ballot !== ballot && (kind !== "promise" || state.bug !== "stale-promise-counted"))
    return;
  if (kind === "promise" && rpc.register!.ballot > proposal.register.ballot)
    proposal.register = rpc.register!;
  if (2 * proposal.voters.push(from) <= state.peers.length) return;
  const { value, applied } = proposal.register;
  if (kind === "accepted" || (request.kind === "get" && state.bug === "read-skips-accept")) {
    state.proposals.delete(id);
    effects.cancelTimer(String(id));
    return effects.send(proposal.client, { kind: "done", request: id, value } as Response);
  }
  const register =
    request.kind === "put" && !applied.includes(id)
      ? { ballot, value: request.value, applied: [...applied, id] }
      : { ...proposal.register, ballot };
  Object.assign(proposal, { awaits: "accepted", voters: [], register });
  for (const peer of state.peers) effects.send(peer, { kind: "accept", id, key, ballot, register });
}

export const createPaxos = (bug: PaxosBug) =>
  protocol({
    name: "per-key-paxos",
    deploy({ zones }) {
      const peers = zones.map(({ name }) => `node-${name}` as Address);
      return {
        machines: zones.map(({ name }, index) => ({ name: peers[index]!, zone: name })),
        placements: peers.map((address, index) =>
          place({ address, machine: address, role: node, setup: { peers, index, bug } }),
        ),
        entry: Object.fromEntries(zones.map(({ name }, index) => [name, peers[index]!])),
      };
    },
  });
