/** What the runs of a sweep amount to. A function of its lines alone. */

import type { SearchEvidence } from "../../../properties/evidence.ts";
import type { Verdict } from "../../../properties/property.ts";
import { decideSearch } from "../../../scenarios/engine/search-verdict.ts";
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
  const counts = countOf(lines);
  const crashes = lines.flatMap(({ crash }) => crash ?? []);
  const crashedInUserCode = lines.filter(({ inUserCode }) => inUserCode).length;
  const { verdict, evidence, blocked, idle, emptyReason } = decideSearch(lines);
  return {
    verdict,
    sentence:
      emptyReason ??
      (verdict === "holds" && blocked > 0
        ? `no check failed in any of ${counted(lines.length, "run")}; faults left nothing to check in ${blocked}.`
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

type Counts = Omit<ScenarioCount, "scenario">;

function countOf(lines: readonly SeedLine[]): Counts {
  const runs = lines.length;
  const broken = lines.filter(({ verdict }) => verdict === "broken").length;
  const unknown = lines.filter(({ verdict }) => verdict === "unknown").length;
  return { runs, broken, unknown, failureShare: failureShare(broken, runs) };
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
