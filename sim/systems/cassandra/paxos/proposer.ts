/**
 * The Paxos proposer for lightweight transactions (conditional writes) and serial reads. The
 * coordinator gets promises from a majority of the key's replicas, completes any in-progress
 * proposal, reads the row, proposes its write, and commits it through the normal write path
 * (Cassandra's `StorageProxy.cas` and `Paxos`).
 *
 * In each stage of a round, `contacted` lists the contacted replicas and `responders` those that responded.
 * `isForeignProposal` marks a round that only completes another coordinator's proposal.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import type { Accept, CassandraEffects, PrepareResponse, ReadResponse } from "../messages.ts";
import { computeRowBytes, emptyRow, mergeRows, type Row, withTimestamp } from "../rows.ts";
import { hasCassandraBug, type NodeState, type PaxosCall } from "../state.ts";
import { readLocalRow, storeRow } from "../storage.ts";
import { createRow, replicateWrite } from "../write-path.ts";
import { accept, computeProposalBytes, prepare } from "./acceptor.ts";
import { getBallotTimestamp, nextBallot, noBallot } from "./ballots.ts";
import { acquireKeyLock } from "./key-locks.ts";
import {
  abandonPaxos,
  backOff,
  rejectPaxos,
  reportPaxosTimeout,
  respondWithoutWrite,
  watchPaxos,
} from "./outcomes.ts";
import { createPaxosCall, type PaxosParameters } from "./paxos-call.ts";
import type { Proposal } from "./proposal.ts";
import {
  beginStage,
  classifyProposal,
  countRequiredVotes,
  findLatestProposal,
  hasMultiplePendingReplicas,
  hasWriteInProgress,
  isConditionMet,
  isPaxosV2,
  listLiveVoters,
  listVoters,
  recordPaxosResponse,
} from "./rounds.ts";

/** Starts the first round. Returns false, without contacting any replica, if too few are alive. */
export function coordinatePaxos(
  state: NodeState,
  parameters: PaxosParameters,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const paxos = createPaxosCall(parameters, at);
  if (!isPaxosV2(state) || acquireKeyLock(state, paxos))
    return beginRound(state, paxos, at, effects);
  watchPaxos(state, at, effects);
  return true;
}

/** Sends prepares with a new highest ballot. Returns false if too few replicas are alive. */
function beginRound(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  state.paxos.delete(paxos.call);
  paxos.voters = listVoters(state, paxos);
  paxos.contacted = listLiveVoters(state, paxos);
  paxos.needed =
    countRequiredVotes(state, paxos) - (hasCassandraBug(state, "agreed-by-too-few") ? 1 : 0);
  if (paxos.contacted.length < paxos.needed || hasMultiplePendingReplicas(state, paxos.key))
    return false;
  paxos.call = ++state.calls;
  paxos.ballot = nextBallot(state, paxos.highest, at);
  paxos.promises = [];
  paxos.proposal = undefined;
  paxos.isForeignProposal = false;
  paxos.row = undefined;
  state.paxos.set(paxos.call, paxos);
  beginStage(paxos, "prepare");
  const { call, key, ballot, request } = paxos;
  const isWrite = request.kind !== "get";
  const wantsRow = state.setup.config.paxosVariant === "v2";
  const createdAt = state.now;
  const message = { kind: "prepare", call, key, ballot, isWrite, wantsRow, createdAt } as const;
  for (const node of paxos.contacted) {
    // A ballot counts as 16 bytes.
    if (node !== state.self) effects.send(node, message, key.length + 16);
    else {
      const rejection = prepare(state, node, message, effects);
      if (rejection !== undefined) onPromise(state, node, rejection, at, effects);
    }
  }
  watchPaxos(state, at, effects);
  return true;
}

