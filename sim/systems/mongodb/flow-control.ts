/**
 * Flow control: a primary that is far ahead of the majority commit point accepts fewer writes per
 * second, so that the secondaries can catch up. Each write needs a ticket. A write that gets no
 * ticket waits for the next second, as long as its client is still waiting.
 */

import { type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import type { MongoEffects } from "./messages.ts";
import { getOpTimeLsn } from "./optime.ts";
import { rejectExpired } from "./responses.ts";
import type { FlowControl, MemberState, WaitingRequest } from "./state.ts";

const period = seconds(1);

/** flowControlThresholdLagPercentage: writes are limited above this fraction of the target lag. */
const lagThresholdFraction = 0.5;
/** flowControlDecayConstant and flowControlFudgeFactor, which reduce the limit under lag. */
const [decay, safetyFactor] = [0.5, 0.95];
/** flowControlTicketAdderConstant and flowControlTicketMultiplierConstant, which raise it again. */
const [ticketIncrement, ticketGrowthFactor] = [1_000, 1.05];
const minTickets = 100;
const maxTickets = 1_000_000_000;

/** A lag of fewer entries than this is ignored (flowControlSamplePeriod). */
const minLagEntries = 1_000;

export const createFlowControl = (at: LocalTime, uptime = 0): FlowControl => ({
  permitted: maxTickets,
  ticketsLeft: maxTickets,
  since: (at - (uptime % period)) as LocalTime,
  sustained: 0,
  waiting: [],
});

/**
 * Takes a ticket and returns true if the write can proceed. Otherwise queues it for
 * `releaseThrottledWrites`.
 */
export function admitWrite(
  state: MemberState,
  write: WaitingRequest,
  effects: MongoEffects,
): boolean {
  const { flow } = state.primaryState!;
  if (!state.setup.config.flowControl) return true;
  if (flow.waiting.length === 0) {
    refill(state, flow);
    if (takeTicket(flow)) return true;
    scheduleNextPeriod(state, flow, effects);
  }
  flow.waiting.push(write);
  effects.mark("write-slowed");
  return false;
}

/** At the start of each second, returns the oldest queued writes, one per ticket. */
export function releaseThrottledWrites(
  state: MemberState,
  effects: MongoEffects,
): readonly WaitingRequest[] {
  const flow = state.primaryState?.flow;
  if (flow === undefined) return [];
  refill(state, flow);
  if (!state.primaryState!.isWritable) {
    if (flow.waiting.length > 0) scheduleNextPeriod(state, flow, effects);
    return [];
  }
  const unexpired = rejectExpired(state, flow.waiting, effects);
  const ready = unexpired.slice(0, flow.ticketsLeft);
  flow.ticketsLeft -= ready.length;
  flow.waiting = unexpired.slice(ready.length);
  if (flow.waiting.length > 0) scheduleNextPeriod(state, flow, effects);
  return ready;
}

function takeTicket(flow: FlowControl): boolean {
  if (flow.ticketsLeft === 0) return false;
  flow.ticketsLeft -= 1;
  return true;
}

function scheduleNextPeriod(
  { at }: MemberState,
  { since }: FlowControl,
  effects: MongoEffects,
): void {
  const remaining = Math.max(1, since + period - at) as Duration;
  effects.setTimer("flow", remaining, remaining);
}

function refill(state: MemberState, flow: FlowControl): void {
  const { since: periodStart, sustained: previousCommittedLsn, permitted: limit } = flow;
  const elapsed = state.at - periodStart;
  if (elapsed < period) return;
  const committedLsn = getOpTimeLsn(state.committed);
  const commitRate = ((committedLsn - previousCommittedLsn) * period) / elapsed;
  const ticketUseRate = ((limit - flow.ticketsLeft) * period) / elapsed;
  flow.permitted = Math.max(
    minTickets,
    computeTicketLimit(state, limit, commitRate, ticketUseRate),
  );
  flow.ticketsLeft = flow.permitted;
  flow.since = state.at;
  flow.sustained = committedLsn;
}

/**
 * Returns the next second's ticket limit. While the lag is small, the limit grows. Otherwise it is
 * set below the majority's commit rate, or to half the rate of ticket use if nothing was committed.
 */
function computeTicketLimit(
  state: MemberState,
  previousLimit: number,
  commitRate: number,
  ticketUseRate: number,
): number {
  const { log, committed, setup } = state;
  const timeAt = (lsn: number): number => recordAt(log, lsn)?.at ?? state.at;
  const lagThreshold = lagThresholdFraction * setup.config.flowControlTargetLag;
  const lag = timeAt(log.last) - timeAt(getOpTimeLsn(committed));
  if (lag < lagThreshold || log.last - getOpTimeLsn(committed) < minLagEntries) {
    return Math.min(maxTickets, Math.floor((previousLimit + ticketIncrement) * ticketGrowthFactor));
  }
  if (commitRate === 0) return Math.floor(ticketUseRate / 2);
  return Math.floor(commitRate * computeDecayFactor(lag / lagThreshold - 1) * safetyFactor);
}

/**
 * Returns the factor that reduces the write rate. It halves for each multiple of the lag threshold
 * by which the lag exceeds that threshold, with linear interpolation in between.
 */
function computeDecayFactor(excess: number): number {
  let factor = 1;
  for (let multiple = 1; multiple <= excess && factor > 0; multiple += 1) factor *= decay;
  return factor * (1 - (excess % 1) * (1 - decay));
}
