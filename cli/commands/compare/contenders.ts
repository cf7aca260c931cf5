import {
  getSystemDriver,
  type SystemUnderTest,
  underTest,
} from "../../../properties/system-checks.ts";
import type { Contender } from "../../../scenarios/comparison/compare.ts";
import {
  listConsistencyLevels,
  parseConsistencyLevel,
} from "../../../scenarios/comparison/consistency-level.ts";
import { isSound } from "../../../scenarios/engine/overrides/under-random-faults.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import {
  type ListedSystem,
  listedSystems,
  type QueriedIndex,
} from "../../../scenarios/systems/databases.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Loads the contenders, which are the systems to compare, each at one consistency level. It loads
 * only the systems named in a flag such as `--systems dynamodb,cassandra:ONE`, or all systems by
 * default. A system with several consistency levels is compared at each of its default levels
 * unless one is specified. A user's scenario may add a system of its own.
 *
 * @param defaultLevels returns the levels for a system that was named without one
 *
 * @throws UsageError with the nearest name for an unknown system or level
 */
export async function loadContenders(
  scenario: Scenario,
  systemsFlag: string | undefined,
  defaultLevels: (listed: ListedSystem) => readonly string[] | undefined = ({ levels }) => levels,
): Promise<readonly Contender[]> {
  const known = [...listCustomSystems(scenario), ...listedSystems];
  const names = known.map(({ name }) => name);
  const contenders: Contender[] = [];
  for (const systemSpec of systemsFlag === undefined
    ? names
    : splitSystemNames(systemsFlag, names)) {
    const [name = "", level] = systemSpec.split(/:(.*)/s);
    const listed = known.find((each) => each.name.toLowerCase() === name.toLowerCase());
    if (listed === undefined)
      throw new UsageError(`unknown system "${name}"${didYouMean(name, names)}`);
    contenders.push(
      ...createContenders(
        listed,
        await listed.load(listQueriedIndexes(scenario)),
        level === undefined ? defaultLevels(listed) : [level],
      ),
    );
  }
  const contenderNames = contenders.map(({ name }) => name);
  const duplicate = contenderNames.find((name, index) => contenderNames.indexOf(name) !== index);
  if (duplicate === undefined) return contenders;
  throw new UsageError(`--systems lists ${duplicate} twice: expected each system only once`);
}

/** Returns the indexes that the compared workload queries. */
function listQueriedIndexes({ compared, workload }: Scenario): readonly QueriedIndex[] {
  const comparedWorkload = compared?.workload ?? workload;
  const index =
    comparedWorkload !== undefined && "queries" in comparedWorkload
      ? comparedWorkload.queries?.index
      : undefined;
  if (index?.by === undefined) return [];
  const { table } = comparedWorkload!;
  return [{ name: index.name, key: index.by, ...(table === undefined ? {} : { table }) }];
}

/**
 * Returns the systems that the scenario defines and that are not built in. Only cases with no
 * injected bug and no expected invariant failure (`isSound`) are considered.
 */
function listCustomSystems({ cases }: Scenario): readonly ListedSystem[] {
  const custom = new Map<string, ListedSystem>();
  for (const { system } of cases.filter(isSound)) {
    const { name } = system;
    if (listedSystems.some((listed) => listed.name === name) || custom.has(name)) continue;
    const { checks = { invariants: [] } } = system as Partial<SystemUnderTest>;
    custom.set(name, {
      name,
      load: async () => underTest(system, checks, getSystemDriver(system)),
    });
  }
  return [...custom.values()];
}

function splitSystemNames(systemsFlag: string, names: readonly string[]): readonly string[] {
  const words = systemsFlag.split(",").map((systemSpec) => systemSpec.trim());
  if (words.every((systemSpec) => systemSpec !== "")) return words;
  throw new UsageError(
    `invalid --systems "${systemsFlag}": expected comma-separated names, such as ${names.join(",")}`,
  );
}

function createContenders(
  listed: ListedSystem,
  system: SystemUnderTest,
  levels: readonly string[] | undefined,
): readonly Contender[] {
  const { name } = listed;
  return levels === undefined
    ? [{ name, system }]
    : levels.map((text) => createContenderAtLevel(listed, system, text));
}

/**
 * Creates a contender for the level named `text`. A level is either a named set of system-wide
 * settings or a per-request consistency level.
 */
function createContenderAtLevel(
  { name, settings = {} }: ListedSystem,
  system: SystemUnderTest,
  text: string,
): Contender {
  const setting = Object.keys(settings).find((each) => each.toLowerCase() === text.toLowerCase());
  if (setting !== undefined)
    return { name: `${name}:${setting}`, system, changes: settings[setting]! };
  const driver = getSystemDriver(system);
  const level = parseConsistencyLevel(text, driver);
  // A string result is the name of a level that the system does not have.
  if (typeof level !== "string") return { name: `${name}:${text}`, system, level };
  const known = [...Object.keys(settings), ...listConsistencyLevels(driver)];
  throw new UsageError(`${name} has no consistency level "${level}"${didYouMean(level, known)}`);
}