export function onPromise(
  state: NodeState,
  from: Address,
  promise: PrepareResponse,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const paxos = recordPaxosResponse(state, promise.call, "prepare", from);
  if (paxos === undefined) return;
  if (!promise.isGiven) return backOff(state, paxos, promise.highest, at, effects);
  paxos.promises = [...paxos.promises, promise];
  if (paxos.promises.length < paxos.needed) return;
  const committed = findLatestProposal(paxos.promises.map((each) => each.committed));
  const accepted = findLatestProposal(paxos.promises.map((each) => each.accepted));
  const isInProgress =
    accepted?.row !== undefined && accepted.ballot > (committed?.ballot ?? noBallot);
  if (isInProgress && !hasCassandraBug(state, "half-done-left-alone")) {
    // Complete the in-progress proposal first, because it may already have been chosen and
    // acknowledged to its client.
    effects.mark("paxos-finished-for-another");
    paxos.isForeignProposal = true;
    return propose(state, paxos, withBallotTimestamp(state, paxos, accepted.row), at, effects);
  }
  if (isPaxosV2(state)) {
    const rows = paxos.promises.map(({ row }) => row!);
    paxos.row = rows.reduce(mergeRows, committed?.row ?? emptyRow);
  }
  const staleReplicas = paxos.responders.filter(
    (_, index) => paxos.promises[index]!.committed?.ballot !== committed?.ballot,
  );
  const isCommittedOnAll =
    staleReplicas.length === 0 || hasCassandraBug(state, "commit-not-repeated");
  if (committed === undefined || isCommittedOnAll) return readOrDecide(state, paxos, at, effects);
  // Resend the latest commit to the replicas that lack it. A commit must be on a majority before
  // the next proposal replaces it.
  effects.mark("paxos-commit-repeated");
  sendCommit(state, paxos, committed, staleReplicas, at, effects);
}

const withBallotTimestamp = ({ setup }: NodeState, { ballot }: PaxosCall, row: Row): Row =>
  withTimestamp(row, getBallotTimestamp(setup.cluster, ballot));

/** Sends a committed proposal to these replicas and waits for their acknowledgments. */
function sendCommit(
  state: NodeState,
  paxos: PaxosCall,
  { ballot, row = emptyRow }: Proposal,
  nodes: readonly Address[],
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { call, key } = paxos;
  beginStage(paxos, "repair");
  paxos.contacted = nodes;
  for (const node of nodes) {
    if (node === state.self) storeRow(state, key, row, effects, { to: node, call }, ballot);
    else {
      const write = { kind: "write", call, key, row, ballot, createdAt: state.now } as const;
      effects.send(node, write, key.length + computeRowBytes(row));
    }
  }
  watchPaxos(state, at, effects);
}

/** Handles a replica's acknowledgment of `sendCommit`. */
export function onPaxosWritten(
  state: NodeState,
  from: Address,
  call: number,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const paxos = recordPaxosResponse(state, call, "repair", from);
  if (paxos === undefined) return;
  const { contacted, responders, needed, isForeignProposal } = paxos;
  if (responders.length < Math.min(contacted.length, needed)) return;
  if (!isForeignProposal) return readOrDecide(state, paxos, at, effects);
  // The other coordinator's write is complete, so restart this request.
  if (!beginRound(state, paxos, at, effects)) rejectPaxos(paxos, "unavailable", effects);
}

/** Continues with the current row, once all earlier proposals are resolved. */
function readOrDecide(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (isPaxosV2(state)) return decide(state, paxos, at, effects);
  // In v1, a serial read sends an empty proposal before it reads the row.
  const isRead = paxos.request.kind === "get";
  if (isRead && !hasCassandraBug(state, "serial-read-settles-nothing"))
    return propose(state, paxos, undefined, at, effects);
  readRows(state, paxos, at, effects);
}

function readRows(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { call, key } = paxos;
  beginStage(paxos, "read");
  paxos.row = emptyRow;
  paxos.contacted = listLiveVoters(state, paxos);
  for (const node of paxos.contacted) {
    if (node !== state.self) {
      effects.send(node, { kind: "read", call, key, isDigest: false, createdAt: at }, key.length);
    } else {
      const row = readLocalRow(state, key, at);
      onPaxosFound(state, node, { kind: "found", call, digest: "", row }, at, effects);
    }
  }
}

