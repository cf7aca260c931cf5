/**
 * In the JSON form of a comparison, metrics are plain numbers keyed by name. This map lists each
 * metric's unit once.
 */

import type {
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
  SystemOverSeeds,
} from "../../../properties/comparison-result.ts";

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
    systems.flatMap(({ figures }) =>
      Object.entries(figures).map(([name, { unit }]) => [name, unit] as const),
    ),
  );

/**
 * Converts one system's results to JSON. `figures` holds its metrics, `lacks` lists faulted
 * machines that only other systems have, and `broken` lists its own guarantees that it violated.
 * The time series is omitted, because only the report draws it.
 */
export function systemToJson(system: ComparedSystem): object {
  const { figures, linearizable, checks, unsupported, lacks, broken } = system;
  const { verdict, reason, operations } = linearizable;
  return {
    linearizable: verdict,
    ...(verdict === "holds" ? {} : { because: reason }),
    ...(operations.length === 0 ? {} : { brokenBy: operations }),
    ...Object.fromEntries(Object.entries(figures).map(([name, { value }]) => [name, value])),
    ...(checks.length === 0
      ? {}
      : { checks: Object.fromEntries(checks.map((each) => [each.name, each.verdict])) }),
    ...(lacks === undefined ? {} : { lacks }),
    ...(unsupported.length === 0 ? {} : { unsupported }),
    ...(broken.length === 0 ? {} : { brokenPromises: broken }),
  };
}

function seedResultsToJson({ figures, linearizable, differences }: SystemOverSeeds): object {
  return {
    linearizable,
    ...withoutUnits(figures),
    ...(differences === undefined ? {} : { differences: withoutUnits(differences) }),
  };
}

const withoutUnits = (figures: SystemOverSeeds["figures"]): object =>
  Object.fromEntries(Object.entries(figures).map(([name, { unit: _, ...rest }]) => [name, rest]));
