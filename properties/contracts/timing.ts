import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";

/** A system's timeouts and clock tolerances. Random faults are scaled to them. */
export interface Timing {
  /** Roughly how long a node must be unreachable before the others replace it or route around it. */
  readonly failover: Duration;
  /** How long the system may take, after all faults have healed, to serve requests and converge. */
  readonly recovery: Duration;
  /** How long before and after a disk is wiped the other replicas must stay reachable. */
  readonly rebuild: Duration;
  /** The largest clock step that the system tolerates. */
  readonly clockStep: Duration;
  /** The largest clock drift that the system tolerates, in parts per million. */
  readonly clockDrift: number;
}

/**
 * The defaults assume a 2 s lease with a 50 ms margin: two clocks that drift by 1% in opposite
 * directions diverge by 40 ms in one lease. Rebuilding a log replica takes a few seconds (USENIX
 * ATC '22, §3).
 */
export const defaultTiming: Timing = {
  failover: seconds(2),
  recovery: seconds(5),
  rebuild: seconds(5),
  clockStep: ms(20),
  clockDrift: 10_000,
};