export function onPaxosFound(
  state: NodeState,
  from: Address,
  { call, row }: ReadResponse,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const paxos = recordPaxosResponse(state, call, "read", from);
  if (paxos === undefined) return;
  paxos.row = mergeRows(paxos.row!, row!);
  if (paxos.responders.length < paxos.needed) return;
  if (paxos.request.kind === "get") return respondWithoutWrite(state, paxos, at, effects);
  decide(state, paxos, at, effects);
}

function decide(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { request, ballot } = paxos;
  if (request.kind !== "get" && isConditionMet(paxos, at)) {
    const usesClockTimestamp = hasCassandraBug(state, "agreed-write-stamped-by-the-clock");
    const stamp = usesClockTimestamp
      ? at + state.clock.error
      : getBallotTimestamp(state.setup.cluster, ballot);
    const row = createRow(state, request, stamp, at);
    return propose(state, paxos, row, at, effects);
  }
  // Nothing needs to be written, but an earlier write could still be accepted. An empty proposal
  // supersedes it. Paxos v2 skips that proposal if no write is in progress.
  const hasNoPendingWrite =
    !hasWriteInProgress(paxos) || hasCassandraBug(state, "serial-read-settles-nothing");
  if (!isPaxosV2(state) || !hasNoPendingWrite) return propose(state, paxos, undefined, at, effects);
  respondWithoutWrite(state, paxos, at, effects);
}

function propose(
  state: NodeState,
  paxos: PaxosCall,
  row: Row | undefined,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { call, key, ballot } = paxos;
  paxos.proposal = row;
  paxos.accepts = 0;
  paxos.contacted = listLiveVoters(state, paxos);
  beginStage(paxos, "propose");
  const proposal = { ballot, row };
  const message = { kind: "propose", call, key, proposal, createdAt: state.now } as const;
  const bytes = key.length + computeProposalBytes(proposal);
  for (const node of paxos.contacted) {
    if (node !== state.self) effects.send(node, message, bytes);
    else {
      const rejection = accept(state, node, message, effects);
      if (rejection !== undefined) onAccept(state, node, rejection, at, effects);
    }
  }
}

export function onAccept(
  state: NodeState,
  from: Address,
  { call, isAccepted, highest }: Accept,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const paxos = recordPaxosResponse(state, call, "propose", from);
  if (paxos === undefined) return;
  if (isAccepted) paxos.accepts += 1;
  else paxos.highest = Math.max(paxos.highest, highest);
  if (paxos.accepts >= paxos.needed) return onAgreed(state, paxos, at, effects);
  const next = classifyProposal(state, paxos);
  if (next === "unknown") abandonPaxos(state, paxos, effects);
  else if (next === "retry") backOff(state, paxos, highest, at, effects);
}

/** Continues after a majority has accepted the proposal. */
function onAgreed(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { client, request, key, level, ballot, proposal: row, isForeignProposal } = paxos;
  if (row === undefined) {
    // The empty proposal was accepted, which proves that no write has been chosen since the row was
    // read. If the row has not been read yet, read it now.
    if (paxos.row !== undefined) return respondWithoutWrite(state, paxos, at, effects);
    return readRows(state, paxos, at, effects);
  }
  if (isForeignProposal)
    return sendCommit(state, paxos, { ballot, row }, paxos.contacted, at, effects);
  state.paxos.delete(paxos.call);
  effects.mark("paxos-agreed");
  const write = { client, request: request.request, key, level, row, ballot };
  if (!replicateWrite(state, write, at, effects)) reportPaxosTimeout(paxos, effects);
  else if (isPaxosV2(state)) paxos.commitCall = state.calls;
}

export function onPaxosTimer(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.paxosAt = Number.POSITIVE_INFINITY;
  const { casContentionTimeout } = state.setup.config;
  for (const paxos of [...state.paxos.values()]) {
    if (after(paxos.since, casContentionTimeout) <= at) abandonPaxos(state, paxos, effects);
    else if (paxos.stage === "waiting" && paxos.triesAt <= at) {
      if (!beginRound(state, paxos, at, effects)) rejectPaxos(paxos, "unavailable", effects);
    }
  }
  watchPaxos(state, at, effects);
}
