/** Restores the run behind a column. Comparisons up to version 0.5.0 kept only its metrics and checks. */

import { summarizeWrites, survivalCheck } from "../../../properties/facts/losses.ts";
import { getBounds } from "../../../properties/metrics/bounds.ts";
import type {
  ComparedCheck,
  ComparedSystem,
} from "../../../properties/results/comparison-result.ts";
import type { MeasuredCase, PropertyResult } from "../../../properties/results/run-result.ts";
import type { SideFacts } from "../../../properties/results/table-facts.ts";
import { minOutage } from "../../../sim/client/outage-attempts.ts";
import { addStoredDescription } from "./stored-checks.ts";
import { estimateStaleness } from "./stored-facts.ts";

/** The lower of the shares of reads and of writes that were served at the end of the network partition. */
type StoredSide = SideFacts & { readonly finalShare?: number };

export interface StoredColumn extends ComparedSystem {
  readonly sides?: readonly StoredSide[];
}

type SavedCheck = Omit<ComparedCheck, "statement">;

const noDescription = { statement: "", source: "" };

const staleIndexReads: SavedCheck = {
  name: "no-stale-rows-in-queries",
  verdict: "broken",
  reason: "an index query missed its client's own write",
};

export function restoreResult(system: StoredColumn): MeasuredCase {
  const { figures: measures, atLeast = [], evidence } = system;
  const linearizability = restoreCheck({ name: "linearizable", ...system.linearizable });
  const properties = [linearizability, ...system.checks.map(restoreCheck)];
  if (measures.indexOwnWriteMissRate?.value) properties.push(restoreCheck(staleIndexReads));
  const [outage, minorityOutage] = ["longestOutage", "minorityOutage"].map((name) => {
    const until = measures[name] ? 1_000 * getBounds(measures[name]).lower : 0;
    const isLowerBound = atLeast.includes(name);
    return until >= minOutage && { from: 0, until, ...(isLowerBound && { isLowerBound }) };
  });
  const lost = Array(measures.lost?.value ?? 0).fill({ loss: "missing" });
  const freshness = linearizability.notGuaranteed;
  const durability = properties.find(({ name }) => name === survivalCheck)?.notGuaranteed;
  const counts = evidence && { evidence };
  const staleness = estimateStaleness(measures);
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
      sides: (system.sides ?? []).flatMap((side) => (side.places ? restoreSide(side) : [])),
      notGuaranteed: { ...(freshness && { freshness }), ...(durability && { durability }) },
    },
  };
}

/** Keeps the label that version 0.5.0 gave, because it saved no read outages. */
const restoreSide = ({ finalShare, ...side }: StoredSide): SideFacts =>
  finalShare === undefined ? side : { ...side, isAvailable: finalShare >= 0.95 };

function restoreCheck(check: SavedCheck): PropertyResult {
  const { verdict, result } = check;
  const notGuaranteed =
    check.notGuaranteed ?? (result ? undefined : "the comparison did not record a guarantee");
  return addStoredDescription({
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
  });
}
