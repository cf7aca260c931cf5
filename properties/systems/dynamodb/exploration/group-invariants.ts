/**
 * The invariants of one replication group, written as pure functions of a step and a small memory.
 * The model checker explores many paths from each state, so it cannot use stateful watchers. Each
 * check has the name of the invariant or history check that it restates.
 */

import type { SearchStep } from "../../../../sim/kernel/search/environment.ts";
import { type Ballot, formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { DiskRecord, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { isMajority } from "../../../history-analysis/rules/majority.ts";
import type { GroupMemory } from "./group-memory.ts";

/**
 * The input of a check: the step, the acting replica's state before and after it, and the memory of
 * earlier steps. `step.actor` is the index of the acting replica.
 */
export interface GroupStep {
  readonly step: SearchStep;
  readonly before: ReplicaState | undefined;
  readonly state: ReplicaState;
  /** The number of replicas in the group. */
  readonly players: number;
  readonly memory: GroupMemory;
}

interface GroupInvariant {
  /** The name of the invariant that this check restates. */
  readonly name: string;
  /** Returns a description of the violation, or undefined if the invariant holds. */
  readonly findViolation: (groupStep: GroupStep) => string | undefined;
}

export const groupInvariants: readonly GroupInvariant[] = [
  { name: "one-leader-per-ballot", findViolation: checkOneLeaderPerBallot },
  { name: "lease-exclusion", findViolation: checkLeaseExclusion },
  { name: "logs-agree", findViolation: checkLogsAgree },
  { name: "commit-index-never-regresses", findViolation: checkCommitPosition },
  { name: "leader-has-all-committed", findViolation: checkLeaderCompleteness },
  { name: "acknowledged-is-durable", findViolation: checkDurability },
  { name: "promises-are-kept", findViolation: checkPromises },
];

function checkOneLeaderPerBallot({
  step,
  state,
  players: replicaCount,
}: GroupStep): string | undefined {
  if (!isLeading(state)) return undefined;
  for (let replicaIndex = 0; replicaIndex < replicaCount; replicaIndex++) {
    const other =
      replicaIndex === step.actor ? undefined : (step.stateOf(replicaIndex) as ReplicaState);
    if (other === undefined || !isLeading(other) || other.promised !== state.promised) continue;
    return `${state.self} and ${other.self} are both leaders of ballot ${formatBallot(state.promised)}`;
  }
  return undefined;
}

function checkLeaseExclusion({
  step,
  state,
  players: replicaCount,
}: GroupStep): string | undefined {
  if (!isServing(state, step.now)) return undefined;
  for (let replicaIndex = 0; replicaIndex < replicaCount; replicaIndex++) {
    const other =
      replicaIndex === step.actor ? undefined : (step.stateOf(replicaIndex) as ReplicaState);
    if (other === undefined || !isServing(other, step.now)) continue;
    return `${describeLease(state, step.now)} and ${describeLease(other, step.now)} are serving as leader at the same time`;
  }
  return undefined;
}

const isServing = ({ role, leaseEnd }: ReplicaState, now: number): boolean =>
  role === "leader" && now < leaseEnd;

const describeLease = ({ self, promised, leaseEnd }: ReplicaState, now: number): string =>
  `${self} (ballot ${formatBallot(promised)}, lease for another ${(leaseEnd - now) / 1000} ms)`;

function checkLogsAgree({ before, state, memory }: GroupStep): string | undefined {
  if (before?.committed === state.committed) return undefined;
  for (let lsn = state.log.first as number; lsn <= state.committed; lsn += 1) {
    const known = memory.committed[lsn - 1];
    const actual = describeRecordAt(state, lsn);
    if (known === undefined || actual === undefined || known === actual) continue;
    return `${state.self} committed ${actual} at position ${lsn}, where ${known} was already committed`;
  }
  return undefined;
}

function checkCommitPosition({ before, state }: GroupStep): string | undefined {
  const { self, committed, log } = state;
  if (log.last < committed) {
    return `${self} has committed up to position ${committed}, but its log ends at position ${log.last}`;
  }
  if (before === undefined || before.committed <= committed) return undefined;
  return `the commit position of ${self} moved backward from ${before.committed} to ${committed}`;
}

function checkLeaderCompleteness({ before, state, memory }: GroupStep): string | undefined {
  // `memory.served` is the highest position that any leader has committed while serving.
  const hasBecomeLeader = state.role === "leader" && before?.role !== "leader";
  if (!hasBecomeLeader || state.committed >= memory.served) return undefined;
  return `${state.self} started serving at commit position ${state.committed}, but an earlier leader had committed position ${memory.served}`;
}

function checkDurability({ step, state }: GroupStep): string | undefined {
  for (const effect of step.effects) {
    if (effect.kind !== "send") continue;
    const message = effect.message as DynamoMessage;
    if (message.kind !== "done") continue;
    const record = recordAt(state.log, message.version ?? 0);
    if (record?.request !== message.request) continue;
    const { members } = state;
    const holders = members.filter((_, replicaIndex) =>
      isOnDisk(step.diskOf(replicaIndex), record),
    );
    if (isMajority(holders.length, members.length)) continue;
    const where = holders.join(", ") || "nowhere";
    return `${state.self} acknowledged r${record.request} at position ${record.lsn} before a majority had it on disk (stored on: ${where})`;
  }
  return undefined;
}

function checkPromises({ step, state, memory }: GroupStep): string | undefined {
  const promisedBallot = memory.promises[step.actor] as Ballot;
  if (state.role === "recovering" || state.promised >= promisedBallot) return undefined;
  return `${state.self} had promised ballot ${formatBallot(promisedBallot)} but reverted to ballot ${formatBallot(state.promised)}`;
}

/** Describes the record at a log position, or returns undefined if the log lacks it. */
export function describeRecordAt({ log }: ReplicaState, lsn: number): string | undefined {
  const record = recordAt(log, lsn);
  if (record === undefined) return undefined;
  const { request, key, value } = record;
  return key === "" ? "a leader's internal record" : `r${request} ${key}=${value ?? "none"}`;
}

/** Whether replaying the disk from the start leaves the record at its log position. */
function isOnDisk(disk: readonly unknown[], expected: LogRecord): boolean {
  let storedRecord: LogRecord | undefined;
  for (const entry of disk as readonly DiskRecord[]) {
    if (entry.kind === "checkpoint" && entry.upTo >= expected.lsn) return true;
    if (entry.kind !== "records" && entry.kind !== "checkpoint") continue;
    for (const record of entry.records) {
      if (record.lsn === expected.lsn) storedRecord = record;
      // An empty key identifies a leader's internal record, which discards all previously written
      // records at later positions.
      else if (record.key === "" && record.lsn < expected.lsn) storedRecord = undefined;
    }
  }
  return (
    storedRecord !== undefined &&
    storedRecord.request === expected.request &&
    storedRecord.value === expected.value
  );
}
