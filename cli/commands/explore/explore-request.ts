import type { UncheckedExpectation } from "../../../properties/results/verdict.ts";
import { isImplicit } from "../../../properties/results/verdict.ts";
import type { ExploreOptions } from "../../../scenarios/engine/model-checker/explore.ts";
import {
  buildSmallGroup,
  type ExplorableGroup,
} from "../../../scenarios/engine/model-checker/small-group.ts";
import { isRequiredCase } from "../../../scenarios/engine/overrides/expectation-rule.ts";
import {
  isOwn,
  listOmitted,
  toUnchecked,
} from "../../../scenarios/engine/overrides/own-expectations.ts";
import { isPath } from "../../../scenarios/engine/overrides/variants.ts";
import { resolveScenario, type Scenario } from "../../../scenarios/engine/scenario.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import type { ParameterFlag } from "../../options/parameter-flag.ts";
import { type Changes, checkChanges, readChanges } from "../../options/settings.ts";
import { UsageError, withRangeErrorsAsUsage } from "../../process/usage-error.ts";
import { formatTableArgs } from "../../run-store/replay-command.ts";
import type { OutputFlags } from "../command.ts";

export interface ExploreFlags extends OutputFlags, ParameterFlag {
  readonly machines?: string;
  readonly operations?: string;
  readonly writes?: string;
  /** The maximum number of link or disk stalls, or "any". */
  readonly delays?: string;
  /** The maximum total number of timer firings. */
  readonly firings?: string;
  readonly crashes?: string;
  readonly drops?: string;
  readonly bug?: string;
  readonly set?: readonly string[];
  readonly depth?: string;
  readonly states?: string;
  readonly order: "sent" | "any";
}

export interface ExploreRequest {
  readonly scenario: string;
  /** The seed whose system is explored, if the scenario generates one for each seed. */
  readonly generatedFrom?: number;
  readonly group: ExplorableGroup;
  readonly options: ExploreOptions;
  readonly changes: Changes;
  readonly flags: ExploreFlags;
  readonly replay: string;
  /** Describes the requirements that the search does not check. If set, a pass is unknown. */
  readonly unchecked: string | undefined;
  /** The user's other expectations that it does not check. */
  readonly skipped: readonly UncheckedExpectation[];
}

/** The default limit on the number of states. More states would need over 2 GB of memory. */
const defaultMaxStates = 20_000_000;
const unlimitedDepth = 1e6;

/**
 * Validates the flags and builds the replica group. `group.deployment` is set if the group is a
 * whole deployment, such as a user's protocol, which has different defaults.
 *
 * @throws UsageError for invalid input
 */
export function readExploration(scenario: Scenario, flags: ExploreFlags): ExploreRequest {
  const { set = [], bug, order } = flags;
  const changes = readChanges([...set, ...(bug === undefined ? [] : [`bug=${bug}`])], scenario);
  const path = Object.keys(changes).find(isPath);
  if (path !== undefined) throw new UsageError(`explore takes settings, but ${path} is a path`);
  checkChanges(scenario, changes);
  const machines = parseCount("--machines", flags.machines, { min: 2, max: 7, defaultValue: 3 });
  const group = buildGroup(scenario, flags.machines === undefined ? undefined : machines, changes);
  const defaultValue = group.deployment === undefined ? 2 : 3;
  const operations = parseCount("--operations", flags.operations, {
    min: 0,
    max: 16,
    defaultValue,
  });
  const options: ExploreOptions = {
    operations,
    ...readWrites(group, operations, flags.writes),
    bounds: {
      ...readDelays(group, flags.delays),
      firings: parseCount("--firings", flags.firings, { min: 0, max: 100, defaultValue: 1 }),
      crashes: parseCount("--crashes", flags.crashes, { min: 0, max: 100, defaultValue: 0 }),
      losses: parseCount("--drops", flags.drops, { min: 0, max: 100, defaultValue: 0 }),
    },
    limit: {
      depth: parseCount("--depth", flags.depth, {
        min: 0,
        max: unlimitedDepth,
        defaultValue: unlimitedDepth,
      }),
      states: parseCount("--states", flags.states, {
        min: 1,
        max: 1e8,
        defaultValue: defaultMaxStates,
      }),
    },
    order,
  };
  if (options.bounds.crashes > 0 && countMachines(group) < group.players.length) {
    throw new UsageError(
      `--crashes needs one role per machine, but roles of ${scenario.name} share a machine`,
    );
  }
  validateMachineCount(scenario, group, flags.machines);
  const requested = { scenario: scenario.name, group, changes };
  return {
    ...requested,
    ...(scenario.generate && { generatedFrom: scenario.seeds.first }),
    options,
    flags,
    replay: formatReplayCommand({ ...requested, options, flags }),
    unchecked: describeUnchecked(scenario),
    skipped: listSkipped(scenario, group),
  };
}

