/** Tries to break the expectations that passed although the system does not guarantee them. */

import type { PropertyResult } from "../../properties/results/run-result.ts";
import { addReadBack } from "./read-back-rerun.ts";
import { runOnce, type Sample, type SampleRun } from "./sample.ts";

/** How many passing draws of each system are repeated. */
const rerunsPerSystem = 3;

const sessionChecks = /-reads-are-(causal|monotonic)$/;

interface Pass {
  readonly caseIndex: number;
  readonly row: PropertyResult;
}

/** What a passing draw showed without a guarantee. */
export interface DrawPasses {
  /** The names of its cases. */
  readonly system: string;
  readonly rows: readonly { readonly row: PropertyResult; readonly caseName: string }[];
}

export function describePasses(sample: SampleRun & Pick<Sample, "kind">): DrawPasses {
  const names = sample.result.cases.map(({ name }) => name);
  const passes = sample.kind === "holds" ? listPasses(sample) : [];
  return {
    system: names.join("; "),
    rows: passes.map(({ row, caseIndex }) => ({ row, caseName: names[caseIndex]! })),
  };
}

export class UnguaranteedPasses {
  private readonly reruns = new Map<string, number>();
  /** The first pass of each check, with the name of its case. */
  private readonly examples = new Map<string, DrawPasses["rows"][number]>();
  private readonly repeatedChecks = new Set<string>();

  add({ rows }: DrawPasses): void {
    for (const each of rows)
      if (!this.examples.has(each.row.name)) this.examples.set(each.row.name, each);
  }

  needsRepetition({ system }: DrawPasses): boolean {
    return (this.reruns.get(system) ?? 0) < rerunsPerSystem;
  }

  /** Returns the failure of the draw's repetition, or else the draw. */
  challenge(sample: Sample): Sample {
    if (sample.kind !== "holds") return sample;
    const passes = describePasses(sample);
    const repeated = this.needsRepetition(passes) ? repeatWithReadBack(sample) : undefined;
    if (repeated === undefined) return sample;
    this.reruns.set(passes.system, (this.reruns.get(passes.system) ?? 0) + 1);
    for (const { row } of passes.rows) this.repeatedChecks.add(row.name);
    return repeated;
  }

  /** Returns two sentences for each check that never failed. */
  describe(): readonly string[] {
    return [...this.examples.values()].map(({ row, caseName }) => {
      const advice = concernsLoss(row)
        ? "write often, and add a network partition that cuts the leader off"
        : this.repeatedChecks.has(row.name)
          ? "use a few keys, and long faults such as network partitions"
          : "use workload.readBack, a few keys, and long faults such as network partitions";
      return `${row.name} passed, but is not guaranteed (${caseName}), because ${row.notGuaranteed}. To look for a violation, ${advice}.`;
    });
  }
}

/**
 * Repeats a pass with a read right after each write. Only its unguaranteed consistency checks are
 * taken from that run, because the added reads change what the others measure.
 *
 * @returns the repetition if it failed or was stopped, or else the draw; undefined if there was none
 */
export function repeatWithReadBack(sample: Sample): Sample | undefined {
  if (sample.kind !== "holds") return undefined;
  const { passes, changed } = planReadBack(sample);
  if (changed === undefined) return undefined;
  const run = runOnce(changed, sample.result.seed, [], sample.maxEvents);
  for (const { caseIndex, row: passed } of passes) {
    const row = run.result.cases[caseIndex]!.properties.find(({ name }) => name === passed.name);
    if (row?.verdict !== "broken") continue;
    const failed = { chosen: changed.cases[caseIndex]!, row };
    return { ...run, kind: "broken", failed, hasAddedReadBack: true };
  }
  return run.overrun ? { ...run, kind: "over-budget" } : sample;
}

/** `changed` is undefined if the draw needs no repetition, or cannot have one. */
export function planReadBack(sample: SampleRun) {
  const passes = listPasses(sample).filter(({ row }) => !concernsLoss(row));
  const cases = new Set(passes.map(({ caseIndex }) => caseIndex));
  const isSession = passes.some(({ row }) => sessionChecks.test(row.name));
  return { passes, changed: cases.size > 0 ? addReadBack(sample, cases, isSession) : undefined };
}

/** A limit above 0 describes the user's own workload, and no database guarantees a limit on outages. */
const listPasses = ({ scenario, result }: SampleRun): readonly Pass[] =>
  result.cases.flatMap(({ properties }, caseIndex) =>
    properties
      .filter(
        ({ name, kind, aspect, verdict, expected, notGuaranteed, upperLimit }) =>
          notGuaranteed !== undefined &&
          verdict === "holds" &&
          expected === "holds" &&
          aspect !== "availability" &&
          (kind === "history" || upperLimit === 0) &&
          scenario.cases[caseIndex]!.expect.some(({ property }) => property.name === name),
      )
      .map((row) => ({ caseIndex, row })),
  );

const concernsLoss = ({ aspect, metric }: PropertyResult): boolean =>
  aspect === "loss" || metric === "lost";
