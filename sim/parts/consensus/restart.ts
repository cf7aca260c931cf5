/** Member startup, either with empty state or by replaying the disk. */

import type { Address } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import { type Ballot, noBallot } from "../replication/ballot.ts";
import { emptyLog, type Lsn } from "../replication/replicated-log.ts";
import { applyUpTo } from "./commit.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { putRecord } from "./log.ts";
import type { GroupRecord } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import type { MemberState, Membership } from "./state.ts";

/**
 * Creates the state of a member that knows only its group's membership. The fields are documented
 * in `state.ts`.
 */
export function createMemberState<Record extends Entry>(
  self: Address,
  setup: MemberState<Record>["setup"],
  { members, roster, logMembers = [] }: Omit<Membership, "lsn">,
  at: LocalTime,
): Omit<MemberState<Record>, "maintenance"> {
  const logMembersField = logMembers.length === 0 ? {} : { logMembers };
  return {
    self,
    setup,
    members,
    roster,
    // `slice` releases the spare capacity that `filter` leaves, which adds up because every member
    // has this list.
    peers: members.filter((member) => member !== self).slice(),
    memberships: [{ lsn: 0 as Lsn, members, roster, ...logMembersField }],
    logMembers,
    role: "follower",
    promised: noBallot,
    promiseDurable: noBallot,
    highest: noBallot,
    heldPrepare: undefined,
    leader: undefined,
    log: emptyLog(1 as Lsn),
    durable: 0 as Lsn,
    matched: 0 as Lsn,
    committed: 0 as Lsn,
    lastHeardAt: at,
    grants: [],
    leaseEnd: at,
    lastRenewal: at,
    released: noBallot,
    ownFrom: 0 as Lsn,
    progress: new Map(),
    candidacy: undefined,
    unanswered: [],
    draining: false,
    successor: undefined,
    announcedCommit: 0 as Lsn,
    noticeDue: false,
    isHeartbeatTimerSet: false,
    hasJustWoken: false,
  };
}

/**
 * Replays one disk record into the state and returns the commit position stored with it. Replay
 * records oldest first.
 */
export function replayGroupRecord<Record extends Entry>(
  state: MemberState<Record>,
  record: GroupRecord<Record>,
): Lsn {
  if (record.kind === "promise") {
    state.promised = Math.max(state.promised, record.ballot) as Ballot;
    return 0 as Lsn;
  }
  for (const entry of record.records) {
    putRecord(state, entry);
    state.promised = Math.max(state.promised, entry.ballot) as Ballot;
  }
  return record.committed;
}

/** Finishes the replay by applying the records that are known to be committed. */
export function finishReplay<Record extends Entry>(
  context: Context<Record>,
  committed: number,
): void {
  const { state } = context;
  state.highest = state.promised;
  state.promiseDurable = state.promised;
  applyUpTo(context, Math.min(committed, state.log.last) as Lsn);
  state.durable = state.log.last;
  state.matched = state.committed;
}

/**
 * Lease grants are kept only in memory, and one from before the crash may still be valid. Assume
 * that a full-length lease was granted just now.
 */
export function assumeLease(state: MemberState<Entry>, at: LocalTime): void {
  if (hasConsensusBug(state, "lease-forgotten-in-a-crash")) return;
  const until = after(at, state.setup.config.leaderLease);
  state.grants.push({ ballot: noBallot, until });
}
