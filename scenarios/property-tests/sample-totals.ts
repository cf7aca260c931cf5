/** Decides whether a property test without a counterexample has tested anything. */

import { getCheckName } from "../../properties/results/check-aliases.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { checkFaultEffects, isFaultGuard } from "../engine/runner/evaluate/fault-effects.ts";
import { SearchTotals, seedOutcome } from "../engine/search-verdict.ts";
import type { Sample } from "./sample.ts";

type UnknownSample = Extract<Sample, { check: unknown }>;

export interface Doubt {
  readonly message: string;
  /** The draw that shows it. */
  readonly sample?: Sample;
}

/** A property fails if nine in ten draws have nothing to examine. */
export const maxEmptyPerRun = 9;

/** Counts the draws that tested something, such as a system, and those that should have. */
class DrawCount<Example> {
  tested = 0;
  untested = 0;
  example: Example | undefined;

  /** @param example present if the draw tested nothing */
  add(example: Example | undefined): void {
    this[example === undefined ? "tested" : "untested"] += 1;
    this.example ??= example;
  }

  get isMostlyUntested(): boolean {
    return this.untested > 0 && this.untested >= maxEmptyPerRun * this.tested;
  }

  /** True while chance can explain that no draw has tested it. */
  get needsMoreDraws(): boolean {
    return this.tested === 0 && this.untested < maxEmptyPerRun;
  }
}

export class SampleTotals {
  private readonly all = new DrawCount<UnknownSample>();
  /** Drawing again would otherwise leave out a system whose runs are always empty. */
  private readonly bySystem = new Map<string, DrawCount<UnknownSample>>();
  /** The example is the reason why a fault had no effect. */
  private readonly byFaultKind = new Map<string, DrawCount<string>>();
  /** The positions at which every timeline has had a fault without effect. */
  private unusedPositions: ReadonlyMap<number | "random", string> | undefined;
  private readonly search = new SearchTotals();
  private undecided: { count: number; sample: UnknownSample } | undefined;

  add(sample: Exclude<Sample, { kind: "invalid" | "broken" }>): void {
    const { result } = sample;
    const empty = sample.kind === "empty" ? sample : undefined;
    this.all.add(empty);
    getCount(this.bySystem, result.cases.map(({ name }) => name).join("; ")).add(empty);
    if (empty) return;
    if (sample.kind === "undecided") (this.undecided ??= { count: 0, sample }).count += 1;
    this.search.add(seedOutcome(result));
    this.addFaults(result);
  }

  /** True once further draws could not change the result, unless one is a counterexample. */
  hasEnoughDraws(runs: number): boolean {
    const { tested, untested } = this.all;
    if (untested >= maxEmptyPerRun * Math.min(runs, tested + 5)) return true;
    const counts = [...this.bySystem.values(), ...this.byFaultKind.values()];
    return tested >= runs && !counts.some(({ needsMoreDraws }) => needsMoreDraws);
  }

  /** Returns undefined if the property holds. */
  findDoubt(): Doubt | undefined {
    const runs = countOf(this.all.tested, "run");
    if (this.undecided) {
      const { count, sample } = this.undecided;
      return {
        sample,
        message: `No run failed, but ${count} of ${runs} may hide a failure. ${describeUnknown(sample)}`,
      };
    }
    const empty = [this.all, ...this.bySystem.values()].find((each) => each.isMostlyUntested);
    if (empty) {
      const { untested, tested, example } = empty;
      const draws = `${countOf(untested + tested, "draw")}${empty === this.all ? "" : " of one system"}`;
      return {
        sample: example!,
        message: `${untested} of ${draws} had nothing to examine. ${describeUnknown(example!)}`,
      };
    }
    const [unused] = this.unusedPositions?.values() ?? [];
    if (unused) return { message: `None of ${runs} tested the faults: ${unused}.` };
    for (const [kind, { tested, example }] of this.byFaultKind)
      if (tested === 0) return { message: `None of ${runs} tested the fault ${kind}: ${example}.` };
    const [idle] = this.search.decide().idle;
    return (
      idle && {
        message: `${getCheckName(idle.property)} (${idle.case}) was expected to fail in one of ${runs}, and did not.`,
      }
    );
  }

  private addFaults({ cases }: RunResult): void {
    const guards = cases.flatMap(({ properties }) => properties.filter(isFaultGuard));
    const effects = cases.flatMap(({ facts }) => facts?.faultEffects ?? []);
    const unused = new Map<number | "random", string>();
    const random = guards.find(({ name }) => name === "faults-injected")?.reason;
    if (random) unused.set("random", random);
    for (const [index, effect] of effects.entries()) {
      // A run has a guard only if it required the effects.
      const reason = guards[0] && checkFaultEffects([effect], effects)?.reason;
      getCount(this.byFaultKind, effect.kind!).add(reason);
      // A fault after a drawn array keeps its position only from the end.
      if (reason) unused.set(index, reason).set(index - effects.length, reason);
    }
    if (random || effects.length > 0 || cases.some(({ faults }) => faults.length > 0))
      this.unusedPositions = new Map(
        [...(this.unusedPositions ?? unused)].filter(([position]) => unused.has(position)),
      );
  }
}

function getCount<Example>(counts: Map<string, DrawCount<Example>>, key: string) {
  if (!counts.has(key)) counts.set(key, new DrawCount());
  return counts.get(key)!;
}

const describeUnknown = ({ result, check: { row, caseIndex } }: UnknownSample): string =>
  `The result of ${getCheckName(row.name)} is unknown on seed ${result.seed} (${result.cases[caseIndex]!.name}): ${row.reason}.`;
