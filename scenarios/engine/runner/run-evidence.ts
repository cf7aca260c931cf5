import { filterEffectiveFaults } from "../../../properties/generators/fault-atlas.ts";
import type { SkippedCheck } from "../../../properties/guarantee.ts";
import { findFinalReads } from "../../../properties/histories/acknowledged-writes-survive.ts";
import type { RunEvidence } from "../../../properties/result.ts";
import type { History } from "../../../sim/client/history.ts";
import type { Assembled } from "./assemble.ts";

/**
 * Counts what a run exercised: faults injected, requests served, and writes acknowledged and read
 * back.
 *
 * @param now the time at which the run ended, which is during the workload if it was stopped
 */
export function collectEvidence(
  { schedule, phases, deployment }: Assembled,
  history: History,
  now: number,
  skipped: readonly SkippedCheck[],
): RunEvidence {
  const readBack = findFinalReads(history);
  let [requestsServed, writesAttempted, writesAcknowledged, writesReadBack] = [0, 0, 0, 0];
  for (const operation of history.operations) {
    if (operation.phase !== "load") continue;
    const isServed = operation.outcome === "ok";
    if (isServed) requestsServed += 1;
    for (const { kind, key } of operation.parts ?? [operation]) {
      if (kind !== "put" && kind !== "update" && kind !== "delete") continue;
      writesAttempted += 1;
      if (!isServed) continue;
      writesAcknowledged += 1;
      const acknowledgedAt = operation.completed ?? operation.invoked;
      if (acknowledgedAt < (readBack.get(key)?.invoked ?? 0)) writesReadBack += 1;
    }
  }
  const started = schedule.filter(({ from }) => from < Math.min(now, phases.loadEnds));
  const faults = filterEffectiveFaults(started, deployment.machines).length;
  return { faults, requestsServed, writesAttempted, writesAcknowledged, writesReadBack, skipped };
}
