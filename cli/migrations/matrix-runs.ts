import { summarizeImpact } from "../../properties/fault-matrix/cell-summary.ts";
import type { CellRun } from "../../properties/fault-matrix/matrix-types.ts";

/**
 * Release 0.5.0 stored no facts, and a verdict that left out `survives`. Without this step, its
 * failed cells would pass when their results are merged.
 */
export function upgradeCellRun(run: CellRun): CellRun {
  const { cell, impact, facts, verdict } = run;
  if (facts || !impact || !cell.isRequired) return run;
  const running = impact.clients.filter(({ state }) => state !== "clients-down");
  const connected = running.filter(({ zone }) => !cell.minority.includes(zone));
  const states = (connected.length > 0 ? connected : running).map(({ state }) => state);
  // Staleness fails no cell, so the reason treats it as usual.
  const usual = { ...impact, clients: impact.clients.map(({ share: _, ...each }) => each) };
  const reason = summarizeImpact(run, usual).summary;
  if (impact.lost > 0 || states.includes("unavailable"))
    return { ...run, verdict: "broken", reason };
  const isOpen = verdict === "holds" && (states.length === 0 || states.includes("unknown"));
  return isOpen ? { ...run, verdict: "unknown", reason } : run;
}
