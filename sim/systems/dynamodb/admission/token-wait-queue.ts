/**
 * Requests that wait at a router while it fetches more tokens.
 *
 * A router admits requests while its total `tokens.spent` is below the granted limit `tokens.upTo`.
 * Beyond it, a request can wait for the next grant from the admission server.
 */

import type { Effects } from "../../../kernel/role.ts";
import { between, type LocalTime } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Throttle } from "../errors.ts";
import { type Demand, estimateUnits, getDemandDirection } from "./demand.ts";
import type { LocalTokens, RouterTable, WaitingRequest } from "./local-tokens.ts";
import type { AdmissionConfig } from "./settings.ts";
import { throttle } from "./throttles.ts";

export interface AdmissionDecision {
  readonly request: RequestId;
  /** Undefined if the request is admitted. */
  readonly throttle: Throttle | undefined;
}

/**
 * Returns true if tokens may arrive soon, because a token request is in flight or can be sent now.
 */
export function canWaitForTokens(
  { lastRequestAt, unanswered: inFlightSince }: RouterTable,
  tokens: LocalTokens,
  at: LocalTime,
  {
    tokenRequestTimeout: responseTimeout,
    minTokenRequestInterval: minRequestInterval,
  }: AdmissionConfig,
): boolean {
  if (inFlightSince !== undefined) return between(inFlightSince, at) < responseTimeout;
  if (lastRequestAt === undefined || mayHaveBurstCapacity(tokens)) return true;
  return between(lastRequestAt, at) >= minRequestInterval;
}

/** True unless the server has reported that the table's burst capacity is used up. */
const mayHaveBurstCapacity = ({ saved }: LocalTokens): boolean => saved !== false;

/**
 * Admits or throttles the waiting requests in arrival order. If the server is responding, a request
 * that arrived too late to count in its last grant keeps waiting for the table's burst capacity.
 */
export function decideWaitingRequests(
  table: RouterTable,
  isServerResponding: boolean,
  effects: Pick<Effects<never, never>, "mark">,
): readonly AdmissionDecision[] {
  const decisions: AdmissionDecision[] = [];
  const stillWaiting: WaitingRequest[] = [];
  for (const waiting of table.waiting ?? []) {
    const { request, demand, isReported } = waiting;
    const tokens = table[getDemandDirection(demand)];
    const isAdmitted = tokens.spent < tokens.upTo;
    const mayGetNextGrant = isServerResponding && !isReported && mayHaveBurstCapacity(tokens);
    if (!isAdmitted && mayGetNextGrant) stillWaiting.push(waiting);
    else
      decisions.push({ request, throttle: chargeOrThrottle(tokens, demand, isAdmitted, effects) });
  }
  table.waiting = stillWaiting;
  return decisions;
}

/** Charges an admitted request, or returns the throttling error for one that is not admitted. */
export function chargeOrThrottle(
  tokens: LocalTokens,
  demand: Demand,
  isAdmitted: boolean,
  effects: Pick<Effects<never, never>, "mark">,
): Throttle | undefined {
  const units = estimateUnits(demand);
  if (isAdmitted) {
    tokens.spent += units;
    return undefined;
  }
  tokens.refused += units;
  effects.mark("table-throttled");
  return throttle(tokens.limit, { direction: getDemandDirection(demand), resource: demand.table });
}
