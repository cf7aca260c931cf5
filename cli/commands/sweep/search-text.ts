/** The answer, the failures and the replay commands of a search. */

import { capitalize } from "../../../properties/outcome/findings.ts";
import { toneSymbols } from "../../../properties/outcome/outcome.ts";
import { getCaseLabel, quoteCheckLabel } from "../../../properties/results/lead.ts";
import type { FailedCheck } from "../../../reports/summary/layout.ts";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import { formatValues } from "../../../scenarios/engine/overrides/variants.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, instantText } from "../../../sim/parts/text/number-text.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import type { SweepPlan } from "../../formats/sweep-plan.ts";
import { formatStoredReplay } from "../../run-store/replay-command.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import type { TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { type FailureGroup, groupId, type ShrunkGroup } from "./failure-groups.ts";
import type { Summary } from "./summary.ts";

export interface SearchResults {
  readonly plan: SweepPlan;
  /** In plan order. */
  readonly lines: readonly SeedLine[];
  readonly summary: Summary;
}

/** A sweep with several variants of its scenarios is a study or a fault matrix. */
export const isSearchPlan = ({ matrix, vary, baseline }: SweepPlan): boolean =>
  !matrix && !vary && !baseline;

/** The first group is the failure, and the others are its consequences. */
type Failure = readonly FailureGroup[];

const maxFailures = 20;
const maxNamedConsequences = 3;

/** A run that stops early leaves most of its checks unknown, which is one finding. */
function identifyFailure(group: FailureGroup): string {
  const { scenario, kind, property, follows = property, shortest } = group;
  return kind === "unknown" ? shortest.replay : groupId(scenario, { ...group, property: follows });
}

function listFailures({ groups, matrix }: Summary, verbose?: boolean): readonly Failure[] {
  if (matrix) return [];
  return verbose ? groups.map((each) => [each]) : [...groupBy(groups, identifyFailure).values()];
}

/** Names the run and the check. */
export function formatFailureHeading(group: FailureGroup, { plan, lines }: SearchResults): string {
  const { kind, scenario, case: caseName, property, label, shortest } = group;
  const { samples = [] } = lines.find((line) => line.scenario === scenario) ?? {};
  const hasOneCase = kind === "crash" || scenario === fuzzPrefix + caseName || samples.length === 1;
  const cases = samples.map((each) => ({ ...each, name: each.case, system: each.system ?? "" }));
  const own = cases.find(({ name }) => name === caseName);
  const run = [
    `Seed ${shortest.seed}${plan.scenarios.length > 1 ? ` of ${scenario}` : ""}`,
    !hasOneCase && `case "${own ? getCaseLabel({ cases }, own) : caseName}"`,
    formatValues(shortest.variant?.values ?? {}),
    shortest.variant?.baseline && "without faults",
  ];
  const check = quoteCheckLabel(property, label);
  const results = {
    broken: `${check} fails`,
    unknown: `${check} is unknown`,
    crash: "the run threw an exception",
  };
  return `${run.filter(Boolean).join(", ")}: ${results[kind]}`;
}

export interface ListedFailure extends FailedCheck {
  /** Absent for a control run that never failed, and for the count of omitted failures. */
  readonly group?: FailureGroup;
}

function describeFailure(
  failure: Failure,
  results: SearchResults,
  verbose?: boolean,
): ListedFailure {
  const [group, ...others] = failure;
  const { kind, property, runs, seeds, shortest, follows } = group!;
  const names = [...new Set(others.map((each) => quoteCheckLabel(each.property, each.label)))];
  const more = names.length - maxNamedConsequences;
  const seedList = `: ${seeds.length === 1 ? "seed" : "seeds"} ${seeds.join(", ")}${runs > seeds.length ? ", …" : "."}`;
  const texts = [
    shortest.reason,
    // The table of a study has the counts for each of its values.
    runs > 1 &&
      (verbose || !shortest.variant) &&
      `In ${countOf(runs, "run")}${shortest.variant ? "." : seedList}`,
    names.length > 0 &&
      `${kind === "unknown" ? "Also unknown" : "Probable consequences"}: ${names.slice(0, maxNamedConsequences).join(", ")}${more > 0 ? ` and ${more} more` : ""}.`,
    follows && `This is probably a consequence, because ${follows} failed first.`,
    // `shrink --property` takes the name.
    verbose &&
      kind !== "crash" &&
      `Check: ${property}${shortest.isMetric ? "" : `, at ${instantText(shortest.at)}`}`,
  ];
  return {
    verdict: kind === "unknown" ? kind : "broken",
    group: group!,
    heading: `${formatFailureHeading(group!, results)}:`,
    texts: texts.flatMap((text) => text || []),
  };
}

/** Lists the failures, and then the control runs that never failed as expected. */
export function listFailedChecks(
  results: SearchResults,
  verbose?: boolean,
  max = maxFailures,
): ListedFailure[] {
  const { summary } = results;
  const failures = listFailures(summary, verbose);
  const more = failures.length - max;
  const omitted: FailedCheck = {
    verdict: failures[max]?.[0]?.kind === "unknown" ? "unknown" : "broken",
    heading: `${countOf(more, "more kind")} of failure: see --json.`,
    texts: [],
  };
  // After a real failure, the control runs would only distract.
  const idle = (summary.verdict === "broken" && !verbose ? [] : summary.idle).map(
    ({ scenario, case: caseName, property, label }): FailedCheck => ({
      verdict: "unknown",
      heading: `${scenario}: ${quoteCheckLabel(property, label)} was expected to fail on at least one seed, but never did (${caseName}).`,
      texts: [],
    }),
  );
  return [
    ...failures.slice(0, max).map((each) => describeFailure(each, results, verbose)),
    ...(more > 0 ? [omitted] : []),
    ...idle,
  ];
}

/**
 * The failures are the answer. A search that passed can still have a bad outcome.
 *
 * @param expectations says on how many seeds the user's expectations were met
 */
export function createSearchAnswer(
  results: SearchResults,
  expectations: string | undefined,
  verbose?: boolean,
): TextLayout {
  const { verdict, sentence, outcome } = results.summary;
  const failedChecks = listFailedChecks(results, verbose);
  const tables = [{ failedChecks }];
  if (verdict !== "holds" && failedChecks.length > 0) return { tables };
  const { tone = "good", label } = outcome ?? {};
  const findings = [label && `${label.replace(/\.$/, "")}.`, expectations];
  const parts =
    verdict === "holds"
      ? [toneSymbols[tone], ...findings, capitalize(sentence)]
      : [toneSymbols.unknown, capitalize(sentence), ...findings];
  return { answer: parts.filter(Boolean).join(" "), tables };
}

/** Renders one line for each failure, in their order. It runs the shrunk file if there is one. */
export function renderReplays(
  io: Io,
  summary: Summary,
  shrunk: readonly ShrunkGroup[],
  verbose?: boolean,
): string {
  const commands = listFailures(summary, verbose)
    .slice(0, maxFailures)
    .map(([group]) => {
      const { path, file } = shrunk.find((each) => each.group === group) ?? {};
      return file ? formatStoredReplay(displayPath(io, path!), file) : group!.shortest.replay;
    });
  return [...new Set(commands)].map((command) => `replay: ${printable(command)}\n`).join("");
}
