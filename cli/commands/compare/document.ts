/** A comparison as JSON: figures by their names, as plain numbers; their units stand once. */

import type {
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
  SystemOverSeeds,
} from "../../../properties/comparison-result.ts";

type Units = Readonly<Record<string, string>>;

export const asDocument = ({ systems, ...rest }: Comparison, replay: string): object => ({
  ...rest,
  systems: Object.fromEntries(systems.map((each) => [each.name, entryOf(each)])),
  units: unitsOf(systems),
  replay,
});

export const seedsAsDocument = (
  { systems, ...rest }: ComparisonOverSeeds,
  replay: string,
): object => ({
  ...rest,
  systems: Object.fromEntries(systems.map((each) => [each.name, seedsEntryOf(each)])),
  units: unitsOf(systems),
  replay,
});

const unitsOf = (
  systems: readonly { readonly figures: Readonly<Record<string, { readonly unit: string }>> }[],
): Units =>
  Object.fromEntries(
    systems.flatMap(({ figures }) =>
      Object.entries(figures).map(([name, { unit }]) => [name, unit] as const),
    ),
  );

/** Without the course, which a page draws. */
export function entryOf(system: ComparedSystem): object {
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

function seedsEntryOf({ figures, linearizable, differences }: SystemOverSeeds): object {
  return {
    linearizable,
    ...withoutUnits(figures),
    ...(differences === undefined ? {} : { differences: withoutUnits(differences) }),
  };
}

const withoutUnits = (figures: SystemOverSeeds["figures"]): object =>
  Object.fromEntries(Object.entries(figures).map(([name, { unit: _, ...rest }]) => [name, rest]));
