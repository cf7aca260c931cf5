/**
 * The takeover by a newly elected leader. The voters' promises report records from earlier ballots,
 * which the leader inherits. It proposes them again under its own ballot, followed by a first
 * record of its own at position `ownFrom`. Committing that record commits everything before it.
 */

import { type Lsn, recordAt, recordsBetween } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { isLeftOver } from "./entry.ts";
import { sendHeartbeats, tryToServe } from "./lease.ts";
import { persistRecords, putRecord } from "./log.ts";
import { sendBatch } from "./log-sender.ts";
import { createInitialProgress } from "./membership.ts";
import { hasConsensusBug } from "./settings.ts";
import type { MemberState } from "./state.ts";
import { stepDown } from "./step-down.ts";

/**
 * Makes the elected candidate leader. It serves once the old lease has expired and all inherited
 * records are committed.
 */
export function takeOver<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects, protocol } = context;
  const inherited = collectInheritedRecords(state);
  if (inherited === undefined) {
    effects.mark("candidate-too-far-behind");
    return stepDown(context);
  }
  effects.mark("election-won");
  effects.cancelTimer("election");
  state.role = "waiting";
  state.leader = state.self;
  state.leaseEnd = at;
  const last = inherited[inherited.length - 1] ?? recordAt(state.log, state.committed);
  // The store adds any records that must follow the last one, such as the rest of a transaction.
  const unfinished = protocol.store.unfinished?.(state, last) ?? [];
  proposeAgain(context, [...inherited, ...unfinished]);
  // The inherited records can remove this member, or replace the uncommitted record that added it.
  // A leader counts itself toward every quorum, so a non-member must not lead. The records stay in
  // its log, which prevents it from starting another election.
  if (!state.members.includes(state.self)) return stepDown(context);
  startReplication(context);
  sendHeartbeats(context);
  tryToServe(context);
}

/** Logs the inherited records under the new ballot, followed by the leader's own first record. */
function proposeAgain<Record extends Entry>(
  { state, effects, protocol }: Context<Record>,
  inherited: readonly Record[],
): void {
  const { promised: ballot } = state;
  for (const record of inherited) putRecord(state, { origin: record.ballot, ...record, ballot });
  state.ownFrom = (state.committed + inherited.length + 1) as Lsn;
  putRecord(state, protocol.store.firstRecord(state.ownFrom, ballot));
  state.matched = state.log.last;
  persistRecords(state, recordsBetween(state.log, state.committed + 1, state.log.last), effects);
}

/**
 * Sends each follower all records above this leader's commit position, replacing what the follower
 * has there.
 */
function startReplication<Record extends Entry>(context: Context<Record>): void {
  const { state, at } = context;
  state.progress = new Map();
  for (const peer of state.peers) {
    state.progress.set(peer, createInitialProgress(state, at));
    state.maintenance?.answered.set(peer, at);
    sendBatch(context, peer);
  }
}

/**
 * Returns the contiguous records that the promises reported above this member's commit position.
 * Returns undefined if some committed records could not be reported because the voters had trimmed
 * them after a checkpoint.
 */
function collectInheritedRecords<Record extends Entry>(
  state: MemberState<Record>,
): Record[] | undefined {
  const { candidacy } = state;
  if (candidacy === undefined) return undefined;
  const inherited: Record[] = [];
  for (let lsn = state.committed + 1; ; lsn += 1) {
    const record = candidacy.reported.get(lsn);
    const previous = inherited.at(-1) ?? recordAt(state.log, state.committed);
    if (record === undefined || isLeftOver(previous, record)) break;
    inherited.push(record);
  }
  const lastInherited = state.committed + inherited.length;
  const checksCompleteness = !hasConsensusBug(state, "elect-without-catching-up");
  // The records are incomplete if they end before a reported commit position, or if a voter trimmed
  // positions that no other voter has confirmed as committed. Uncommitted records at those
  // positions may not be the ones that were committed.
  const isIncomplete =
    lastInherited < candidacy.committed ||
    (candidacy.maxTrimmedLsn ?? 0) > (candidacy.maxConfirmedLsn ?? 0);
  return checksCompleteness && isIncomplete ? undefined : inherited;
}
