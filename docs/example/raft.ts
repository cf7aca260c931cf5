/**
 * Raft, from Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended
 * version, 2014). Names follow Figure 2. There are no snapshots or membership changes.
 *
 *   npx quorate fuzz ./raft.ts
 *   npx quorate fuzz ./raft.ts --bug local-reads
 */

import {
  type Address,
  choice,
  type Effects,
  emptyStore,
  executeMeteredRequest,
  type ItemStore,
  logInvariants,
  ms,
  place,
  protocol,
  type Request,
  type RequestId,
  type Response,
  type Role,
  statusOf,
  toAddress,
} from "quorate";

const bugs = [
  "none",
  // A leader commits entries of earlier terms by counting replicas (Figure 8).
  "commit-earlier-terms",
  // A server that restarts can vote twice in a term (Figure 2).
  "vote-not-persisted",
  // A leader serves reads without confirming that it is still the leader (§8).
  "local-reads",
  // A voter ignores the term of the last entry (§5.4.1).
  "vote-by-log-length",
] as const;

const heartbeatInterval = ms(50);
const maxEntriesPerMessage = 4;

/** Without a flush time, a disk write would finish instantly and a crash could never lose it. */
const flush = { kind: "lognormal", median: ms(0.5), p99: ms(3) } as const;

interface Command {
  readonly client: Address;
  readonly request: Request;
}

interface Entry {
  readonly term: number;
  /** Absent in the no-op entry with which a leader begins its term (§8). */
  readonly command?: Command;
}

type Rpc = { readonly term: number } & (
  | { readonly kind: "request-vote"; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly kind: "vote-granted" }
  | AppendEntries
  | { readonly kind: "append-accepted"; readonly matchIndex: number }
  | { readonly kind: "append-rejected"; readonly nextIndex: number }
);