function describeUnchecked({ cases: [first, ...others] }: Scenario): string | undefined {
  if (others.some((each) => isRequiredCase(each))) return "only the first case was explored";
  const names = first!.expect
    .filter(({ isRequired, property }) => isRequired && !isImplicit(property))
    .map(({ property }) => property.label ?? property.name);
  return names.length === 0 ? undefined : `the search does not check "${names.join('", "')}"`;
}

function listSkipped({ cases }: Scenario, { deployment }: ExplorableGroup) {
  const skipped = cases[0]!.expect
    .filter((each) => isOwn(each) && !each.isRequired)
    .map((each) => toUnchecked(each, "the model checker has its own checks"))
    .filter(({ name }) => !(deployment && name === "linearizable"));
  return [...skipped, ...listOmitted(cases, cases.slice(0, 1))];
}

export const countMachines = ({ deployment, players: roles }: ExplorableGroup): number =>
  deployment?.machines ?? roles.length;

function readWrites(
  { deployment }: ExplorableGroup,
  operations: number,
  text: string | undefined,
): { writes?: number } {
  if (deployment !== undefined) {
    return {
      writes: parseCount("--writes", text, {
        min: 0,
        max: operations,
        defaultValue: Math.floor(operations / 2),
      }),
    };
  }
  if (text === undefined) return {};
  throw new UsageError(
    "--writes does not apply to a system that defines its own clients; use --operations",
  );
}

/**
 * Reads `--delays`. The default is 2 for a whole deployment and no bound otherwise. Without a delay
 * bound, three operations of a quorum protocol have too many orderings to explore completely.
 */
function readDelays(
  { deployment }: ExplorableGroup,
  text: string | undefined,
): { delays?: number } {
  if (text === "any" || (text === undefined && deployment === undefined)) return {};
  return { delays: parseCount("--delays", text, { min: 0, max: 100, defaultValue: 2 }) };
}

/**
 * Rejects a `--machines` value that the system ignores. Otherwise the user could mistake a verdict
 * on one machine for a verdict on five.
 */
function validateMachineCount(
  { name }: Scenario,
  group: ExplorableGroup,
  machinesFlag: string | undefined,
): void {
  if (machinesFlag === undefined || Number(machinesFlag) === countMachines(group)) return;
  const size = countOf(countMachines(group), "machine");
  throw new UsageError(
    `invalid --machines "${machinesFlag}": the system in ${name} always has ${size}; omit --machines`,
  );
}

function buildGroup(
  scenario: Scenario,
  machines: number | undefined,
  changes: Changes,
): ExploreRequest["group"] {
  return withRangeErrorsAsUsage(() => {
    const resolved = resolveScenario(scenario, { seed: scenario.seeds.first, changes });
    return buildSmallGroup(resolved, machines, changes);
  });
}

function formatReplayCommand({
  scenario,
  group,
  flags,
  options: { operations, writes, bounds, limit, order },
  changes,
}: Omit<ExploreRequest, "replay" | "unchecked" | "skipped">): string {
  const words = ["npx", "quorate", "explore", scenario];
  const needsMachinesFlag =
    group.deployment === undefined ? !group.isFixed : flags.machines !== undefined;
  if (needsMachinesFlag) words.push("--machines", `${countMachines(group)}`);
  words.push("--operations", `${operations}`);
  if (writes !== undefined) words.push("--writes", `${writes}`);
  const delays = bounds.delays ?? flags.delays;
  if (delays !== undefined) words.push("--delays", `${delays}`);
  words.push("--firings", `${bounds.firings}`);
  if (bounds.crashes > 0) words.push("--crashes", `${bounds.crashes}`);
  if (bounds.losses > 0) words.push("--drops", `${bounds.losses}`);
  if (limit.depth < unlimitedDepth) words.push("--depth", `${limit.depth}`);
  if (limit.states !== defaultMaxStates) words.push("--states", `${limit.states}`);
  if (order !== "sent") words.push("--order", order);
  for (const [name, value] of Object.entries(changes)) words.push("--set", `${name}=${value}`);
  words.push(...formatTableArgs({ fileTables: flags.fileTables }));
  return words.map(shellQuote).join(" ");
}

function parseCount(
  flag: string,
  text: string | undefined,
  {
    min,
    max,
    defaultValue,
  }: { readonly min: number; readonly max: number; readonly defaultValue: number },
): number {
  if (text === undefined) return defaultValue;
  const count = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
  if (count >= min && count <= max) return count;
  throw new UsageError(`invalid ${flag} "${text}": expected an integer from ${min} to ${max}`);
}
