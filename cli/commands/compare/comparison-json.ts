/**
 * In the JSON form of a comparison, metrics are plain numbers keyed by name. This map lists each
 * metric's unit once.
 */

import type {
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
  SystemOverSeeds,
} from "../../../properties/results/comparison-result.ts";

type Units = Readonly<Record<string, string>>;

export const comparisonToJson = ({ systems, ...rest }: Comparison, replay: string): object => ({
  ...rest,
  systems: Object.fromEntries(systems.map((each) => [each.name, systemToJson(each)])),
  units: collectUnits(systems),
  replay,
});

export const seedComparisonToJson = (
  { systems, ...rest }: ComparisonOverSeeds,
  replay: string,
): object => ({
  ...rest,
  systems: Object.fromEntries(systems.map((each) => [each.name, seedResultsToJson(each)])),
  units: collectUnits(systems),
  replay,
});

const collectUnits = (
  systems: readonly { readonly figures: Readonly<Record<string, { readonly unit: string }>> }[],
): Units =>
  Object.fromEntries(
    systems.flatMap(({ figures: metrics }) =>
      Object.entries(metrics).map(([name, { unit }]) => [name, unit] as const),
    ),
  );

/**
 * Converts one system's results to JSON. The time series is omitted, because only the report draws
 * it.
 */
export function systemToJson(system: ComparedSystem): object {
  const { figures: metrics, linearizable, checks, unsupported, lacks, broken } = system;
  const { setup, missingFeatures, notComparable, atLeast, smallSamples, leadership, control } =
    system;
  const { verdict, reason, operations, bounds } = linearizable;
  const outcomes = [{ name: "linearizable", ...linearizable }, ...checks];
  const results = outcomes.flatMap(({ name, result, reason: evidence, notGuaranteed }) =>
    result === undefined ? [] : [[name, { result, reason: evidence, notGuaranteed }] as const],
  );
  return {
    linearizable: verdict,
    ...(verdict === "holds" ? {} : { because: reason }),
    ...(operations.length === 0 ? {} : { brokenBy: operations }),
    ...(bounds === undefined ? {} : { bounds }),
    ...toValues(metrics),
    ...(checks.length === 0
      ? {}
      : { checks: Object.fromEntries(checks.map((each) => [each.name, each.verdict])) }),
    ...(lacks === undefined ? {} : { lacks }),
    ...(unsupported.length === 0 ? {} : { unsupported }),
    ...(broken.length === 0 ? {} : { brokenPromises: broken }),
    ...(results.length === 0 ? {} : { results: Object.fromEntries(results) }),
    // JSON omits the fields that are undefined.
    ...{ notComparable, atLeast, smallSamples, setup, missingFeatures, leadership },
    ...{ expectations: system.expectations, fingerprint: system.fingerprint },
    ...{ undecided: system.undecided, facts: system.result?.facts },
    ...(control && { control: { ...control, figures: toValues(control.figures) } }),
  };
}

export const toValues = (metrics: ComparedSystem["figures"]): object =>
  Object.fromEntries(Object.entries(metrics).map(([name, { value }]) => [name, value]));

function seedResultsToJson(system: SystemOverSeeds): object {
  const { name: _, figures: metrics, linearizable, differences, ...details } = system;
  return {
    linearizable,
    ...withoutUnits(metrics),
    ...(differences === undefined ? {} : { differences: withoutUnits(differences) }),
    ...details,
  };
}

const withoutUnits = (metrics: SystemOverSeeds["figures"]): object =>
  Object.fromEntries(Object.entries(metrics).map(([name, { unit: _, ...rest }]) => [name, rest]));
