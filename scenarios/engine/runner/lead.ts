import type { Lead } from "../../../properties/lead.ts";
import type { CaseResult } from "../../../properties/result.ts";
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
