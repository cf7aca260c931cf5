/**
 * A new primary first catches up: it fetches what others have and it has not, so that their writes need not be
 * rolled back. Then it writes a no-op of its own term, and takes writes.
 */

import type { Address } from "../../kernel/role.ts";
import type { Duration } from "../../kernel/time.ts";
import { majority } from "../../parts/quorum.ts";
import { unlimited } from "./flow-control.ts";
import { readFrom, stopReading } from "./following.ts";
import { sendHeartbeats } from "./heartbeats.ts";
import type { MongoEffects } from "./messages.ts";
import { applyUpTo } from "./oplog.ts";
import { askForMap, shardOf } from "./sharding/ownership.ts";
import {
  buggy,
  isCatchingUp,
  isUp,
  type Leading,
  type MemberState,
  otherMembers,
} from "./state.ts";
import { stepDown, tellDrivers } from "./terms.ts";
import { writeEntry } from "./writing.ts";

export function becomePrimary(state: MemberState, effects: MongoEffects): void {
  stopReading(state, effects);
  const others = otherMembers(state).map(({ address }) => address);
  state.role = "primary";
  state.primary = state.self;
  state.leading = {
    isWritable: false,
    electedAt: state.at,
    handingOverSince: undefined,
    unheard: new Set(others),
    heard: new Map(others.map((member) => [member, state.at])),
    positions: new Map(),
    waiting: [],
    counting: [],
    flow: unlimited(state.at),
    open: new Map(),
    blocked: [],
    ...leadingInCluster(state),
  };
  effects.mark("election-won");
  effects.cancelTimer("election");
  const { electionTimeout } = state.setup.config;
  effects.setTimer("majority-lost", electionTimeout, electionTimeout);
  sendHeartbeats(state, effects);
  catchUp(state, effects);
}

function leadingInCluster(state: MemberState): Pick<Leading, "confirmations" | "sizes" | "shard"> {
  if (state.setup.cluster === undefined) return {};
  if (shardOf(state) === undefined) return { confirmations: [], sizes: new Map() };
  const idle = { donation: undefined, reception: undefined, leftovers: [] };
  return { confirmations: [], shard: { isSure: false, wanted: 0, ...idle } };
}

/** Asked whenever the new primary has heard something: of members, or of what they have. */
export function catchUp(state: MemberState, effects: MongoEffects): void {
  const { leading, peers, last, setup, source } = state;
  if (leading === undefined || !isCatchingUp(state)) return;
  if (state.at - leading.electedAt >= setup.config.catchUpTimeout)
    return beginToWrite(state, effects);
  const reachable = otherMembers(state).filter(
    ({ address, isArbiter }) => !isArbiter && isUp(state, address),
  );
  if (reachable.some(({ address }) => leading.unheard.has(address))) return;
  let ahead: Address | undefined;
  let furthest = last;
  for (const { address } of reachable) {
    const has = peers.get(address)!.last;
    if (has > furthest) [ahead, furthest] = [address, has];
  }
  if (ahead === undefined) return beginToWrite(state, effects);
  // Its question may have got lost, or the answer.
  const isAnswered = state.at - state.heardSourceAt < setup.config.heartbeatEvery;
  if (source === ahead && isAnswered) return;
  effects.mark("catching-up");
  readFrom(state, ahead, effects);
}

export function beginToWrite(state: MemberState, effects: MongoEffects): void {
  const { leading } = state;
  if (leading === undefined || !isCatchingUp(state)) return;
  stopReading(state, effects);
  applyUpTo(state, state.last);
  leading.isWritable = true;
  effects.mark("primary-serves");
  writeEntry(state, [], true, effects);
  tellDrivers(state, effects);
  askForMap(state, effects);
}

/** Steps down if for an election time-out it has not reached a majority, itself included. */
export function onMajorityTimer(state: MemberState, effects: MongoEffects): void {
  const { leading, setup } = state;
  if (leading === undefined) return;
  const { electionTimeout } = setup.config;
  const latest = [state.at, ...leading.heard.values()].sort((one, other) => other - one);
  const silence = state.at - latest[majority(setup.members.length) - 1]!;
  if (silence >= electionTimeout && !buggy(state, "never-steps-down")) {
    return stepDown(state, effects);
  }
  const wait = (
    silence < electionTimeout ? electionTimeout - silence : electionTimeout
  ) as Duration;
  effects.setTimer("majority-lost", wait, wait);
}
