/** Decides whether a property test without a counterexample has tested anything. */

import { getCheckName } from "../../../properties/checks/check-aliases.ts";
import { countOf } from "../../../properties/outcome/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { checkFaultEffects, isFaultGuard } from "../../engine/runner/evaluate/fault-effects.ts";
import { SearchTotals, seedOutcome } from "../../engine/search-verdict.ts";
import type { Sample } from "./sample.ts";

type UnknownSample = Extract<Sample, { check: unknown }>;

export interface Doubt {
  readonly message: string;
  /** The draw that shows it. */
  readonly sample?: Sample;
}

/** A property fails if nine in ten draws have nothing to examine. */
export const maxEmptyPerRun = 9;

class EmptyCount {
  examined = 0;
  empty = 0;
  example: UnknownSample | undefined;
}

export class SampleTotals {
  private readonly all = new EmptyCount();
  /** Drawing again would otherwise leave out a system whose runs are always empty. */
  private readonly bySystem = new Map<string, EmptyCount>();
  private readonly search = new SearchTotals();
  private undecided: { count: number; sample: UnknownSample } | undefined;
  /** By position in the timeline, why a fault has had no effect in any run with faults. */
  private unusedFaults: readonly (string | undefined)[] | undefined;

  add(sample: Exclude<Sample, { kind: "invalid" | "broken" }>): void {
    const { result } = sample;
    const system = result.cases.map(({ name }) => name).join("; ");
    if (!this.bySystem.has(system)) this.bySystem.set(system, new EmptyCount());
    for (const count of [this.all, this.bySystem.get(system)!]) {
      count[sample.kind === "empty" ? "empty" : "examined"] += 1;
      if (sample.kind === "empty") count.example ??= sample;
    }
    if (sample.kind === "empty") return;
    if (sample.kind === "undecided") (this.undecided ??= { count: 0, sample }).count += 1;
    this.search.add(seedOutcome(result));
    const reasons = explainUnusedFaults(result);
    if (reasons.length > 0)
      this.unusedFaults = (this.unusedFaults ?? reasons).map((first, at) => reasons[at] && first);
  }

  /** True once so many draws were empty that the rest would only cost time. */
  get isMostlyEmpty(): boolean {
    return this.all.empty >= maxEmptyPerRun * (this.all.examined + 5);
  }

  /** Returns undefined if the property holds. */
  findDoubt(): Doubt | undefined {
    const runs = countOf(this.all.examined, "run");
    if (this.undecided) {
      const { count, sample } = this.undecided;
      return {
        sample,
        message: `No run failed, but ${count} of ${runs} may hide a failure. ${describeUnknown(sample)}`,
      };
    }
    for (const count of [this.all, ...this.bySystem.values()]) {
      const { empty, examined, example: sample } = count;
      if (
        sample === undefined ||
        empty < maxEmptyPerRun * Math.max(examined, count === this.all ? 0 : 1)
      )
        continue;
      const draws = `${countOf(empty + examined, "draw")}${count === this.all ? "" : " of one system"}`;
      return {
        sample,
        message: `${empty} of ${draws} had nothing to examine. ${describeUnknown(sample)}`,
      };
    }
    const unused = this.unusedFaults?.find(Boolean);
    if (unused) return { message: `None of ${runs} tested the faults: ${unused}.` };
    const [idle] = this.search.decide().idle;
    return (
      idle && {
        message: `${getCheckName(idle.property)} (${idle.case}) was expected to fail in one of ${runs}, and did not.`,
      }
    );
  }
}

const describeUnknown = ({ result, check: { row, caseIndex } }: UnknownSample): string =>
  `The result of ${getCheckName(row.name)} is unknown on seed ${result.seed} (${result.cases[caseIndex]!.name}): ${row.reason}.`;

/** Has an element for each fault, which is undefined unless the run required an effect and saw none. */
function explainUnusedFaults({ cases }: RunResult): readonly (string | undefined)[] {
  const guards = cases.flatMap(({ properties }) => properties.filter(isFaultGuard));
  const effects = cases.flatMap(({ facts }) => facts?.faultEffects ?? []);
  const written = effects.map((each) => guards[0] && checkFaultEffects([each], effects)?.reason);
  const random = guards.find(({ name }) => name === "faults-injected")?.reason;
  const hasFaults = effects.length > 0 || cases.some(({ faults }) => faults.length > 0);
  return hasFaults || random ? [random, ...written] : [];
}
