/**
 * Starts a replica. The same code handles a first start, a restart after a crash, and a restart
 * with a lost disk.
 */

import type { Address, RecoveredDisk } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { fromEntries } from "../../../parts/collections/ordered-map.ts";
import { startElection } from "../../../parts/consensus/election.ts";
import { noteLogged, syncProgress } from "../../../parts/consensus/membership.ts";
import { recover } from "../../../parts/consensus/recovery.ts";
import { assumeLease, finishReplay, replayGroupRecord } from "../../../parts/consensus/restart.ts";
import { armDetection } from "../../../parts/consensus/step-down.ts";
import { type Ballot, noBallot } from "../../../parts/replication/ballot.ts";
import { append, emptyLog, type Lsn } from "../../../parts/replication/replicated-log.ts";
import type { DiskRecord, LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { adoptGroup } from "./checkpoint.ts";
import { createGroupContext } from "./group.ts";
import { beginJoining } from "./healing/join.ts";
import { createReplicaState } from "./initial-state.ts";
import { announceRoute, announceSplits } from "./route-announcement.ts";
import { normalizeSetup, type ReplicaSetup } from "./setup.ts";
import { buggy, type ReplicaState } from "./state.ts";

export function startReplica(
  self: Address,
  setup: ReplicaSetup,
  disk: RecoveredDisk<DiskRecord>,
  at: LocalTime,
  effects: ReplicaEffects,
): ReplicaState {
  const state = createReplicaState(self, normalizeSetup(setup), at);
  if (setup.established === true && !disk.restarted) {
    readDisk(state, disk, at, effects);
    initializeEstablished(state, at);
    return state;
  }
  const isDiskEmpty = disk.records.length === 0;
  if (isDiskEmpty && setup.joins === true) {
    beginJoining(state, disk.restarted, at, effects);
    return state;
  }
  // Announce the route, because the storage node may not know about this replica or may have
  // forgotten it.
  if (setup.established !== true) announceRoute(state, effects);
  if (isDiskEmpty && !buggy(state, "wiped-replica-votes")) {
    state.role = "recovering";
    state.recoveryNonce = at;
    assumeLease(state, at);
    recover(state, effects);
    return state;
  }
  if (isDiskEmpty) effects.persist({ kind: "formatted" });
  readDisk(state, disk, at, effects);
  announceSplits(state, effects);
  const isNew = state.promised === noBallot && !isDiskEmpty;
  if (!isNew) assumeLease(state, at);
  if (isNew && setup.firstLeader === self) startFirstElection(state, at, effects);
  else armDetection(state, effects);
  return state;
}

/**
 * Starts the group's first election. The child of a split waits so that the other members can apply
 * the split first.
 */
function startFirstElection(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  const { standsAfter: electionDelay } = state.setup;
  if (electionDelay === undefined) return startElection(createGroupContext(state, at, effects));
  effects.setTimer("stand-first", electionDelay, electionDelay);
  armDetection(state, effects);
}

/** Starts the delayed first election, unless another member has already started one. */
export function onFirstElectionTimer(
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.role === "follower" && state.promised === noBallot)
    startElection(createGroupContext(state, at, effects));
}

/**
 * Initializes a group that was already running when the simulation began: its first leader is
 * serving, with its lease delegated to the nodes.
 */
function initializeEstablished(state: ReplicaState, at: LocalTime): void {
  const { firstLeader } = state.setup;
  state.leader = firstLeader;
  if (firstLeader !== state.self) {
    state.delegated = state.promised;
    return;
  }
  state.role = "leader";
  // All followers start out covered by node heartbeats, so they need no group heartbeats.
  state.covered = [...state.peers];
  syncProgress(state, at);
  // They have also acknowledged the initial log, so a partition without writes can hand over.
  for (const progress of state.progress.values()) progress.persisted = state.log.last;
}

function readDisk(
  state: ReplicaState,
  { records, torn }: RecoveredDisk<DiskRecord>,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  let committed = 0 as Lsn;
  for (const record of records) {
    committed = Math.max(committed, readRecord(state, record)) as Lsn;
  }
  if (torn?.kind === "records" && buggy(state, "torn-record-replayed")) {
    readRecord(state, { ...torn, records: torn.records.map(corruptRecord) });
  }
  finishReplay(createGroupContext(state, at, effects), committed);
}

/** Loads one disk record into the state and returns the commit position that it proves. */
function readRecord(state: ReplicaState, record: DiskRecord): Lsn {
  switch (record.kind) {
    case "formatted":
      return 0 as Lsn;
    case "checkpoint":
      state.promised = Math.max(state.promised, record.promised) as Ballot;
      state.items = fromEntries(record.items);
      state.committed = record.upTo;
      state.checkpointed = record.upTo;
      adoptGroup(state, record.group);
      state.log = emptyLog(record.records[0]?.lsn ?? ((record.upTo + 1) as Lsn));
      for (const entry of record.records) {
        append(state.log, entry);
        // A joining replica stores and acknowledges records before its first promise is durable.
        state.promised = Math.max(state.promised, entry.ballot) as Ballot;
        const { order: groupCommand } = entry;
        if (groupCommand !== undefined) noteLogged(state, entry);
      }
      return record.upTo;
    default:
      return replayGroupRecord(state, record);
  }
}

/** Simulates the contents of a torn record, part of which is stale data. */
const corruptRecord = (record: LogRecord): LogRecord => ({ ...record, value: "torn" });
