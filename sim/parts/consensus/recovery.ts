/**
 * A member that lost its disk, and full copies in place of a log.
 *
 * A lost disk is more than lost records: the member no longer knows what it promised, and a vote
 * given twice elects two leaders. Until it knows again it takes no part. It asks every other member
 * what it has promised (all of them are needed: any majority that this member once completed has
 * a member among them), and copies everything from the leader of the highest ballot, logged but
 * uncommitted records too, as it may once have acknowledged them. This is the recovery of
 * Viewstamped Replication (Liskov and Cowling 2012, §4.3).
 */

import type { Address } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import { type Ballot, noBallot } from "../ballot.ts";
import { append, emptyLog, type Lsn } from "../replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { adoptMembership, noteLogged } from "./membership.ts";
import type { AskCopy, GroupEffects, RecoverAnswer } from "./messages.ts";
import { isLeading, type MemberState, type Membership, memberOf } from "./state.ts";
import { armDetection } from "./step-down.ts";

/** Asks the other members, again and again, until the copy is here. */
export function recover<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.role !== "recovering") return;
  state.recovered = undefined;
  effects.mark("recovery-asked");
  for (const peer of state.peers) effects.send(peer, { kind: "recover" });
  const { recoveryRetry } = state.setup.config;
  effects.setTimer("recover", recoveryRetry, recoveryRetry);
}

export function onRecover<Record extends Entry>(
  { promised }: MemberState<Record>,
  from: Address,
  effects: GroupEffects<Record>,
): void {
  effects.send(from, { kind: "recover-answer", promised });
}

export function onRecoverAnswer<Record extends Entry>(
  state: MemberState<Record>,
  from: Address,
  { promised }: RecoverAnswer,
  effects: GroupEffects<Record>,
): void {
  if (state.role !== "recovering") return;
  state.recovered ??= new Map();
  state.recovered.set(from, promised);
  if (state.recovered.size < state.peers.length) return;
  const ballot = highestReported(state);
  const leader = memberOf(state, ballot);
  // No leader yet, or the last one was this member itself: another must be elected first.
  if (leader === undefined || leader === state.self) return;
  effects.send(leader, { kind: "ask-copy", ballot });
}

const highestReported = ({ recovered }: MemberState<Entry>): Ballot =>
  Math.max(noBallot, ...(recovered?.values() ?? [])) as Ballot;

/**
 * Sends the copy if this member leads by that ballot and has committed in it. If a commit needs every
 * disk, it cannot precede the copy. The election is then enough: the winner has every committed record.
 */
export function onAskCopy<Record extends Entry>(
  { state, effects, protocol }: Context<Record>,
  from: Address,
  { ballot }: AskCopy,
): void {
  const established = state.role === "leader" && state.committed >= state.ownFrom;
  const isBlocked = isLeading(state) && state.setup.config.writeQuorum >= state.members.length;
  if (!(established || isBlocked) || ballot !== state.promised) return;
  protocol.store.snapshots?.sendCopy(state, from, effects);
}

/** What a copy says of the group, beside what the store holds. */
export interface CopiedLog<Record extends Entry> {
  readonly ballot: Ballot;
  /** The copied store holds everything up to here. */
  readonly upTo: Lsn;
  /** Everything logged after that, committed or not; some before it may come along. */
  readonly records: readonly Record[];
  /** In place of a store found wrong: also for a member that has as much. */
  readonly rebuild?: boolean;
}

/** Whether a copy is of use here: it is the leader's, and has more than this member. */
export function wantsCopy(
  state: MemberState<Entry>,
  { ballot, upTo, rebuild }: CopiedLog<Entry>,
): boolean {
  if (state.role === "recovering") return ballot >= highestReported(state);
  const isNewer = rebuild === true ? upTo >= state.committed : upTo > state.committed;
  return ballot === state.promised && state.role === "follower" && isNewer;
}

/** Takes the copied log in place of the one here. The caller takes the store, and writes both down. */
export function adoptCopy<Record extends Entry>(
  state: MemberState<Record>,
  from: Address,
  { ballot, upTo, records }: CopiedLog<Record>,
  membership: Membership,
  at: LocalTime,
): void {
  state.promised = ballot;
  state.highest = ballot;
  state.leader = from;
  state.heard = at;
  // Of what the disk holds only the committed part is sure to be the leader's.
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
  // As where a change is logged: those who granted the leader's lease may have gone.
  state.grants.push({ ballot, until: after(at, state.setup.config.leaderLease) });
}

/** The copy is on disk: the member takes part again. */
export function finishRecovery<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  effects.mark("recovery-done");
  effects.cancelTimer("recover");
  state.role = "follower";
  state.recovered = undefined;
  armDetection(state, effects);
}
