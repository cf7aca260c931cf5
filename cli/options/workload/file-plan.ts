/** Turns the DynamoDB table and the workload of a scenario file into the options of a plan. */

import type { CapacityTargets } from "../../../properties/capacity/capacity-answer.ts";
import { shareText } from "../../../properties/outcome/number-text.ts";
import { type PlanOptions, withSharedCapacity } from "../../../scenarios/capacity/plan/options.ts";
import { planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import { hasOwnLength } from "../../../scenarios/engine/overrides/rate-schedule.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { getFileVariation, omitEdits } from "../../../scenarios/engine/study/variants.ts";
import { regionName } from "../../../scenarios/inputs/tables/table-topology.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { resolveAliases } from "../../../sim/parts/settings/resolve-aliases.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import type { UserTable } from "../../run-store/stored-table.ts";
import { UsageError, withRangeErrorsAsUsage, withUsageErrors } from "../../usage-error.ts";
import { missesTargets } from "../capacity-targets.ts";
import { previewCases } from "../settings.ts";

/** Returns the positions of the cases that run a table that a scenario file describes. */
export const listFileTables = ({ cases }: Scenario): readonly number[] =>
  cases.flatMap(({ table }, position) =>
    table?.workloadOptions && !table.isImplicit ? [position] : [],
  );

/** Returns a constant load without its length, and undefined for any other load. */
export function toEndlessLoad({
  length: _,
  ...load
}: WorkloadFlagValues): WorkloadFlagValues | undefined {
  const [phase, ...laterPhases] = parseWorkloadFlags(load).load.rate ?? [];
  if (laterPhases.length > 0 || phase?.from !== phase?.to) return undefined;
  return { ...load, ...(phase && { rate: load.rate!.split(":")[0]! }) };
}

/** A plan divides the reads evenly among Regions, which would understate those of a busier one. */
function getPlannedTable(scenario: Scenario, position: number) {
  const { table, topology = scenario.topology } = scenario.cases[position]!;
  const countClients = (region: string): number =>
    topology.zones
      .filter(({ name }) => name.startsWith(`${regionName(region)}-`))
      .reduce((sum, { clients = 0 }) => sum + clients, 0);
  const replicas = table!.regions?.filter((name) => name !== table!.strong?.witness);
  return new Set(replicas?.map(countClients)).size > 1 ? withSharedCapacity(table!) : table!;
}

/** @param options those of the command line, which override the file */
export function addFileOptions(
  options: PlanOptions,
  scenario: Scenario,
  position: number,
): PlanOptions {
  const { workloadOptions = {}, isImplicit: _, ...table } = getPlannedTable(scenario, position);
  const { load = {}, changes, workload, metrics } = options;
  const { length, writes, ...own } = workloadOptions;
  const { rate } = withUsageErrors(() => parseWorkloadFlags(load)).load;
  const merged = { ...own, ...(writes && !load.requests && { writes }), ...load };
  const timed = hasOwnLength(rate)
    ? merged
    : (toEndlessLoad(merged) ?? { ...merged, length: length! });
  // The deployment sets these itself, so a plan must not report them as the user's.
  const timeouts = table.strong ? ["client.timeout", ...Object.keys(crossRegionTimeouts)] : [];
  const unplanned = ["firstLeader", "bug", "client.maxConnections", ...timeouts];
  const settings = previewCases(scenario, {})
    [position]!.settings.filter(({ name, isDefault }) => !isDefault && !unplanned.includes(name))
    .map(({ name, value }) => [name, value]);
  return {
    ...options,
    ...(scenario.topology.placement === "fixed" && { placement: "fixed" }),
    table: { ...table, indexes: table.indexes.map(({ addedAt: _, ...index }) => index) },
    load: (workload ?? metrics) ? load : { ...timed, ...load },
    changes: {
      ...Object.fromEntries(settings),
      ...resolveAliases("dynamodb", omitEdits(changes ?? {}, scenario.file)),
    },
  };
}

export interface FilePlan {
  readonly options: PlanOptions;
  readonly table: UserTable;
  /** Sentences about the parts of the file that the plan leaves out or changes. */
  readonly warnings: readonly string[];
}

/**
 * Plans the case that decides the answer: one that misses a target, or else the most throttled.
 *
 * @throws UsageError if the file has no DynamoDB table, or if the options have another one
 */
export function planScenarioFile(
  given: PlanOptions,
  scenario: Scenario,
  targets: CapacityTargets = {},
): FilePlan {
  const { name, cases, file } = scenario;
  const positions = cases.flatMap(({ table }, index) => (table?.workloadOptions ? index : []));
  const unplanned = cases.find(({ table }) => table?.unplanned)?.table?.unplanned;
  if (positions.length === 0 && unplanned !== undefined)
    throw new UsageError(`a plan does not model the key ${unplanned} of ${name}: use quorate run`);
  if (positions.length === 0)
    throw new UsageError(`a plan models only dynamodb, which ${name} does not list under systems`);
  if (given.table)
    throw new UsageError(
      `--table cannot be combined with a scenario file: use the key table in ${name}`,
    );
  const ranked = (positions.length > 1 ? positions : [])
    .map((position) => {
      const options = addFileOptions(given, scenario, position);
      const plan = withRangeErrorsAsUsage(() => withUsageErrors(() => planCapacity(options)));
      const share = plan.throttledShare;
      return { position, share, isMiss: missesTargets(targets, share, plan) };
    })
    .sort((one, other) => Number(other.isMiss) - Number(one.isMiss) || other.share - one.share);
  const position = ranked[0]?.position ?? positions[0]!;
  const options = addFileOptions(given, scenario, position);
  const { table, expect, faults = scenario.faults } = cases[position]!;
  const noun = file?.hasCases ? "case" : "system";
  const shares = ranked.map((it) => `${cases[it.position]!.column?.name} ${shareText(it.share)}`);
  const omitted = [
    faults.length > 0 && "faults",
    Object.keys(getFileVariation(file, given.changes)).length > 0 && "vary",
    expect.some(({ property }) => property.name !== "serves-requests") && "expectations",
    ...cases.map(({ column }, other) => !positions.includes(other) && `${noun} ${column?.name}`),
  ].filter(Boolean);
  const { load = {}, workload, metrics } = options;
  const isExtended =
    !(workload ?? metrics ?? load.length) && !hasOwnLength(parseWorkloadFlags(load).load.rate);
  const warnings = [
    shares.length > 0 &&
      `This answer is for the ${noun} ${cases[position]!.column?.name}. Throttled requests by ${noun}: ${shares.join(", ")}.`,
    omitted.length > 0 && `A plan does not model these parts of ${name}: ${omitted.join(", ")}.`,
    ...table!.indexes.map(
      (index) =>
        index.addedAt !== undefined &&
        `The plan has GSI ${index.name} from the start, without its backfill.`,
    ),
    isExtended &&
      "The plan continues the file's constant load for a day; --length sets another duration.",
  ];
  return {
    options,
    table: { from: name, described: table! },
    warnings: warnings.filter((each) => each !== false),
  };
}
