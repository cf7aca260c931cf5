import { getFaultEnd } from "../../../sim/faults/schedule.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { boundClockSkew } from "./reordered-writes.ts";

/**
 * Drops the faults that cannot affect a lease at `time`. A clock fault affects only the leases
 * that began before its end, and extends them by at most the clock error.
 */
export function keepRecentClockFaults<Run extends Pick<RunConditions, "faults">>(
  run: Run,
  lease: number,
  time = 0,
): Run {
  const since = time - lease - boundClockSkew(run.faults);
  return { ...run, faults: run.faults.filter((fault) => getFaultEnd(fault) >= since) };
}
