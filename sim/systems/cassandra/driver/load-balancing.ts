/** Chooses a request's coordinator, like the Java driver 4's DefaultLoadBalancingPolicy. */

import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, ms } from "../../../kernel/time.ts";
import { getReplicas } from "../placement.ts";
import { isAtRequestLimit } from "./driver-sessions.ts";
import type { DriverEffects, DriverState, Session } from "./driver-state.ts";

/** A replica is unhealthy with this many requests in flight and under two responses in the window. */
const busyThreshold = 10;
const responseWindow = ms(200);

export interface Route {
  /** Undefined if the statement has no routing key. */
  readonly key: string | undefined;
  /** The node on which the previous attempt failed. */
  readonly skipped: Address | undefined;
}

/** Returns the first node of the query plan that can take a request, or undefined if none can. */
export function chooseCoordinator(
  state: DriverState,
  session: Session,
  { key, skipped }: Route,
  at: LocalTime,
  effects: Pick<DriverEffects, "pick">,
): Address | undefined {
  let untried = skipped === undefined ? state.live : state.live.filter((node) => node !== skipped);
  for (;;) {
    const node = chooseNext(state, session, key, untried, at, effects);
    if (node === undefined || !isAtRequestLimit(session.loads.get(node)!)) return node;
    untried = untried.filter((each) => each !== node);
  }
}

function chooseNext(
  state: DriverState,
  { loads }: Session,
  key: string | undefined,
  untried: readonly Address[],
  at: LocalTime,
  effects: Pick<DriverEffects, "pick">,
): Address | undefined {
  // A retry follows the plan of the first attempt, which had all live nodes.
  const { live } = state;
  const replicas =
    key === undefined ? [] : getReplicas(state, key).filter((node) => live.includes(node));
  // A heartbeat also takes a stream ID, so it can make a second silent replica unhealthy.
  const countInFlight = (node: Address): number =>
    loads.get(node)!.inFlight + (state.pools.get(node)!.isProbing ? 1 : 0);
  const healthy = replicas.filter(
    (node) =>
      countInFlight(node) < busyThreshold ||
      loads.get(node)!.previousResponseAt >= at - responseWindow,
  );
  // Unhealthy replicas move to the end of the plan only if they are a minority.
  const candidates = 2 * healthy.length > replicas.length ? healthy : replicas;
  if (replicas.length <= 2 || replicas.some((node) => !untried.includes(node))) {
    const next = [candidates, replicas]
      .map((nodes) => nodes.filter((node) => untried.includes(node)))
      .find(({ length }) => length > 0);
    return next ? next[effects.pick(next.length)] : untried[++state.roundRobin % untried.length];
  }
  // The driver shuffles the replicas and compares only the first two.
  const [first] = candidates.splice(effects.pick(candidates.length), 1) as [Address];
  const second = candidates[effects.pick(candidates.length)]!;
  return countInFlight(first) > countInFlight(second) ? second : first;
}
