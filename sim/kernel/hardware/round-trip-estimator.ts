import { ms, seconds } from "../time.ts";

/** Linux's TCP_RTO_MIN and TCP_RTO_MAX. */
export const minRetransmissionTimeout = ms(200);
const maxRetransmissionTimeout = seconds(120);
/** More doublings would exceed the maximum retransmission timeout anyway. */
const maxBackoffDoublings = 10;

export const backOff = (timeout: number, doublings: number): number =>
  Math.min(timeout * (1 << Math.min(doublings, maxBackoffDoublings)), maxRetransmissionTimeout);

/** Linux's `tcp_rtt_estimator`. One long sample raises the timeout for many round trips. */
export class RoundTripEstimator {
  smoothed: number;
  /** Four times the mean deviation (`mdev`). */
  private deviation = 0;
  private maxDeviationInRound: number = minRetransmissionTimeout;
  private margin: number = minRetransmissionTimeout;

  constructor(roundTrip: number) {
    this.smoothed = roundTrip;
  }

  get timeout(): number {
    return this.smoothed + this.margin;
  }

  addSample(roundTrip: number): void {
    const error = roundTrip - this.smoothed;
    const change = Math.abs(error) - this.deviation / 4;
    this.smoothed += error / 8;
    this.deviation += error < 0 && change > 0 ? change / 8 : change;
    this.maxDeviationInRound = Math.max(this.maxDeviationInRound, this.deviation);
    this.margin = Math.max(this.margin, this.maxDeviationInRound);
  }

  endRound(): void {
    this.margin -= (this.margin - this.maxDeviationInRound) / 4;
    this.maxDeviationInRound = minRetransmissionTimeout;
  }
}
