/** Sums the evidence for a verdict over cases and runs, and formats it as text. */

import { countOf, countText, lengthText } from "../../sim/parts/text/number-text.ts";
import { getCheckLabel } from "../results/lead.ts";
import type { CaseResult, RunEvidence } from "../results/run-result.ts";
import type { CheckCaveat, SeedEvidence } from "../results/study-result.ts";
import { describeCaseOutcome } from "./case-outcome.ts";
import { describeNoneSeen, qualifyCheck } from "./standing-text.ts";
import { listUncheckedByCase } from "./unchecked-expectations.ts";

/** The evidence of many seeds. */
export interface SearchEvidence extends Omit<RunEvidence, "skipped"> {
  readonly runs: number;
  readonly runsWithFaults: number;
  /** For each check, the number of runs in which it reached a verdict. */
  readonly checks: readonly { readonly name: string; readonly runs: number }[];
  /** For each check, the number of runs that skipped it, and the most frequent reason. */
  readonly skipped: readonly {
    readonly name: string;
    readonly runs: number;
    readonly reason: string;
  }[];
  /** For each result with a caveat, the number of runs that had one, and the most frequent one. */
  readonly caveats?: readonly (CheckCaveat & { readonly runs: number })[];
}

type Counts = Omit<RunEvidence, "skipped">;

const noCounts: Counts = {
  faults: 0,
  requestsServed: 0,
  writesAttempted: 0,
  writesAcknowledged: 0,
  writesReadBack: 0,
};

const addCounts = (one: Counts, other: Counts): Counts => ({
  faults: one.faults + other.faults,
  requestsServed: one.requestsServed + other.requestsServed,
  writesAttempted: one.writesAttempted + other.writesAttempted,
  writesAcknowledged: one.writesAcknowledged + other.writesAcknowledged,
  writesReadBack: one.writesReadBack + other.writesReadBack,
});

/** Returns the evidence without its caveats. */
export function countEvidence(cases: readonly CaseResult[]): SeedEvidence {
  const all = cases.flatMap(({ evidence = [] }) => evidence);
  const decided = cases
    .flatMap(({ properties }) => properties)
    .filter(({ verdict }) => verdict !== "unknown");
  const skipped = new Map(all.flatMap((each) => each.skipped).map((each) => [each.name, each]));
  const unchecked = listUncheckedByCase(cases);
  return {
    ...all.reduce(addCounts, noCounts),
    checks: [...new Set(decided.map(({ name }) => name))],
    skipped: [...skipped.values()],
    ...(unchecked.length > 0 && { unchecked }),
  };
}

export function seedEvidence(cases: readonly CaseResult[]): SeedEvidence {
  const caveats = cases.flatMap((each) => {
    const suffix = cases.length > 1 ? ` (${each.name})` : "";
    return listCaveats(each).map((caveat) => ({
      ...caveat,
      name: caveat.name + suffix,
      ...(caveat.label && { label: caveat.label + suffix }),
    }));
  });
  return { ...countEvidence(cases), ...(caveats.length > 0 && { caveats }) };
}

function listCaveats(result: CaseResult): readonly CheckCaveat[] {
  const caveats = result.properties.flatMap((check): readonly CheckCaveat[] => {
    // An invariant that passed says nothing to the application.
    const isMinor = check.kind === "invariant" && check.verdict === "holds";
    const reason =
      (!isMinor && qualifyCheck(check, result)) ||
      (check.lateBy && `held ${lengthText(check.lateBy)} later than estimated`);
    const { name, limit, notGuaranteed } = check;
    const wording = limit && {
      label: getCheckLabel(check),
      ...(notGuaranteed && { isUnguaranteedLimit: true as const }),
    };
    return reason ? [{ name, ...wording, reason }] : [];
  });
  // Freshness is measured even if the run has no check for it.
  if (result.facts.notGuaranteed?.freshness === undefined) return caveats;
  const entry = describeCaseOutcome(result).consistency;
  if (entry?.tone !== "good" || entry.notGuaranteed === undefined) return caveats;
  const reason = describeNoneSeen(entry.notGuaranteed);
  const isStated = caveats.some((each) => each.reason === reason);
  return isStated ? caveats : [{ name: "consistency violations", reason }, ...caveats];
}

export class EvidenceTotals {
  private counts = noCounts;
  private runs = 0;
  private runsWithFaults = 0;
  private readonly checks = new Map<string, number>();
  private readonly reasons = new Map<string, Map<string, number>>();
  private readonly caveats = new Map<string, Map<string, number>>();
  private readonly limits = new Map<string, Omit<CheckCaveat, "name" | "reason">>();

  add(seed: SeedEvidence): void {
    this.counts = addCounts(this.counts, seed);
    this.runs += 1;
    if (seed.faults > 0) this.runsWithFaults += 1;
    for (const name of seed.checks) increment(this.checks, name);
    for (const { name, reason, ...wording } of seed.caveats ?? []) {
      this.caveats.set(name, increment(this.caveats.get(name) ?? new Map(), reason));
      this.limits.set(name, { ...this.limits.get(name), ...wording });
    }
    for (const { name, reason } of seed.skipped) {
      this.reasons.set(name, increment(this.reasons.get(name) ?? new Map(), reason));
    }
  }

  /** The result does not depend on the order in which seeds were added. */
  summarize(): SearchEvidence {
    const { counts, runs, runsWithFaults } = this;
    return {
      runs,
      runsWithFaults,
      ...counts,
      checks: sortByKey(this.checks).map(([name, count]) => ({ name, runs: count })),
      skipped: summarizeReasons(this.reasons, "most often because "),
      ...(this.caveats.size > 0 && {
        caveats: summarizeReasons(this.caveats, "most often: ").map((each) => ({
          ...each,
          ...this.limits.get(each.name),
        })),
      }),
    };
  }
}

