/**
 * Elections against a live primary. In a priority takeover, a member with a higher priority runs
 * once it has nearly caught up. In a catch-up takeover, a member runs because it is ahead of a new
 * primary that is failing to catch up.
 */

import { type Duration, seconds } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import { startDryRunElection } from "./elections.ts";
import type { MongoEffects } from "./messages.ts";
import type { MemberState } from "./state.ts";

export function planTakeover(state: MemberState, effects: MongoEffects): void {
  const reason = getTakeoverReason(state);
  if (reason === state.takeover) return;
  state.takeover = reason;
  const { setup, spec } = state;
  if (reason === undefined) return effects.cancelTimer("takeover");
  if (reason === "catch-up") {
    const { catchUpTakeoverDelay } = setup.config;
    return effects.setTimer("takeover", catchUpTakeoverDelay, catchUpTakeoverDelay);
  }
  // Higher priorities go first. Each lower rank waits one more election timeout.
  const rank = setup.members.filter(({ priority }) => priority > spec.priority).length;
  const wait = (rank + 1) * setup.config.electionTimeout;
  // The jitter is up to 15% of one election timeout, regardless of the rank.
  effects.setTimer(
    "takeover",
    wait as Duration,
    Math.round(wait + 0.15 * setup.config.electionTimeout) as Duration,
  );
}

export function onTakeoverTimer(state: MemberState, effects: MongoEffects): void {
  const { takeover } = state;
  state.takeover = undefined;
  if (takeover === undefined || getTakeoverReason(state) !== takeover) return;
  if (takeover === "priority" && !isFreshEnough(state)) return;
  effects.mark(`${takeover}-takeover`);
  startDryRunElection(state, effects);
}

function getTakeoverReason({
  role,
  primary,
  peers,
  spec,
  setup,
  last,
}: MemberState): MemberState["takeover"] {
  if (role !== "secondary" || primary === undefined || spec.priority === 0) return undefined;
  const peer = peers.get(primary);
  if (peer?.isCatchingUp === true && peer.last < last) return "catch-up";
  const leader = setup.members.find(({ address }) => address === primary)!;
  return spec.priority > leader.priority ? "priority" : undefined;
}

/**
 * How far a member may lag and still start a priority takeover
 * (priorityTakeoverFreshnessWindowSeconds).
 */
const freshness = seconds(2);

/** Compares the write time of this member's newest oplog entry with that of each peer. */
function isFreshEnough({ log, peers }: MemberState): boolean {
  const ownLastWrite = recordAt(log, log.last)?.at ?? 0;
  return [...peers.values()].every(({ lastAt }) => lastAt - ownLastWrite <= freshness);
}
