/**
 * Recovery of a member that lost its disk, and installation of snapshots.
 *
 * Such a member has lost its promises as well as its records, and voting twice could elect two
 * leaders, so it does not participate until it has recovered. It asks every other member for its
 * promised ballot. All must respond, because any majority that this member was part of includes at
 * least one of them. It then copies everything from the leader of the highest ballot, including
 * uncommitted records, which it may have acknowledged earlier. This is the recovery protocol of
 * Viewstamped Replication (Liskov and Cowling 2012, §4.3).
 */

import type { Address } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import { type Ballot, noBallot } from "../replication/ballot.ts";
import { append, emptyLog, type Lsn } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { adoptMembership, committedMembership, noteLogged } from "./membership.ts";
import type { AskCopy, GroupEffects, RecoverAnswer, RecoveryMessage } from "./messages.ts";
import {
  ballotAt,
  findBallotProposer,
  isLeading,
  type MemberState,
  type Membership,
} from "./state.ts";
import { armDetection } from "./step-down.ts";

/**
 * Sends recovery requests to the other members, and retries until the snapshot arrives.
 * `state.recovered` collects the promised ballot that each peer reports.
 */
export function recover<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.role !== "recovering") return;
  state.recovered = undefined;
  effects.mark("recovery-asked");
  for (const peer of listRecoveryPeers(state))
    effects.send(peer, { kind: "recover", nonce: state.recoveryNonce });
  const { recoveryRetryInterval } = state.setup.config;
  effects.setTimer("recover", recoveryRetryInterval, recoveryRetryInterval);
}

/** The group may have replaced members since the membership with which this member restarted. */
const listRecoveryPeers = ({ recoveryMembership, peers, self }: MemberState<Entry>) =>
  recoveryMembership?.members.filter((member) => member !== self) ?? peers;

export function onRecover<Record extends Entry>(
  state: MemberState<Record>,
  from: Address,
  effects: GroupEffects<Record>,
  nonce?: number,
): void {
  effects.send(from, {
    membership: committedMembership(state),
    kind: "recover-answer",
    promised: state.promised,
    nonce,
  });
}

export function onRecoverAnswer<Record extends Entry>(
  state: MemberState<Record>,
  from: Address,
  { promised, nonce, membership }: RecoverAnswer,
  effects: GroupEffects<Record>,
): void {
  if (state.role !== "recovering" || nonce !== state.recoveryNonce) return;
  state.recovered ??= new Map();
  state.recovered.set(from, promised);
  const known = state.recoveryMembership ?? state.memberships.at(-1)!;
  if (membership && membership.lsn > known.lsn && membership.members.includes(state.self))
    state.recoveryMembership = membership;
  if (!listRecoveryPeers(state).every((peer) => state.recovered!.has(peer))) return;
  const ballot = getHighestReportedBallot(state);
  const leader = findBallotProposer(state.recoveryMembership ?? state, ballot);
  // There is no leader yet, or this member was the last one, so another leader must be elected
  // first.
  if (leader === undefined || leader === state.self) return;
  effects.send(leader, { kind: "ask-copy", ballot, nonce });
}

const getHighestReportedBallot = ({ recovered }: MemberState<Entry>): Ballot =>
  Math.max(noBallot, ...(recovered?.values() ?? [])) as Ballot;

/**
 * Sends a snapshot if this member is the leader for that ballot and its first record is committed.
 * If the write quorum is all members, nothing can commit before the snapshot is installed. Being
 * elected is then enough, because the winner has every committed record.
 */
export function onAskCopy<Record extends Entry>(
  { state, effects, protocol }: Context<Record>,
  from: Address,
  { ballot, nonce }: AskCopy,
): void {
  const hasCommittedFirstRecord = state.role === "leader" && state.committed >= state.ownFrom;
  const needsAllMembersToCommit =
    isLeading(state) && state.setup.config.writeQuorum >= state.members.length;
  if (!(hasCommittedFirstRecord || needsAllMembersToCommit) || ballot !== state.promised) return;
  protocol.store.snapshots?.sendCopy(state, from, effects, nonce);
}

/** The consensus state that accompanies a snapshot of the store. */
export interface SnapshotLog<Record extends Entry> extends RecoveryMessage {
  readonly ballot: Ballot;
  /** The snapshot includes all records up to this position. */
  readonly upTo: Lsn;
  /** All records after `upTo`, committed or not. Some earlier records may be included. */
  readonly records: readonly Record[];
  /** The snapshot replaces a corrupt store, so even an up-to-date member must install it. */
  readonly rebuild?: boolean;
}

/** Returns true if the snapshot comes from the current leader and this member needs it. */
export function shouldInstallSnapshot(
  state: MemberState<Entry>,
  { ballot, upTo, records, rebuild, nonce }: SnapshotLog<Entry>,
): boolean {
  if (state.role === "recovering") {
    // A snapshot that this recovery did not request can predate the member's lost promises and
    // acknowledgments.
    if (nonce !== state.recoveryNonce) return false;
    // The member is recovering until a snapshot is durable, so it may have installed a newer one.
    const minBallot = Math.max(state.promised, getHighestReportedBallot(state));
    return ballot >= minBallot && upTo >= state.committed;
  }
  // Appends can overtake a snapshot, which would then discard records that were acknowledged.
  if (ballotAt(state, (records.at(-1)?.lsn ?? upTo) + 1) === ballot) return false;
  const isNewer = rebuild === true ? upTo >= state.committed : upTo > state.committed;
  return ballot === state.promised && state.role === "follower" && isNewer;
}

/** Replaces the log with the snapshot's. The caller installs the store and persists both. */
export function installSnapshotLog<Record extends Entry>(
  state: MemberState<Record>,
  from: Address,
  { ballot, upTo, records }: SnapshotLog<Record>,
  membership: Membership,
  at: LocalTime,
): void {
  state.promised = ballot;
  state.highest = ballot;
  state.leader = from;
  state.lastHeardAt = at;
  // Only the committed part of the on-disk log is known to match the leader's.
  state.durable = Math.min(state.durable, state.committed) as Lsn;
  state.committed = upTo;
  state.log = emptyLog(records[0]?.lsn ?? ((upTo + 1) as Lsn));
  for (const record of records) append(state.log, record);
  adoptMembership(state, membership);
  for (const record of records) {
    if (record.order !== undefined && record.lsn > upTo) noteLogged(state, record);
  }
  state.matched = state.log.last;
  if (membership.lsn === 0) return;
  // The membership is not the initial one (position 0), so the members that granted the leader's
  // lease may have left. Record a grant of the lease here, as when a membership change is logged.
  state.grants.push({ ballot, until: after(at, state.setup.config.leaderLease) });
}

/** Called once the snapshot is durable. The member rejoins as a follower. */
export function finishRecovery<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  effects.mark("recovery-done");
  effects.cancelTimer("recover");
  state.role = "follower";
  state.recovered = undefined;
  state.recoveryMembership &&= undefined;
  armDetection(state, effects);
}
