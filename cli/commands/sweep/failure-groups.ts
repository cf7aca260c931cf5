/** Failures of the same check in the same case, which probably have one cause. */

import { isDeepStrictEqual } from "node:util";
import type { Variant } from "../../../properties/results/study-result.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Failure, SeedLine } from "../../formats/seed-line.ts";
import type { SweepPlan, SweepUnit } from "../../formats/sweep-plan.ts";
import { applyVariant } from "../../options/vary.ts";
import { formatSearchCommand, replayCommand } from "../../run-store/replay-command.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import { formatCellReplay } from "./matrix-output.ts";
import { compare, sortInPlanOrder } from "./results-file.ts";

export interface FailureGroup {
  readonly kind: "broken" | "unknown" | "crash";
  readonly scenario: string;
  /** Empty for a crash, which has no case. The `property` of a crash is its error message. */
  readonly case: string;
  readonly property: string;
  readonly label?: string;
  readonly runs: number;
  /** The first ten failing seeds. */
  readonly seeds: readonly number[];
  /** The run that failed earliest in simulated time, which is the easiest to debug. */
  readonly shortest: FailureExample;
  /**
   * The check that failed closer to the root cause, of which this failure is probably a
   * consequence. Absent if this check was the closest in any run.
   */
  readonly follows?: string;
}

interface FailureExample {
  readonly seed: number;
  readonly variant?: Variant;
  /** Simulated time in microseconds. */
  readonly at: number;
  readonly isMetric?: true;
  readonly reason: string;
  readonly replay: string;
  /** The faults that guided search chose for this run. */
  readonly faults?: readonly FaultSpec[];
}

export interface ShrunkGroup {
  readonly group: FailureGroup;
  readonly path: string;
  readonly file: ScenarioFile;
}

const maxSeeds = 10;

/**
 * Groups and sorts the failures of a sweep. Failures come before unknown results, causes before
 * consequences, and short examples before long ones.
 */
export function groupFailures(
  plan: SweepPlan,
  lines: readonly SeedLine[],
): readonly FailureGroup[] {
  const groups = new Map<string, FailureGroup>();
  for (const line of sortInPlanOrder(lines).toSorted((one, other) =>
    compare(one.scenario, other.scenario),
  )) {
    for (const failure of listRunFailures(line)) {
      const id = groupId(line.scenario, failure);
      groups.set(id, withFailure(groups.get(id), line, failure, plan));
    }
  }
  return [...groups.values()].sort(byImportance);
}

type ReplayedRun = Omit<SweepUnit, "variant"> & { readonly variant?: Variant | undefined };

type KindedFailure = Failure & Pick<FailureGroup, "kind">;

/** Returns a key that is the same for all failures in a group. */
export const groupId = (
  scenario: string,
  { kind, case: caseName, property }: Pick<FailureGroup, "kind" | "case" | "property">,
): string => JSON.stringify([scenario, kind, caseName, property]);

export function listRunFailures({ broken, unknown, crash }: SeedLine): readonly KindedFailure[] {
  return [
    ...(crash === undefined
      ? []
      : [{ kind: "crash" as const, case: "", property: crash, reason: crash, at: 0 }]),
    ...broken.map((failure) => ({ kind: "broken" as const, ...failure })),
    ...unknown.map((failure) => ({ kind: "unknown" as const, ...failure })),
  ];
}

function withFailure(
  group: FailureGroup | undefined,
  { scenario, seed, variant, faults, broken }: SeedLine,
  { kind, case: caseName, property, label, reason, at, isMetric }: KindedFailure,
  plan: SweepPlan,
): FailureGroup {
  const previousShortest = group?.shortest;
  const example = {
    seed,
    at,
    ...(isMetric && { isMetric }),
    reason,
    replay: formatReproCommand({ scenario, seed, variant }, plan),
    ...(variant && { variant }),
    ...(faults === undefined ? {} : { faults }),
  };
  const seeds = group?.seeds ?? [];
  // The first failed check of a case is the one closest to the root cause.
  const rootCause = broken.find((each) => each.case === caseName)?.property;
  const isConsequence = kind === "broken" && rootCause !== property;
  const follows = group === undefined ? rootCause : group.follows;
  return {
    kind,
    scenario,
    case: caseName,
    property,
    ...(label !== undefined && { label }),
    runs: (group?.runs ?? 0) + 1,
    seeds: seeds.length < maxSeeds && !seeds.includes(seed) ? [...seeds, seed] : seeds,
    shortest:
      previousShortest !== undefined && previousShortest.at <= at ? previousShortest : example,
    ...(isConsequence && follows !== undefined && { follows }),
  };
}

/**
 * Returns the command that reproduces a run. A guided run is reproduced by repeating the search
 * that chose its faults. The file of the shrunk run also contains those faults.
 */
export function formatReproCommand(unit: ReplayedRun, plan: SweepPlan, cellPath?: string): string {
  const { scenario, seed, variant } = unit;
  const { scenarios, seeds, manner, guided, matrix, rerun } = plan;
  if (guided)
    return formatWholeSweep(plan, (options) =>
      formatSearchCommand(scenarios, { first: seeds.first, last: seed }, options),
    );
  const point = rerun?.points.find(
    (each) =>
      each.scenario === scenario &&
      each.baseline === variant?.baseline &&
      isDeepStrictEqual(each.values, { ...variant?.values }),
  );
  const file = cellPath ?? variant?.values.file;
  const command = matrix
    ? formatCellReplay({ file: file!, seed }, manner, "", point?.options.changes)
    : formatUnitReplay(point ? { scenario, seed } : unit, point?.options ?? manner);
  return point ? command : command + formatVersionComment(plan);
}

/** Returns a command that repeats all runs of a sweep. */
export function formatWholeSweep(
  plan: SweepPlan,
  format: (options: SweepPlan["manner"]) => string,
): string {
  const shared = plan.rerun?.shared;
  return shared ? format(shared) : format(plan.manner) + formatVersionComment(plan);
}

const formatVersionComment = ({ rerun }: SweepPlan): string =>
  rerun ? ` # needs quorate ${rerun.version.replaceAll(/[^\w.-]/g, "")}` : "";

const kindsByImportance: readonly FailureGroup["kind"][] = ["crash", "broken", "unknown"];

const byImportance = (one: FailureGroup, other: FailureGroup): number =>
  kindsByImportance.indexOf(one.kind) - kindsByImportance.indexOf(other.kind) ||
  Number(one.follows !== undefined) - Number(other.follows !== undefined) ||
  one.shortest.at - other.shortest.at ||
  other.runs - one.runs;

export const formatUnitReplay = (
  { scenario, seed, variant }: ReplayedRun,
  options: SweepPlan["manner"],
): string => replayCommand({ scenario, seed, mode: "fast", ...applyVariant(options, variant) });
