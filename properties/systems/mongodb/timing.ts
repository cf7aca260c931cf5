/** How long MongoDB may take to fail over and to recover. */

import { type Duration, ms } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { RunConditions, SettingValues } from "../../contracts/guarantee.ts";
import type { Timing } from "../../contracts/timing.ts";

export function mongodbTiming(settings: SettingValues): Timing {
  const read = (name: string): Duration => parseDuration(settings[name]!)!;
  const [electionTimeout, buffer] = [read("electionTimeout"), read("oplogTimeoutBuffer")];
  // After a silent failure, the new primary can wait for a heartbeat to time out, and the other
  // secondaries wait for their fetch and its retry. A heartbeat then reports their position.
  const catchUp = electionTimeout + read("heartbeatTimeout");
  const sourceChange = Math.round(electionTimeout / 2) + 2 * buffer + read("oplogRetryTimeout");
  const failover = (Math.max(catchUp, sourceChange) +
    read("memberHeartbeatInterval") +
    read("stepUpTime")) as Duration;
  // A request to a silent member hangs until the driver's monitor times out.
  const monitorTimeout = read("heartbeatFrequency") + read("connectTimeout");
  return {
    failover,
    // The extra 1.5 s allows for driver discovery and the split votes that short election timeouts
    // cause.
    recovery: (Math.max(3 * failover, monitorTimeout) +
      read("maxApplyDelay") +
      read("journalCommitInterval") +
      ms(1_500)) as Duration,
    rebuild: (3 * failover) as Duration,
    // Allow large clock faults, because no guarantee depends on clocks.
    clockStep: failover,
    clockDrift: 100_000,
  };
}

/** A graceful shutdown can outlast its fault, and recovery begins only afterward. */
export function getDueTime(run: RunConditions, from: number): number {
  const { faults, settings } = run;
  const shutdown = parseDuration(settings.shutdownTimeout!)!;
  const shutdowns = faults.flatMap((fault) =>
    fault.kind === "restart" ? fault.from + shutdown : [],
  );
  return Math.max(from, ...shutdowns) + mongodbTiming(settings).recovery;
}

export const getConvergenceDueTime = (run: RunConditions): number => getDueTime(run, run.loadEnds);
