/** Finds the user's expectations that no run decided, and words them for every verdict. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { getCaseLabel } from "../results/lead.ts";
import type { CaseResult } from "../results/run-result.ts";
import type { SeedEvidence } from "../results/study-result.ts";
import type { UncheckedExpectation } from "../results/verdict.ts";

/** Returns sentences that each start with a space, to follow the text of a verdict. */
export function describeUnchecked(unchecked: readonly UncheckedExpectation[] = []): string {
  const endings = Array.from(
    groupBy(unchecked, ({ label, reason }) => `${label}\n${reason}`).values(),
    (group) => {
      const scopes = [...new Set(group.flatMap(({ scope }) => scope ?? []))];
      const place = scopes.length > 0 ? ` for ${joinWithAnd(scopes)}` : "";
      const { label, reason } = group[0]!;
      return { label, ending: `not checked${place}, because ${reason.replace(/\.$/, "")}.` };
    },
  );
  return Array.from(
    groupBy(endings, ({ ending }) => ending),
    ([ending, group]) => {
      const labels = joinWithAnd(group.map(({ label }) => `"${label}"`));
      return group.length === 1
        ? ` The expectation ${labels} was ${ending}`
        : ` The expectations ${labels} were ${ending}`;
    },
  ).join("");
}

export const listUncheckedByCase = (cases: readonly CaseResult[]): UncheckedExpectation[] =>
  cases.flatMap((each) =>
    (each.evidence?.unchecked ?? []).map((entry) =>
      cases.length === 1 || entry.isOmitted
        ? entry
        : { ...entry, scope: `"${getCaseLabel({ cases }, each)}"` },
    ),
  );

/** A scope is worth naming only if the check ran elsewhere. */
const omitScope = ({ scope: _, ...entry }: UncheckedExpectation): UncheckedExpectation => entry;

export function describeUncheckedInRun(cases: readonly CaseResult[]): string {
  const rows = cases.flatMap(({ properties }) => properties);
  return describeUnchecked(
    listUncheckedByCase(cases).map((each) =>
      each.isOmitted || rows.some(({ name }) => name === each.name) ? each : omitScope(each),
    ),
  );
}

interface SkipCount {
  example: UncheckedExpectation;
  runs: number;
  /** In how many of those runs another case ran the same check. */
  runsWithCheck: number;
}

/** The runs of one scenario with one combination of varied values. */
interface PointTotals {
  readonly scenario: string;
  readonly values: string;
  runs: number;
  readonly checks: Map<string, number>;
  readonly skips: Map<string, SkipCount>;
}

/** The result does not depend on the order in which runs were added. */
export class UncheckedTotals {
  private readonly points = new Map<string, PointTotals>();

  add(
    scenario: string,
    values: string,
    { checks, unchecked = [] }: Pick<SeedEvidence, "checks" | "unchecked">,
  ): void {
    const id = `${scenario}\n${values}`;
    if (!this.points.has(id))
      this.points.set(id, { scenario, values, runs: 0, checks: new Map(), skips: new Map() });
    const point = this.points.get(id)!;
    point.runs += 1;
    for (const name of checks) point.checks.set(name, (point.checks.get(name) ?? 0) + 1);
    for (const [key, example] of new Map(unchecked.map((each) => [identify(each), each]))) {
      const count = point.skips.get(key) ?? { example, runs: 0, runsWithCheck: 0 };
      point.skips.set(key, count);
      count.runs += 1;
      if (checks.includes(example.name)) count.runsWithCheck += 1;
      if (compareExamples(example, count.example) < 0) count.example = example;
    }
  }

  /** `emptyRuns` counts the runs that skipped a check that needs evidence, if no run had any. */
  summarize(): readonly {
    readonly expectation: UncheckedExpectation;
    readonly emptyRuns: number;
  }[] {
    const points = listSorted(this.points);
    const hasScenarios = points.some(({ scenario }) => scenario !== points[0]!.scenario);
    const undecided = points.flatMap(({ scenario, values, runs, checks, skips }) =>
      listSorted(skips)
        .filter((each) =>
          each.example.isOmitted
            ? each.runs === runs
            : each.runsWithCheck === (checks.get(each.example.name) ?? 0),
        )
        .map(({ example, runs: skippedRuns }) => {
          const hasRun = points.some(
            (it) => it.scenario === scenario && it.checks.has(example.name),
          );
          const parts = [
            hasScenarios && scenario,
            (hasRun || example.isOmitted) && example.scope,
            hasRun && values,
          ];
          const scope = parts.filter(Boolean).join(" with ");
          const expectation = { ...omitScope(example), ...(scope && { scope }) };
          return { expectation, values, skippedRuns, isEmpty: example.needsEvidence && !hasRun };
        }),
    );
    return Array.from(
      groupBy(undecided, ({ expectation }) => identify(expectation)).values(),
      (group) => {
        // The cases of one run count once.
        const empty = group.filter(({ isEmpty }) => isEmpty);
        const byValues = new Map(empty.map((it) => [it.values, it.skippedRuns]));
        const emptyRuns = [...byValues.values()].reduce((sum, count) => sum + count, 0);
        return { expectation: (empty[0] ?? group[0]!).expectation, emptyRuns };
      },
    );
  }
}

const identify = ({ name, scope, isOmitted }: UncheckedExpectation): string =>
  JSON.stringify([name, scope, isOmitted]);

function compareExamples(one: UncheckedExpectation, other: UncheckedExpectation): number {
  const getText = ({ needsEvidence, reason, label }: UncheckedExpectation) =>
    `${needsEvidence ? 0 : 1}${reason}\n${label}`;
  return Number(getText(one) > getText(other)) - Number(getText(one) < getText(other));
}

const listSorted = <Value>(map: ReadonlyMap<string, Value>): Value[] =>
  [...map].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, value]) => value);
