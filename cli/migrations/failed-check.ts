import { getSystemChecks } from "../../properties/contracts/system-checks.ts";
import { toStandardCheck } from "../../properties/results/check-aliases.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { hasRegionIds, toOldLimitName } from "./region-names.ts";
import type { Versioned } from "./releases.ts";
import { hasOldNames } from "./stored-names.ts";

/** Returns a limit's name as a built-in scenario had it up to 0.9.0: "longestOutage at most 500". */
function removeUnits(name: string): string {
  const [, metric, min, max] =
    /^(\S+)(?: at least (\S+))?(?: and)?(?: at most (\S+))?$/.exec(name) ?? [];
  const [low, high] = [min, max].map(
    (text) =>
      text &&
      `${Number((Number.parseFloat(text) / (text.endsWith("%") ? 100 : 1)).toPrecision(6))}`,
  );
  if (low && high) return `${metric} from ${low} to ${high}`;
  return low ? `${metric} at least ${low}` : high ? `${metric} at most ${high}` : name;
}

/**
 * Finds the check that a shrunk file breaks. Only its scenario has the units of a limit, and shows
 * whether a name that looks old belongs to the user's own check.
 */
export function migrateFailedCheck<
  File extends Versioned & { readonly breaks?: { readonly property: string } },
>(file: File, { cases }: Scenario): File {
  const { breaks } = file;
  if (breaks === undefined || !hasRegionIds(file)) return file;
  const names = cases
    .flatMap(({ expect, system }) => {
      const { invariants, guarantees = [] } = getSystemChecks(system);
      return [...invariants, ...[...expect, ...guarantees].map(({ property }) => property)];
    })
    .map(({ name }) => name);
  const listOldNames = (name: string) =>
    [name, ...(hasOldNames(file) ? [removeUnits(name), toStandardCheck(name)] : [])].flatMap(
      (each) => [each, toOldLimitName(each)],
    );
  const property =
    names.find((name) => name === breaks.property) ??
    names.find((name) => listOldNames(name).includes(breaks.property));
  return property === undefined ? file : { ...file, breaks: { ...breaks, property } };
}