const summarizeReasons = (byName: ReadonlyMap<string, Map<string, number>>, prefix: string) =>
  sortByKey(byName).map(([name, reasons]) => ({
    name,
    runs: [...reasons.values()].reduce((sum, count) => sum + count),
    reason:
      (reasons.size > 1 ? prefix : "") +
      sortByKey(reasons).reduce((top, each) => (each[1] > top[1] ? each : top))[0],
  }));

const increment = (counts: Map<string, number>, key: string): Map<string, number> =>
  counts.set(key, (counts.get(key) ?? 0) + 1);

const sortByKey = <Value>(map: ReadonlyMap<string, Value>): [string, Value][] =>
  [...map].sort(([one], [other]) => (one < other ? -1 : 1));

/** True if no write of a run was acknowledged, and faults or a skipped check let it pass anyway. */
export const hasOnlyFailedWrites = (run: RunEvidence): boolean =>
  run.writesAttempted > 0 &&
  run.writesAcknowledged === 0 &&
  (run.faults > 0 || run.skipped.some(({ needsAudit }) => needsAudit));

/**
 * Returns a message if a search with faults acknowledged or read back no write, or undefined
 * otherwise. Faults may block the whole workload of one seed, but if that happens on every seed,
 * the search has tested nothing.
 *
 * @param auditChecks the checks of the final reads that had nothing to check in some run
 */
export function explainEmptySearch(
  evidence: SearchEvidence,
  auditChecks: readonly string[],
): string | undefined {
  if (evidence.runsWithFaults === 0) return undefined;
  const isEmpty = evidence.writesAttempted > 0 && evidence.writesAcknowledged === 0;
  if (isEmpty) return `no write was acknowledged in ${countOf(evidence.runs, "run")}.`;
  const isUnchecked = auditChecks.some((name) => !evidence.checks.some((ran) => ran.name === name));
  return isUnchecked && evidence.writesAcknowledged > 0 && evidence.writesReadBack === 0
    ? "the final reads covered no acknowledged write: use fewer keys, or set readsBackWrites in the scenario."
    : undefined;
}

/** Labeled lines for a terminal or a page. */
export type EvidenceLines = readonly (readonly [label: string, text: string])[];

export const describeRunEvidence = (evidence: RunEvidence): EvidenceLines => [
  ["faults", `${countText(evidence.faults)} injected`],
  ...describeWrites(evidence),
  ...describeSkipped("skipped", evidence.skipped),
];

/** @param listsChecks false if a table already lists the checks that ran */
export function describeSearchEvidence(
  evidence: SearchEvidence,
  listsChecks = true,
): EvidenceLines {
  const { runs, runsWithFaults, faults, checks, skipped } = evidence;
  const ran = new Set(checks.map(({ name }) => name));
  const listed = checks.map(
    (each) => each.name + (each.runs === runs ? "" : ` (${countOf(each.runs, "run")})`),
  );
  return [
    [
      "faults",
      `${countText(faults)} injected, in ${countText(runsWithFaults)} of ${countOf(runs, "run")}`,
    ],
    ...describeWrites(evidence),
    ...(listsChecks ? [["checked", abbreviateNames(listed) || "nothing"] as const] : []),
    ...describeSkipped(
      "skipped",
      skipped
        .filter(({ name }) => ran.has(name))
        .map((each) => ({ ...each, name: `${each.name} (${countOf(each.runs, "run")})` })),
    ),
    ...describeSkipped(
      "never checked",
      skipped.filter(({ name }) => !ran.has(name)),
    ),
    ...describeCaveats(evidence),
  ];
}

/** @param maxLines if there are more reasons, the last line only names the remaining results */
export function describeCaveats(
  { caveats = [], runs }: SearchEvidence,
  maxLines = Number.POSITIVE_INFINITY,
): EvidenceLines {
  const reasons = [...new Set(caveats.map(({ reason }) => reason))];
  const omitted = reasons.length > maxLines ? reasons.slice(maxLines - 1) : [];
  return describeSkipped(
    "caveats",
    caveats.map((each) => ({
      name:
        (each.label ?? each.name) + (each.runs === runs ? "" : ` (${countOf(each.runs, "run")})`),
      reason: omitted.includes(each.reason) ? "--verbose says why" : each.reason,
    })),
  );
}

const describeWrites = ({
  writesAttempted,
  writesAcknowledged,
  writesReadBack,
}: Counts): EvidenceLines =>
  writesAttempted === 0
    ? []
    : [
        [
          "writes",
          `${countText(writesAcknowledged)} acknowledged, ${countText(writesReadBack)} of them covered by final reads`,
        ],
      ];

const describeSkipped = (label: string, skipped: RunEvidence["skipped"]): EvidenceLines =>
  [...new Set(skipped.map(({ reason }) => reason))].map((reason, index) => {
    const names = skipped.filter((each) => each.reason === reason).map(({ name }) => name);
    return [index === 0 ? label : "", `${abbreviateNames(names)}: ${reason}`];
  });

/**
 * Limits the listed names, because a sweep of all scenarios has hundreds of checks. The JSON output
 * lists them all.
 */
const maxNames = 60;

export const abbreviateNames = (names: readonly string[]): string =>
  names.slice(0, maxNames).join(", ") +
  (names.length > maxNames ? ` and ${names.length - maxNames} more` : "");
