/** Returns the run behind a column. Comparisons up to version 0.5.0 kept only its metrics and checks. */

import { minOutage } from "../../sim/client/outage-attempts.ts";
import { summarizeWrites, survivalCheck } from "../facts/losses.ts";
import { estimateStaleness } from "../facts/staleness.ts";
import { getBounds } from "../metrics/bounds.ts";
import type { ComparedCheck, ComparedSystem } from "../results/comparison-result.ts";
import type { MeasuredCase, PropertyResult } from "../results/run-result.ts";
import type { SideFacts } from "../results/table-facts.ts";

export const getColumnResult = (system: ComparedSystem): MeasuredCase =>
  system.result ?? restoreResult(system);

type SavedCheck = Omit<ComparedCheck, "statement">;

const noDescription = { statement: "", source: "" };

const staleIndexReads: SavedCheck = {
  name: "no-stale-rows-in-queries",
  verdict: "broken",
  reason: "an index query missed its client's own write",
};

function restoreResult(system: ComparedSystem): MeasuredCase {
  const { figures: measures, atLeast = [], evidence } = system;
  const metrics = measures;
  const linearizability = restoreCheck({ name: "linearizable", ...system.linearizable });
  const properties = [linearizability, ...system.checks.map(restoreCheck)];
  if (metrics.indexOwnWriteMissRate?.value) properties.push(restoreCheck(staleIndexReads));
  const [outage, minorityOutage] = ["longestOutage", "minorityOutage"].map((name) => {
    const until = metrics[name] ? 1_000 * getBounds(metrics[name]).lower : 0;
    const isLowerBound = atLeast.includes(name);
    return until >= minOutage && { from: 0, until, ...(isLowerBound && { isLowerBound }) };
  });
  const lost = Array(metrics.lost?.value ?? 0).fill({ loss: "missing" });
  const freshness = linearizability.notGuaranteed;
  const durability = properties.find(({ name }) => name === survivalCheck)?.notGuaranteed;
  const counts = evidence && { evidence };
  const staleness = estimateStaleness(metrics);
  return {
    verdict: system.broken.length > 0 ? "broken" : "holds",
    properties,
    measures,
    facts: {
      linearizability,
      writes: summarizeWrites({ measures, properties, lost, ...counts }),
      ...(outage && { outage }),
      ...(minorityOutage && { minorityOutage }),
      ...(!outage && atLeast.includes("longestOutage") && { endsInOutage: true }),
      ...(staleness && { staleness }),
      sides: (system.sides ?? []).flatMap((side) =>
        "places" in side ? restoreSide(side as SideFacts) : [],
      ),
      notGuaranteed: { ...(freshness && { freshness }), ...(durability && { durability }) },
    },
  };
}

/** Keeps the label that version 0.5.0 gave, because it saved no read outages. */
const restoreSide = (side: SideFacts): SideFacts =>
  side.finalShare === undefined ? side : { ...side, isAvailable: side.finalShare >= 0.95 };

function restoreCheck(check: SavedCheck): PropertyResult {
  const { verdict, result } = check;
  const notGuaranteed =
    check.notGuaranteed ?? (result ? undefined : "the comparison did not record a guarantee");
  return {
    ...noDescription,
    ...check,
    ...(notGuaranteed && { notGuaranteed }),
    kind: "history",
    expected: verdict === "broken" && notGuaranteed ? "broken" : "holds",
    because: undefined,
    checked: verdict === "unknown" ? 0 : 1,
    at: undefined,
    operations: [],
    order: [],
  };
}
