import { type Lead, leadPictures } from "../../../properties/lead.ts";
import type { CaseResult } from "../../../properties/result.ts";
import { suggestNearest } from "../../../sim/parts/nearest.ts";
import type { Scenario } from "../scenario.ts";
import { isNamed } from "./answer.ts";

/** Replaces case names with indexes. If the run lacks one of the cases, the default cases are used. */
export function resolveLead(
  { cases: names, ...rest }: Lead<string>,
  cases: readonly Pick<CaseResult, "name" | "system">[],
): Lead {
  const [main, contrast] = (names ?? []).flatMap((name) =>
    name === undefined ? [] : cases.findIndex((each) => isNamed(each, name)),
  );
  if (main === undefined || main < 0 || contrast === -1) return rest;
  return { ...rest, cases: contrast === undefined ? [main] : [main, contrast] };
}

/**
 * Checks a scenario's `lead` as its author wrote it, before `--case` or `--system` removes cases.
 *
 * @throws RangeError with the nearest name if a key, the picture or a case does not exist
 */
export function validateLead({ lead, cases }: Pick<Scenario, "lead" | "cases">): void {
  if (lead === undefined) return;
  if (typeof lead !== "object" || lead === null || Array.isArray(lead))
    throw new RangeError('invalid lead: expected an object such as { picture: "availability" }');
  const requireName = (what: string, name: unknown, valid: readonly string[]): void => {
    if (valid.includes(name as string)) return;
    throw new RangeError(
      `unknown ${what} "${name}" in lead: ${suggestNearest(String(name), valid)}`,
    );
  };
  for (const key of Object.keys(lead))
    requireName("key", key, ["picture", "cases", "metrics", "labels"]);
  if (lead.picture !== undefined) requireName("picture", lead.picture, leadPictures);
  if (lead.metrics !== undefined && !Array.isArray(lead.metrics))
    throw new RangeError("invalid lead.metrics: expected a list of metric names");
  if (lead.cases === undefined) return;
  if (!Array.isArray(lead.cases) || ![1, 2].includes(lead.cases.length))
    throw new RangeError("invalid lead.cases: expected a list of one or two case names");
  const names = cases.flatMap(({ name, system }) =>
    name === undefined ? [system.name] : [name, `${system.name}, ${name}`],
  );
  for (const name of lead.cases) requireName("case", name, names);
}
