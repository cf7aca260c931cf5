/** A sweep's results, and what lies beside them, as a page. */

import { join } from "node:path";
import { sweepPage } from "../../../reports/sweep/sweep-page.ts";
import type {
  FailureKind,
  SeedRun,
  SweepView,
  SweptScenario,
} from "../../../reports/sweep/sweep-view.ts";
import { operationText } from "../../../scenarios/engine/shrinking/operation-text.ts";
import { shareRange } from "../../failure-share.ts";
import { quoted, sweepCommand } from "../../run-store/replay-command.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import { commandFor, failuresOf, type Group, groupId } from "./groups.ts";
import type { Plan } from "./plan.ts";
import { inPlanOrder, type Results } from "./results-file.ts";
import type { SeedLine } from "./seed-line.ts";
import { summaryOf } from "./summary.ts";

/** What lies around a sweep's results. */
export interface Surroundings {
  /** The folder, as a user would type it. */
  readonly place: string;
  /** Shrunk scenarios by the names of their files in it. */
  readonly shrunk: ReadonlyMap<string, ScenarioFile>;
  /** Addresses of stored reports, seen from it, by their runs' fingerprints. */
  readonly reports: ReadonlyMap<string, string>;
}

export function pageOfSweep({ head, lines }: Results, around: Surroundings): string {
  const { groups, failureShare, ...summary } = summaryOf(head, lines);
  const { verdict, runs, planned, broken, idle, coverage, evidence } = summary;
  const places = new Map(groups.map((each, index) => [groupId(each.scenario, each), index]));
  const view: SweepView = {
    version: `${head.tool} ${head.version}`,
    command: sweepCommand(head),
    seeds: head.seeds,
    verdict,
    runs,
    planned,
    share: shareRange(broken, failureShare),
    scenarios: head.scenarios.map(
      (name): SweptScenario => ({
        name,
        replay: aroundSeed(name, head),
        runs: lines
          .filter(({ scenario }) => scenario === name)
          .map((line) => runView(line, places, around)),
      }),
    ),
    failures: groups.map((group) => failureView(group, around)),
    idle,
    ...(evidence && { evidence }),
    ...(coverage && { coverage: { ...coverage, growth: growthOf(lines) } }),
  };
  return sweepPage(view);
}

function runView(
  line: SeedLine,
  places: ReadonlyMap<string, number>,
  { reports }: Surroundings,
): SeedRun {
  const { scenario, seed, verdict, fingerprint, crash } = line;
  const page = reports.get(fingerprint);
  return {
    seed,
    result: crash === undefined ? verdict : "crash",
    failures: failuresOf(line).map((each) => places.get(groupId(scenario, each))!),
    ...(page === undefined ? {} : { page }),
  };
}

/** What commands for two seeds have in common. */
function aroundSeed(scenario: string, plan: Plan): readonly [string, string] {
  const [one, other] = [1, 2].map((seed) => commandFor({ scenario, seed }, plan)) as [
    string,
    string,
  ];
  const at = [...one].findIndex((_, index) => one[index] !== other[index]);
  return [one.slice(0, at), one.slice(at + 1)];
}

function failureView(group: Group, { place, shrunk }: Surroundings): FailureKind {
  const { kind, scenario, case: inCase, property, runs, seeds, shortest } = group;
  const found = [...shrunk].find(
    ([, file]) =>
      file.scenario === scenario &&
      file.seed === shortest.seed &&
      file.case === inCase &&
      file.breaks.property === property,
  );
  const least = found && {
    file: encodeURIComponent(found[0]),
    replay: `npx quorate replay ${quoted(join(place, found[0]))}`,
    operations: found[1].operations.map(operationText),
    faults: found[1].faults.map(({ says }) => says),
  };
  return {
    result: kind,
    scenario,
    case: inCase,
    property,
    runs,
    smallestSeed: seeds[0]!,
    soonest: shortest,
    ...(least && { shrunk: least }),
  };
}

/** How many features had been reached after each run. */
function growthOf(lines: readonly SeedLine[]): readonly number[] {
  let count = 0;
  return inPlanOrder(lines).map(({ reached = [] }) => (count += reached.length));
}
