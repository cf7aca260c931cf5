/** The JSON of a comparison. Metrics are plain numbers by name, and `units` lists each unit once. */

import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import type { Study } from "../../properties/results/study-result.ts";
import { worstVerdict } from "../../properties/results/verdict.ts";
import { computeConfidenceInterval } from "../../properties/study/confidence-interval.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { listChecks } from "./metric-table.ts";

const mapValues = <Value>(
  entries: Iterable<readonly [string, Value]>,
  convert: (value: Value, name: string) => unknown,
) => Object.fromEntries(Array.from(entries, ([name, value]) => [name, convert(value, name)]));

const byName = <Item extends { readonly name: string }>(items: readonly Item[]) =>
  items.map((item) => [item.name, item] as const);

export const toValues = (metrics: ComparedSystem["figures"]): object =>
  mapValues(Object.entries(metrics), ({ value }) => value);

const listUnits = (systems: readonly ComparedSystem[]) =>
  mapValues(
    systems.flatMap(({ figures }) => Object.entries(figures)),
    ({ unit }) => unit,
  );

export const comparisonToJson = ({ systems, ...header }: Comparison) => ({
  ...header,
  systems: mapValues(byName(systems), systemToJson),
  units: listUnits(systems),
});

/** Leaves out the time series, which only the report draws. JSON omits what is undefined. */
export function systemToJson(system: ComparedSystem): object {
  const {
    name,
    figures,
    linearizable,
    checks,
    broken,
    control,
    result,
    course,
    sentRequests,
    ...rest
  } = system;
  const { verdict, reason, operations, bounds } = linearizable;
  const results = byName(listChecks(system));
  return {
    linearizable: verdict,
    ...(verdict !== "holds" && { because: reason }),
    ...(operations.length > 0 && { brokenBy: operations, bounds }),
    ...toValues(figures),
    ...(checks.length > 0 && { checks: mapValues(byName(checks), (each) => each.verdict) }),
    ...(broken.length > 0 && { brokenPromises: broken }),
    ...(results.length > 0 && {
      results: mapValues(results, ({ result, reason, notGuaranteed }) => ({
        result,
        reason,
        notGuaranteed,
      })),
    }),
    ...rest,
    facts: result?.facts,
    control: control && { ...control, figures: toValues(control.figures) },
  };
}

export function studyToJson(
  seeds: readonly Comparison[],
  { outcome, points, columns: values }: Study,
) {
  const { tool, version, scenario, question, deadline, notes, seed: first } = seeds[0]!;
  const columns = seeds.flatMap(({ systems, seed }) => systems.map((each) => ({ ...each, seed })));
  const systems = mapValues(
    groupBy(columns, ({ name }) => name),
    (runs, name) => {
      const { setup, missingFeatures, notComparable } = runs[0]!;
      const at = points.findIndex((point) => point.case === name);
      const metrics = Object.entries(points[at]?.metrics ?? {});
      const differences = metrics.filter(([, { difference }]) => difference);
      const expectations = runs.flatMap(({ expectations = [], seed }) =>
        expectations.map((each) => ({ ...each, seed })),
      );
      return {
        linearizable: count(
          runs.map((it) => it.linearizable.verdict),
          ["holds", "broken", "unknown"],
        ),
        ...mapValues(metrics, ({ unit, interval }, metric) => {
          const { unit: _, ...mean } = computeConfidenceInterval(
            values[at]!.metrics[metric]!.filter(Number.isFinite),
            unit,
          );
          return { ...mean, ...interval };
        }),
        ...(differences.length > 0 && {
          differences: mapValues(differences, (it) => ({ ...it.difference, seeds: it.count })),
        }),
        results: mapValues(
          groupBy(runs.flatMap(listChecks), (it) => it.name),
          (checks) =>
            count(
              checks.map((it) => it.result),
              ["guaranteed", "violated", "not-seen", "unknown"],
            ),
        ),
        ...(expectations.length > 0 && {
          expectations: Array.from(groupBy(expectations, (it) => it.name).values(), (all) => {
            // One seed is enough to show an expected violation.
            const deciding = all[0]!.expected ? "holds" : worstVerdict(all.map((it) => it.verdict));
            return all.find(({ verdict }) => verdict === deciding) ?? all[0];
          }),
        }),
        ...{ setup, missingFeatures, notComparable },
      };
    },
  );
  const range = { first, last: seeds.at(-1)!.seed, count: seeds.length };
  const header = { tool, version, scenario, question, deadline, notes, seeds: range };
  return { ...header, systems, units: listUnits(columns), outcome, points };
}

const count = (values: readonly unknown[], names: readonly string[]) =>
  Object.fromEntries(names.map((name) => [name, values.filter((it) => it === name).length]));