interface AppendEntries {
  readonly kind: "append-entries";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

type Message = Rpc | Request | Response | { readonly kind: "forward"; readonly command: Command };

/** A change to the persistent state. `entries` replace all entries after `prevLogIndex`. */
interface DiskRecord {
  readonly currentTerm: number;
  readonly votedFor: Address | undefined;
  readonly prevLogIndex: number;
  readonly entries: readonly Entry[];
}

interface Setup {
  readonly peers: readonly Address[];
  readonly bug: (typeof bugs)[number];
}

interface State extends Setup {
  readonly self: Address;
  role: "follower" | "candidate" | "leader";
  leaderId: Address | undefined;
  currentTerm: number;
  votedFor: Address | undefined;
  /** The entry at index 1 is `log[0]`. */
  readonly log: Entry[];
  commitIndex: number;
  votes: Set<Address>;
  nextIndex: Map<Address, number>;
  /** Includes the leader itself, whose entries count once they are on its disk. */
  matchIndex: Map<Address, number>;
  /** For each write in progress, the messages that wait for it. */
  readonly outboxes: { readonly to: Address; readonly rpc: Rpc }[][];
  readonly store: ItemStore;
  readonly appliedRequests: Set<RequestId>;
}

type RaftEffects = Effects<Message, DiskRecord>;

export const server: Role<State, Message, DiskRecord, Setup> = {
  name: "server",
  start(self, setup, disk, _at, effects) {
    const log: Entry[] = [];
    for (const { prevLogIndex, entries } of disk.records) replaceSuffix(log, prevLogIndex, entries);
    resetElectionTimer(effects);
    return {
      self,
      role: "follower",
      leaderId: undefined,
      currentTerm: disk.records.at(-1)?.currentTerm ?? 0,
      votedFor: disk.records.at(-1)?.votedFor,
      log,
      commitIndex: 0,
      votes: new Set(),
      nextIndex: new Map(),
      matchIndex: new Map(),
      outboxes: [],
      store: emptyStore(),
      appliedRequests: new Set(),
      ...setup,
    };
  },
  handle(state, event, effects) {
    if (event.kind === "message") onMessage(state, event.from, event.message, effects);
    if (event.kind === "persisted") onPersisted(state, event.record, effects);
    if (event.kind === "timer" && event.timer === "election") startElection(state, effects);
    if (event.kind === "timer" && event.timer === "heartbeat") sendHeartbeats(state, effects);
  },
};

function onMessage(state: State, from: Address, message: Message, effects: RaftEffects): void {
  if ("term" in message) onRpc(state, from, message, effects);
  else if (message.kind === "forward") onCommand(state, message.command, effects);
  else if ("key" in message) onCommand(state, { client: from, request: message }, effects);
}

function onRpc(state: State, from: Address, rpc: Rpc, effects: RaftEffects): void {
  // Stale RPCs get no reply. Their sender learns the term from the next candidate or leader.
  if (rpc.term < state.currentTerm) return;
  if (rpc.term > state.currentTerm) {
    if (state.role === "leader") resetElectionTimer(effects);
    enterTerm(state, rpc.term);
    persist(state, effects);
  }
  if (rpc.kind === "request-vote") onRequestVote(state, from, rpc, effects);
  if (rpc.kind === "vote-granted") countVote(state, from, effects);
  if (rpc.kind === "append-entries") onAppendEntries(state, from, rpc, effects);
  if (rpc.kind === "append-accepted") onAppendAccepted(state, from, rpc.matchIndex, effects);
  if (rpc.kind === "append-rejected") onAppendRejected(state, from, rpc.nextIndex, effects);
}

// Persistent state (Figure 2): it is updated on disk before any RPC that depends on it is sent.

function persist(state: State, effects: RaftEffects, prevLogIndex = state.log.length): void {
  const { currentTerm, log, bug } = state;
  const votedFor = bug === "vote-not-persisted" ? undefined : state.votedFor;
  effects.persist({ currentTerm, votedFor, prevLogIndex, entries: log.slice(prevLogIndex) });
  state.outboxes.push([]);
}

function send(state: State, to: Address, rpc: Rpc, effects: RaftEffects): void {
  const outbox = state.outboxes.at(-1);
  if (outbox === undefined) effects.send(to, rpc);
  else outbox.push({ to, rpc });
}

function onPersisted(state: State, record: DiskRecord, effects: RaftEffects): void {
  for (const { to, rpc } of state.outboxes.shift() ?? []) effects.send(to, rpc);
  if (state.role !== "leader" || record.currentTerm !== state.currentTerm) return;
  state.matchIndex.set(state.self, record.prevLogIndex + record.entries.length);
  advanceCommitIndex(state, effects);
}

// Leader election (§5.2)

function resetElectionTimer(effects: RaftEffects): void {
  effects.setTimer("election", ms(150), ms(300));
}

function enterTerm(state: State, term: number): void {
  state.currentTerm = term;
  state.role = "follower";
  state.votedFor = undefined;
  state.leaderId = undefined;
}

function startElection(state: State, effects: RaftEffects): void {
  enterTerm(state, state.currentTerm + 1);
  state.role = "candidate";
  state.votedFor = state.self;
  state.votes = new Set();
  persist(state, effects);
  resetElectionTimer(effects);
  const rpc: Rpc = { kind: "request-vote", term: state.currentTerm, ...getLogEnd(state) };
  for (const peer of state.peers) send(state, peer, rpc, effects);
  countVote(state, state.self, effects);
}

function onRequestVote(state: State, from: Address, theirs: LogEnd, effects: RaftEffects): void {
  const ours = getLogEnd(state);
  // The election restriction (§5.4.1): the last terms decide, and the length only breaks a tie.
  const isUpToDate =
    theirs.lastLogTerm === ours.lastLogTerm || state.bug === "vote-by-log-length"
      ? theirs.lastLogIndex >= ours.lastLogIndex
      : theirs.lastLogTerm > ours.lastLogTerm;
  if (!isUpToDate || (state.votedFor !== undefined && state.votedFor !== from)) return;
  state.votedFor = from;
  persist(state, effects);
  resetElectionTimer(effects);
  send(state, from, { kind: "vote-granted", term: state.currentTerm }, effects);
}

function countVote(state: State, voter: Address, effects: RaftEffects): void {
  if (state.role !== "candidate" || state.votes.add(voter).size < getMajority(state)) return;
  state.role = "leader";
  state.leaderId = state.self;
  state.nextIndex = new Map(state.peers.map((peer) => [peer, state.log.length + 1]));
  state.matchIndex = new Map();
  effects.cancelTimer("election");
  effects.setTimer("heartbeat", heartbeatInterval, heartbeatInterval);
  appendAsLeader(state, { term: state.currentTerm }, effects);
}

// Log replication (§5.3)

function appendAsLeader(state: State, entry: Entry, effects: RaftEffects): void {
  const index = state.log.push(entry);
  persist(state, effects, index - 1);
  // A peer that is further behind gets the entry after its next reply.
  for (const peer of state.peers)
    if (state.nextIndex.get(peer) === index) sendAppendEntries(state, peer, effects);
}

function sendHeartbeats(state: State, effects: RaftEffects): void {
  if (state.role !== "leader") return;
  for (const peer of state.peers) sendAppendEntries(state, peer, effects);
  effects.setTimer("heartbeat", heartbeatInterval, heartbeatInterval);
}

function sendAppendEntries(state: State, peer: Address, effects: RaftEffects): void {
  const prevLogIndex = (state.nextIndex.get(peer) ?? 1) - 1;
  const rpc: Rpc = {
    kind: "append-entries",
    term: state.currentTerm,
    prevLogIndex,
    prevLogTerm: getTerm(state, prevLogIndex),
    entries: state.log.slice(prevLogIndex, prevLogIndex + maxEntriesPerMessage),
    leaderCommit: state.commitIndex,
  };
  send(state, peer, rpc, effects);
}

function onAppendEntries(state: State, from: Address, rpc: AppendEntries, effects: RaftEffects) {
  const { prevLogIndex, entries } = rpc;
  const { currentTerm: term, log } = state;
  state.role = "follower";
  state.leaderId = from;
  resetElectionTimer(effects);
  const ownTerm = getTerm(state, prevLogIndex);
  if (ownTerm !== rpc.prevLogTerm) {
    // The leader can skip all entries of the conflicting term, or all that are missing.
    const skipTo = ownTerm === 0 ? log.length : log.findIndex((entry) => entry.term === ownTerm);
    return send(state, from, { kind: "append-rejected", term, nextIndex: skipTo + 1 }, effects);
  }
  // A delayed message must not truncate entries that match.
  const offset = entries.findIndex((entry, i) => entry.term !== log[prevLogIndex + i]?.term);
  if (offset >= 0) {
    replaceSuffix(log, prevLogIndex + offset, entries.slice(offset));
    persist(state, effects, prevLogIndex + offset);
  }
  const matchIndex = prevLogIndex + entries.length;
  commitUpTo(state, Math.min(rpc.leaderCommit, matchIndex), effects);
  send(state, from, { kind: "append-accepted", term, matchIndex }, effects);
}

function onAppendAccepted(state: State, from: Address, matchIndex: number, effects: RaftEffects) {
  if (state.role !== "leader" || matchIndex <= (state.matchIndex.get(from) ?? 0)) return;
  state.matchIndex.set(from, matchIndex);
  state.nextIndex.set(from, matchIndex + 1);
  advanceCommitIndex(state, effects);
  if (matchIndex < state.log.length) sendAppendEntries(state, from, effects);
}

function onAppendRejected(state: State, from: Address, nextIndex: number, effects: RaftEffects) {
  // A rejection that is duplicated, or that arrives after the logs have matched, is obsolete.
  if (state.role !== "leader" || state.matchIndex.has(from)) return;
  if (nextIndex >= (state.nextIndex.get(from) ?? 1)) return;
  state.nextIndex.set(from, nextIndex);
  sendAppendEntries(state, from, effects);
}

function advanceCommitIndex(state: State, effects: RaftEffects): void {
  const index = [...state.matchIndex.values()].sort((a, b) => b - a)[getMajority(state) - 1] ?? 0;
  // An entry of an earlier term can be overwritten even if a majority has it (§5.4.2, Figure 8).
  if (getTerm(state, index) === state.currentTerm || state.bug === "commit-earlier-terms")
    commitUpTo(state, index, effects);
}

// Clients (§8)

/** If no leader is known, the request is dropped, and the client retries after its timeout. */
function onCommand(state: State, command: Command, effects: RaftEffects): void {
  const { role, leaderId, currentTerm } = state;
  const { client, request } = command;
  // Reads go through the log, because a leader cannot otherwise know that it is still the leader.
  const readsLocally =
    state.bug === "local-reads" &&
    request.kind === "get" &&
    getTerm(state, state.commitIndex) === currentTerm;
  if (role === "leader" && readsLocally)
    effects.send(client, executeMeteredRequest(state.store, request));
  else if (role === "leader") appendAsLeader(state, { term: currentTerm, command }, effects);
  else if (leaderId !== undefined) effects.send(leaderId, { kind: "forward", command });
}

/** Entries are applied as soon as they are committed, so `lastApplied` equals `commitIndex`. */
function commitUpTo(state: State, index: number, effects: RaftEffects): void {
  for (const { command } of state.log.slice(state.commitIndex, index)) {
    // The network may deliver a request twice.
    if (command === undefined || state.appliedRequests.has(command.request.request)) continue;
    state.appliedRequests.add(command.request.request);
    const response = executeMeteredRequest(state.store, command.request);
    if (state.role === "leader") effects.send(command.client, response);
  }
  state.commitIndex = Math.max(state.commitIndex, index);
}

const getMajority = ({ peers }: State): number => Math.floor((peers.length + 1) / 2) + 1;

/** Returns 0 if the log has no entry at the index. */
const getTerm = ({ log }: State, index: number): number => log[index - 1]?.term ?? 0;

interface LogEnd {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

const getLogEnd = (state: State): LogEnd => ({
  lastLogIndex: state.log.length,
  lastLogTerm: getTerm(state, state.log.length),
});

function replaceSuffix(log: Entry[], prevLogIndex: number, entries: readonly Entry[]): void {
  log.splice(prevLogIndex, log.length, ...entries);
}

const timelineStates = { leader: "serving", candidate: "electing", follower: "standby" } as const;

/** Runs one server in each zone. */
export default protocol({
  name: "raft",
  settings: {
    bug: choice({
      words: bugs,
      default: "none",
      meaning: "A textbook bug to inject.",
      source: "Raft, Figure 2, §5.4 and §8",
    }),
  },
  timing: { failover: ms(300) },
  deploy({ zones }, { bug }) {
    const getAddress = (zone: string) => toAddress(`server-${zone}`);
    const addresses = zones.map(({ name }) => getAddress(name));
    return {
      machines: zones.map(({ name }) => ({ name: getAddress(name), zone: name, flush })),
      placements: addresses.map((address) => {
        const peers = addresses.filter((other) => other !== address);
        return place({ address, machine: address, role: server, setup: { peers, bug } });
      }),
      entry: Object.fromEntries(zones.map(({ name }) => [name, getAddress(name)])),
    };
  },
  status: statusOf(server, ({ role, currentTerm }) => ({
    text: role,
    state: timelineStates[role],
    epoch: { name: "term", number: currentTerm, text: String(currentTerm) },
  })),
  checks: {
    invariants: logInvariants({
      role: server,
      term: (state) => state.currentTerm,
      isLeader: (state) => state.role === "leader",
      log: (state) => state.log,
      commitIndex: (state) => state.commitIndex,
    }),
  },
});
