/**
 * A candidate that has its majority takes over: what promises reported is proposed again under its own
 * ballot, and behind it a first record of its own. Once that is committed, so is all before it.
 */

import { type Lsn, recordAt, recordsBetween } from "../replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { isLeftOver } from "./entry.ts";
import { sendHeartbeats, tryToServe } from "./lease.ts";
import { persistRecords, putRecord } from "./log.ts";
import { unknownProgress } from "./membership.ts";
import { sendBatch } from "./sending.ts";
import { buggy } from "./settings.ts";
import type { MemberState } from "./state.ts";
import { stepDown } from "./step-down.ts";

/** Elected: it leads, and serves once the old lease is over and all that it inherited is committed. */
export function takeOver<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects, protocol } = context;
  const inherited = inheritedRecords(state);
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
  const unfinished = protocol.store.unfinished?.(state, last) ?? [];
  proposeAgain(context, [...inherited, ...unfinished]);
  lead(context);
  sendHeartbeats(context);
  tryToServe(context);
}

/** Logs what was inherited under the new ballot, and behind it the leader's own first record. */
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

/** Sends every follower all above this leader's commit, in place of whatever it holds there. */
function lead<Record extends Entry>(context: Context<Record>): void {
  const { state, at } = context;
  state.progress = new Map();
  for (const peer of state.peers) {
    state.progress.set(peer, unknownProgress(state, at));
    state.upkeep?.answered.set(peer, at);
    sendBatch(context, peer);
  }
}

/**
 * What the promises report above this member's commit, without a hole; undefined when records are
 * committed that no promise could report, as their logs have been cut below a checkpoint since.
 */
function inheritedRecords<Record extends Entry>(state: MemberState<Record>): Record[] | undefined {
  const { candidacy } = state;
  if (candidacy === undefined) return undefined;
  const inherited: Record[] = [];
  for (let lsn = state.committed + 1; ; lsn += 1) {
    const record = candidacy.reported.get(lsn);
    const previous = inherited.at(-1) ?? recordAt(state.log, state.committed);
    if (record === undefined || isLeftOver(previous, record)) break;
    inherited.push(record);
  }
  const reaches = state.committed + inherited.length;
  const sound = !buggy(state, "elect-without-catching-up");
  // Uncommitted records at the trimmed positions may not be the ones that were committed.
  const isIncomplete =
    reaches < candidacy.committed || (candidacy.trimmed ?? 0) > (candidacy.confirmed ?? 0);
  return sound && isIncomplete ? undefined : inherited;
}
