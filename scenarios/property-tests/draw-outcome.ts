/** Describes a draw to `SearchTotals`, and words its verdict for a property test. */

import { getCheckName } from "../../properties/results/check-aliases.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { checkFaultEffects, isFaultGuard } from "../engine/runner/evaluate/fault-effects.ts";
import { type SearchVerdict, type SeedOutcome, seedOutcome } from "../engine/search-verdict.ts";
import type { Sample } from "./sample.ts";

type PassedSample = Exclude<Sample, { kind: "invalid" | "broken" | "over-budget" }>;
export type UnknownSample = Extract<Sample, { check: unknown }>;

export interface Doubt {
  readonly message: string;
  /** The draw that shows it. */
  readonly sample?: Sample;
}

export function toDrawOutcome(sample: PassedSample): SeedOutcome<UnknownSample> {
  const { cases } = sample.result;
  const guards = cases.flatMap(({ properties }) => properties.filter(isFaultGuard));
  const effects = cases.flatMap(({ facts }) => facts?.faultEffects ?? []);
  const faults = effects.map((effect) => {
    // A run has a guard only if it required the effects.
    const reason = guards[0] && checkFaultEffects([effect], effects)?.reason;
    const unusedReason = reason && `${reason}. To give it an effect, ${effect.advice}`;
    return { kind: effect.kind!, unusedReason };
  });
  const unusedPositions = new Map<number | "random", string>();
  const random = guards.find(({ name }) => name === "faults-injected")?.reason;
  if (random) unusedPositions.set("random", random);
  // A fault after a drawn array keeps its position only from the end.
  for (const [index, { unusedReason: reason }] of faults.entries())
    if (reason) unusedPositions.set(index, reason).set(index - faults.length, reason);
  const hasFaults = random || faults.length > 0 || cases.some((each) => each.faults.length > 0);
  return {
    ...seedOutcome(sample.result),
    verdict: sample.kind === "holds" ? "holds" : "unknown",
    draw: {
      system: cases.map(({ name }) => name).join("; "),
      isEmpty: sample.kind === "empty",
      example: sample.kind === "holds" ? undefined : sample,
      faults,
      unusedPositions: hasFaults ? unusedPositions : undefined,
    },
  };
}

/** Returns undefined if the property holds. */
export function findDoubt(verdict: SearchVerdict<UnknownSample>): Doubt | undefined {
  const { example, undecided, emptyReason, idle } = verdict;
  const runs = countOf(verdict.runs, "run");
  if (example) {
    const { result, check } = example;
    const summary = emptyReason ?? `No run failed, but ${undecided} of ${runs} may hide a failure.`;
    const message = `${summary} The result of ${getCheckName(check.row.name)} is unknown on seed ${result.seed} (${result.cases[check.caseIndex]!.name}): ${check.row.reason}.`;
    return { message, sample: example };
  }
  if (emptyReason) return { message: emptyReason };
  return (
    idle[0] && {
      message: `${getCheckName(idle[0].property)} (${idle[0].case}) was expected to fail in one of ${runs}, and did not.`,
    }
  );
}
