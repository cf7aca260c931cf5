import { filterEffectiveFaults } from "../../../properties/generators/fault-atlas.ts";
import type { SkippedCheck } from "../../../properties/guarantee.ts";
import { assessDurability } from "../../../properties/histories/durability.ts";
import type { RunEvidence } from "../../../properties/result.ts";
import { type History, isWrite } from "../../../sim/client/history.ts";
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
  const { acknowledged: writesAcknowledged, readBack: writesReadBack } = assessDurability(history);
  let [requestsServed, writesAttempted] = [0, 0];
  for (const operation of history.operations) {
    if (operation.phase !== "load") continue;
    if (operation.outcome === "ok") requestsServed += 1;
    for (const part of operation.parts ?? [operation]) if (isWrite(part)) writesAttempted += 1;
  }
  const started = schedule.filter(({ from }) => from < Math.min(now, phases.loadEnds));
  const faults = filterEffectiveFaults(started, deployment.machines).length;
  return { faults, requestsServed, writesAttempted, writesAcknowledged, writesReadBack, skipped };
}
