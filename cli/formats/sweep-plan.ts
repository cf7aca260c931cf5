/**
 * A sweep's plan specifies which seeds of which scenarios to run, and with which options. It is
 * plain data and is stored with the results.
 */

import { createHash } from "node:crypto";
import type { MatrixPlan, PlannedCell } from "../../properties/fault-matrix/matrix-types.ts";
import type { Variant, Variation } from "../../properties/results/study-result.ts";
import { listVariants } from "../../scenarios/engine/overrides/variants.ts";
import { toFileNamePart } from "../catalog/user-scenario/path.ts";
import { UsageError } from "../process/usage-error.ts";
import type { RunFile, SeedRange } from "./run-types.ts";

/** The options that determine a run, apart from its scenario and seed. */
export type SharedOptions = Pick<
  RunFile,
  | "changes"
  | "table"
  | "fileTables"
  | "load"
  | "weather"
  | "schedule"
  | "pct"
  | "for"
  | "mainOnly"
  | "maxEvents"
>;

export interface SweepPlan {
  /** Sorted by name. */
  readonly scenarios: readonly string[];
  readonly seeds: SeedRange;
  /**
   * The options shared by all runs. The field name is stored and hashed into folder names, so it
   * must not change.
   */
  readonly manner: SharedOptions & Partial<Pick<RunFile, "mode" | "workload">>;
  readonly vary?: Variation;
  /** Its cells are the variants, and already include the shared options. */
  readonly matrix?: MatrixPlan;
  /** Whether each run is repeated without faults. */
  readonly baseline?: true;
  readonly coverage?: true;
  /** Stop after this many consecutive runs without new coverage. */
  readonly untilPlateau?: number;
  /** Whether faults are derived from those of earlier runs that reached new coverage. */
  readonly guided?: true;
  readonly shard?: Shard;
  /** The value of `--systems`, if each run is a comparison. */
  readonly compared?: string;
  /** Set in stored results if a signal ended the search early. */
  readonly interrupted?: true;
  /** Set in stored results if the search stopped at its first failure. */
  readonly stoppedAtFailure?: true;
  /** Set when results with other defaults are read, and never stored. */
  readonly rerun?: RerunOptions;
}

/** The options that give today's commands the meaning that a stored sweep had. */
interface RerunOptions {
  /** For single runs. A point is absent if its scenario could not be read. */
  readonly points: readonly (Variant & {
    readonly scenario: string;
    readonly options: SweepPlan["manner"];
  })[];
  /** For the whole sweep, if all of its points need the same. */
  readonly shared?: SweepPlan["manner"] | undefined;
  /** The version to use for a command that has no such options. */
  readonly version: string;
}

export interface Shard {
  /** The shard's number, counting from 1. */
  readonly index: number;
  /** The total number of shards. */
  readonly of: number;
}

export interface SweepUnit {
  readonly scenario: string;
  readonly seed: number;
  /** Absent if the plan varies nothing. */
  readonly variant?: PlanVariant | undefined;
}

export interface PlanVariant extends Variant {
  /** The position among the plan's variants. */
  readonly index: number;
  readonly cell?: PlannedCell;
}

export function listPlanVariants({
  vary,
  baseline,
  matrix,
}: SweepPlan): readonly (PlanVariant | undefined)[] {
  if (matrix)
    return matrix.cells.map((cell, index) => ({ index, values: { file: cell.file }, cell }));
  return vary === undefined && !baseline
    ? [undefined]
    : listVariants(vary, baseline).map((each, index) => ({ index, ...each }));
}

/** A plan can have millions of runs, so they are computed on demand. */
export type UnitList = Pick<readonly SweepUnit[], "length" | "at">;

/**
 * Lists the runs of a plan in start order: the first seed of every scenario and variant, then the
 * second, and so on. A sweep that ends early has therefore covered all of them.
 */
export function listPlanUnits(plan: SweepPlan): UnitList {
  const { scenarios, seeds, shard = { index: 1, of: 1 } } = plan;
  const points = scenarios.flatMap((scenario) =>
    listPlanVariants(plan).map((variant) => ({ scenario, ...(variant && { variant }) })),
  );
  return {
    length: Math.floor((countPlannedRuns(plan) - shard.index) / shard.of) + 1,
    at(index) {
      const position = index * shard.of + shard.index - 1;
      const seed = seeds.first + Math.floor(position / points.length);
      return seed > seeds.last ? undefined : { seed, ...points[position % points.length]! };
    },
  };
}

/** Orders runs by scenario, and then by variant. */
export const comparePoints = (one: SweepUnit, other: SweepUnit): number =>
  Number(one.scenario > other.scenario) - Number(one.scenario < other.scenario) ||
  (one.variant?.index ?? 0) - (other.variant?.index ?? 0);

/** True if `one` starts before `other` in a plan that contains both. */
export const isBefore = (one: SweepUnit, other: SweepUnit): boolean =>
  (one.seed - other.seed || comparePoints(one, other)) < 0;

/** Returns the total number of runs across all shards. */
export const countPlannedRuns = (plan: SweepPlan): number =>
  plan.scenarios.length * listPlanVariants(plan).length * (plan.seeds.last - plan.seeds.first + 1);

/** Returns a unique key for a run. */
export const unitName = ({ scenario, seed, variant }: SweepUnit): string =>
  `${scenario} ${seed} ${variant?.index ?? 0}`;

/** Returns a folder name that is unique to the plan. */
export const planName = (plan: SweepPlan): string => {
  const first = plan.scenarios[0] ?? "nothing";
  const scenarioCount = plan.scenarios.length;
  const prefix = scenarioCount === 1 ? toFileNamePart(first) : `${scenarioCount}-scenarios`;
  const hash = createHash("sha256").update(JSON.stringify(plan)).digest("hex");
  return `${prefix}-${hash.slice(0, 8)}`;
};

/** Parses a shard such as "2/4", the second of four. */
export function parseShard(text: string): Shard {
  const [, index, shardCount] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const shard = { index: Number(index), of: Number(shardCount) };
  if (shard.index >= 1 && shard.index <= shard.of) return shard;
  throw new UsageError(
    `invalid --shard "${text}": expected the shard number and the number of shards, such as 2/4`,
  );
}
