/** Linux's TCP_INIT_CWND. */
const initialSize = 10;
/** CUBIC's decrease, and its growth per round trip in the Reno-friendly region (RFC 9438). */
const decrease = 0.7;
const growth = (3 * (1 - decrease)) / (1 + decrease);

/** The number of packets that a sender may have in flight. */
export class CongestionWindow {
  /** Until its first loss, a connection is assumed to have the window that its traffic needs. */
  size = Number.POSITIVE_INFINITY;
  /** A fast retransmission starts `recovery`, and a retransmission timeout starts `loss`. */
  state: "open" | "recovery" | "loss" = "open";
  private slowStartThreshold = 0;
  private credit = 0;

  reduce(state: this["state"], outstanding: number): void {
    const size = Number.isFinite(this.size) ? this.size : Math.max(initialSize, outstanding);
    if (this.state === "open") this.slowStartThreshold = Math.max(2, Math.floor(decrease * size));
    this.size = state === "loss" ? 1 : this.slowStartThreshold;
    this.state = state;
    this.credit = 0;
  }

  /** During a recovery, only delivered packets make room for others (RFC 6937). */
  limitTo(packets: number): void {
    this.size = Math.min(this.slowStartThreshold, packets);
  }

  reopen(): void {
    if (this.state === "recovery") this.size = this.slowStartThreshold;
    this.state = "open";
  }

  /** Only a window that the sender has filled grows beyond the threshold. */
  grow(delivered: number, wasFull: boolean): void {
    const slowStart = Math.max(0, Math.min(delivered, this.slowStartThreshold - this.size));
    this.size += slowStart;
    if (wasFull) this.credit += (growth * (delivered - slowStart)) / this.size;
    this.size += Math.floor(this.credit);
    this.credit %= 1;
  }
}
