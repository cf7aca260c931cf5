/** Finds the cases and varied values of a study whose runs were identical on every seed. */

import { Fingerprint } from "../../sim/kernel/trace/fingerprint.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import {
  affectsOnlyTheRun,
  describeIdenticalRun,
  describeIdenticalValues,
} from "../outcome/identical-runs.ts";
import { listWarnings } from "../results/case-warnings.ts";
import type { IdenticalRun } from "../results/run-result.ts";
import type { CaseSample, RunSample, Variation } from "../results/study-result.ts";

interface PointDigest extends Pick<RunSample, "scenario" | "values" | "baseline"> {
  readonly name: string;
  readonly label: string;
  readonly seeds: Set<number>;
  /** The sum of the hashes of its runs, or undefined if a run has no fingerprint. */
  hash: bigint | undefined;
  /** Undefined unless every run had the same one. */
  identicalTo: IdenticalRun | undefined;
}

/** Like the study itself, the result does not depend on the order in which the runs arrive. */
export class IdenticalPoints {
  private readonly points = new Map<string, PointDigest>();
  private readonly vary: Variation;
  private readonly keys: readonly string[];

  constructor(vary: Variation) {
    this.vary = vary;
    // A fault matrix varies `file`, and reports the faults that had no effect by itself.
    this.keys = Object.keys(vary).filter((key) => key !== "file" && affectsOnlyTheRun(key));
  }

  add(id: string, { scenario, values, baseline, seed }: RunSample, sample: CaseSample): void {
    const { case: name, label = name, fingerprint, metrics, identicalTo } = sample;
    const point = this.points.get(id) ?? {
      ...{ scenario, values, name, label, identicalTo, hash: 0n, seeds: new Set() },
      ...(baseline && { baseline }),
    };
    this.points.set(id, point);
    if (point.seeds.has(seed)) return;
    point.seeds.add(seed);
    if (JSON.stringify(point.identicalTo) !== JSON.stringify(identicalTo))
      point.identicalTo = undefined;
    if (this.keys.length === 0 || point.hash === undefined) return;
    // The metrics include results that are not in the trace, such as a price.
    const hash = new Fingerprint();
    hash.addText(JSON.stringify([seed, fingerprint, metrics]));
    point.hash = fingerprint ? point.hash + BigInt(`0x${hash.hex()}`) : undefined;
  }

  /** @param ids the points in the order of the study */
  listWarnings(ids: readonly string[]): string[] {
    const points = ids.map((id) => this.points.get(id)!).filter(({ baseline }) => !baseline);
    const scenarios = groupBy(points, ({ scenario }) => scenario);
    return listWarnings(
      [...scenarios].map(([name, own]) => ({
        name,
        warnings: [...describeCases(own), ...this.keys.flatMap((key) => this.describe(key, own))],
      })),
    );
  }

  /**
   * Two values must agree in every case and with all other values. A single case proves nothing,
   * because it may lack the key or have its own value.
   */
  private describe(key: string, points: readonly PointDigest[]): string[] {
    if (points.some(({ hash }) => hash === undefined)) return [];
    const others = Object.keys(this.vary).filter((each) => each !== key);
    const select = (value: string) => points.filter(({ values }) => values[key] === value);
    const groups = groupBy(this.vary[key]!, (value) => {
      const runs = select(value).map(({ name, values, hash }) =>
        JSON.stringify([name, others.map((each) => values[each]), `${hash}`]),
      );
      return runs.length > 0 ? runs.join() : undefined;
    });
    return [...groups.values()]
      .filter(({ length }) => length > 1)
      .map((values) => describeIdenticalValues(key, values, countSeeds(select(values[0]!))));
  }
}

const countSeeds = (points: readonly PointDigest[]): number =>
  Math.min(...points.map(({ seeds }) => seeds.size));

/** A case must repeat the same other case with all varied values. */
const describeCases = (points: readonly PointDigest[]): string[] =>
  [...groupBy(points, ({ name }) => name).values()].flatMap((own) => {
    const { label, identicalTo } = own[0]!;
    const isAlways = new Set(own.map((each) => JSON.stringify(each.identicalTo))).size === 1;
    return identicalTo && isAlways
      ? `${label}: ${describeIdenticalRun(identicalTo, countSeeds(own))}`
      : [];
  });
