import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { findLeadLabel, type Lead } from "../../../properties/results/lead.ts";
import type { Case } from "../../../scenarios/engine/scenario.ts";
import { tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { findNearestName } from "../../../sim/parts/text/nearest.ts";
import { isOldCaseName } from "../../migrations/case-names.ts";
import { UsageError } from "../../process/usage-error.ts";

export interface ExportContent {
  readonly lines: Iterable<string>;
  /** A clause that describes what was exported and what was omitted. */
  readonly note: string;
}

type Labels = Pick<Lead, "labels"> | undefined;
type NamedCase = { readonly name: string; readonly chosen?: Case };

export function readStoredLabels(file: string): Labels {
  const path = join(dirname(file), "results.json");
  if (!existsSync(path)) return undefined;
  return (tryParseJson(readFileSync(path, "utf8")) as { lead?: Lead } | undefined)?.lead;
}

/** Lists the names that `--case` accepts, starting with the label that reports show. */
function listCaseNames({ name, chosen }: NamedCase, lead: Labels): readonly string[] {
  const { label, names: merged = [name] } = chosen?.merged ?? {};
  const names = merged.flatMap((each) => [each, each.replace(/^.*?, /, "")]);
  const labels = [label, ...names.map((each) => findLeadLabel(lead, each)), chosen?.column?.name];
  return [...labels, ...names].filter((each) => typeof each === "string");
}

export const findCase = <Named extends NamedCase>(
  cases: readonly Named[],
  given: string,
  lead: Labels,
): Named | undefined =>
  cases.find((each) => listCaseNames(each, lead).includes(given)) ??
  cases.find((each) => isOldCaseName(given, listCaseNames(each, lead)));

/**
 * Returns the case with the given name or label, or the first case by default.
 *
 * @throws UsageError if there is no such case
 */
export function selectCase<Named extends NamedCase>(
  cases: readonly Named[],
  caseName: string | undefined,
  lead?: Labels,
): Named {
  const found = caseName === undefined ? cases[0] : cases.find(({ name }) => name === caseName);
  if (found !== undefined) return found;
  if (caseName === undefined)
    throw new UsageError("the history is empty: expected the history of a run");
  const labeled = findCase(cases, caseName, lead);
  if (labeled !== undefined) return labeled;
  const labels = cases.map((each) => listCaseNames(each, lead)[0]!);
  const nearest = findNearestName(caseName, labels);
  const hint = nearest ? `did you mean "${nearest}"?` : `expected "${labels.join('" or "')}"`;
  throw new UsageError(`unknown case "${caseName}": ${hint}`);
}
