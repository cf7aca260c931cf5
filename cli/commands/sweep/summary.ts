/** What the runs of a sweep amount to. A function of its lines alone. */

import {
  EvidenceTotals,
  explainEmptySearch,
  type SearchEvidence,
} from "../../../properties/evidence.ts";
import type { Verdict } from "../../../properties/property.ts";
import { worst } from "../../../scenarios/engine/runner/judge.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import { type FailureShare, failureShare } from "../../failure-share.ts";
import { type Coverage, coverageOf } from "./coverage.ts";
import { type Group, groupsOf } from "./groups.ts";
import { type Plan, sizeOf } from "./plan.ts";
import type { Place, SeedLine } from "./seed-line.ts";

/** `quorate sweep --json` and `summary.json`. */
export interface Summary {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** How many were judged, and how many the plan has, all shards together. */
  readonly runs: number;
  readonly planned: number;
  readonly broken: number;
  readonly unknown: number;
  readonly crashed: number;
  /** How many of the crashes came from the user's scenario or protocol. Absent if none did. */
  readonly crashedInUserCode?: number;
  /** 95 % confidence: of all seeds, the share on which a check breaks. */
  readonly failureShare: FailureShare;
  readonly events: number;
  /** Absent if no run recorded any, as in results stored by version 0.1.0. */
  readonly evidence?: SearchEvidence;
  readonly scenarios: readonly ScenarioCount[];
  /** Failures of one kind together, the shortest first. */
  readonly groups: readonly Group[];
  /** What runs came to; absent: not asked for. */
  readonly coverage?: Coverage;
  /** Control runs that broke on no seed, and so have shown nothing. */
  readonly idle: readonly (Place & { readonly scenario: string })[];
}

export interface ScenarioCount {
  readonly scenario: string;
  readonly runs: number;
  readonly broken: number;
  readonly unknown: number;
  readonly failureShare: FailureShare;
}

export function summaryOf(plan: Plan, lines: readonly SeedLine[]): Summary {
  const groups = groupsOf(plan, lines);
  const idle = idleIn(lines);
  const counts = countOf(lines);
  const crashes = lines.flatMap(({ crash }) => crash ?? []);
  const crashedInUserCode = lines.filter(({ inUserCode }) => inUserCode).length;
  const totals = new EvidenceTotals();
  for (const line of lines) if (line.evidence !== undefined) totals.add(line.evidence);
  const evidence = totals.summarize();
  const blocked = listBlockedRuns(lines);
  const verdict = verdictOf(
    lines.filter((line) => !blocked.includes(line)),
    idle.length > 0,
  );
  const empty = verdict === "holds" ? explainEmptySearch(evidence) : undefined;
  return {
    verdict: empty === undefined ? verdict : "unknown",
    sentence:
      empty ??
      (verdict === "holds" && blocked.length > 0
        ? `no check failed in any of ${counted(lines.length, "run")}; faults left nothing to check in ${blocked.length}.`
        : sentenceOf(counts, idle, crashes)),
    planned: sizeOf(plan),
    ...counts,
    crashed: crashes.length,
    ...(crashedInUserCode > 0 && { crashedInUserCode }),
    events: lines.reduce((sum, { events }) => sum + events, 0),
    ...(evidence.runs > 0 && { evidence }),
    scenarios: plan.scenarios.map((scenario) => ({
      scenario,
      ...countOf(lines.filter((line) => line.scenario === scenario)),
    })),
    groups,
    ...(plan.coverage ? { coverage: coverageOf(lines) } : {}),
    idle,
  };
}

export function sweepExitCode({ verdict, crashed, crashedInUserCode = 0 }: Summary): ExitCode {
  if (crashed > crashedInUserCode) return exitCode.crash;
  return crashed > 0 ? exitCode.usage : exitCode[verdict];
}

/**
 * Random faults occasionally stop a system before it does anything. Such a run is unknown, but it does not decide
 * the verdict of a search in which at least 99% of the scenario's runs were checked.
 */
function listBlockedRuns(lines: readonly SeedLine[]): readonly SeedLine[] {
  const blocked = lines.filter(
    ({ verdict, unknown, evidence }) =>
      verdict === "unknown" &&
      (evidence?.faults ?? 0) > 0 &&
      unknown.length > 0 &&
      unknown.every(({ property }) => property === "system-checked"),
  );
  const count = (among: readonly SeedLine[], scenario: string): number =>
    among.filter((line) => line.scenario === scenario).length;
  const scenarios = [...new Set(blocked.map(({ scenario }) => scenario))];
  return scenarios.every((name) => 100 * count(blocked, name) <= count(lines, name)) ? blocked : [];
}

type Counts = Omit<ScenarioCount, "scenario">;

function countOf(lines: readonly SeedLine[]): Counts {
  const runs = lines.length;
  const broken = lines.filter(({ verdict }) => verdict === "broken").length;
  const unknown = lines.filter(({ verdict }) => verdict === "unknown").length;
  return { runs, broken, unknown, failureShare: failureShare(broken, runs) };
}

const verdictOf = (lines: readonly SeedLine[], hasIdle: boolean): Verdict =>
  worst([...lines.map(({ verdict }) => verdict), ...(hasIdle ? ["unknown" as const] : [])]);

function idleIn(lines: readonly SeedLine[]): Summary["idle"] {
  const idle = new Map<string, Summary["idle"][number]>();
  const name = (scenario: string, place: Place): string =>
    JSON.stringify([scenario, place.case, place.property]);
  for (const line of lines) {
    for (const place of line.idle) {
      idle.set(name(line.scenario, place), { scenario: line.scenario, ...place });
    }
  }
  for (const { scenario, shown } of lines) {
    for (const place of shown) idle.delete(name(scenario, place));
  }
  return [...idle.values()];
}

function sentenceOf(
  { runs, broken, unknown }: Counts,
  [idle]: Summary["idle"],
  crashes: readonly string[],
): string {
  if (runs === 0) return "nothing was run.";
  if (broken > 0) return `a check failed in ${broken} of ${counted(runs, "run")}.`;
  if (crashes.length > 0)
    return `${crashes.length} of ${counted(runs, "run")} threw an exception, first ${crashes[0]}`;
  if (unknown > 0) return `a check could not be judged in ${unknown} of ${counted(runs, "run")}.`;
  if (idle !== undefined) {
    return `${idle.property} was expected to fail in ${idle.scenario}, and failed on no seed.`;
  }
  return `no check failed in any of ${counted(runs, "run")}.`;
}
