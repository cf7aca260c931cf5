import { driverOf, type SystemUnderTest, underTest } from "../../../properties/system-checks.ts";
import { levelNamed, levelsOf } from "../../../scenarios/comparison/at-level.ts";
import type { Contender } from "../../../scenarios/comparison/compare.ts";
import { isSound } from "../../../scenarios/engine/overrides/under-random-faults.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import {
  type AskedIndex,
  type ListedSystem,
  listedSystems,
} from "../../../scenarios/systems/databases.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Loads the systems of `--systems dynamodb,cassandra:ONE`, or all that there are, and no other. One whose
 * requests have several consistency levels takes part at each of its usual ones, unless one is named. A
 * scenario of somebody's own may have a system that is nowhere else.
 *
 * @param usual at which levels a system takes part for which none is named
 * @throws UsageError with the nearest name for a system or a level that there is not
 */
export async function loadContenders(
  scenario: Scenario,
  given: string | undefined,
  usual: (listed: ListedSystem) => readonly string[] | undefined = ({ levels }) => levels,
): Promise<readonly Contender[]> {
  const known = [...ownSystems(scenario), ...listedSystems];
  const names = known.map(({ name }) => name);
  const contenders: Contender[] = [];
  for (const word of given === undefined ? names : wordsOf(given, names)) {
    const [name = "", level] = word.split(/:(.*)/s);
    const listed = known.find((each) => each.name.toLowerCase() === name.toLowerCase());
    if (listed === undefined)
      throw new UsageError(`unknown system "${name}"${didYouMean(name, names)}`);
    contenders.push(
      ...contendersOf(
        listed,
        await listed.load(indexesOf(scenario)),
        level === undefined ? usual(listed) : [level],
      ),
    );
  }
  const asked = contenders.map(({ name }) => name);
  const twice = asked.find((name, index) => asked.indexOf(name) !== index);
  if (twice === undefined) return contenders;
  throw new UsageError(`--systems names ${twice} twice: expected each once`);
}

/** Indexes by which the compared requests ask. */
function indexesOf({ compared, workload }: Scenario): readonly AskedIndex[] {
  const asking = compared?.workload ?? workload;
  const index = asking !== undefined && "queries" in asking ? asking.queries?.index : undefined;
  if (index?.by === undefined) return [];
  const { table } = asking!;
  return [{ name: index.name, key: index.by, ...(table === undefined ? {} : { table }) }];
}

/** Systems that only this scenario has. */
function ownSystems({ cases }: Scenario): readonly ListedSystem[] {
  const own = new Map<string, ListedSystem>();
  for (const { system } of cases.filter(isSound)) {
    const { name } = system;
    if (listedSystems.some((listed) => listed.name === name) || own.has(name)) continue;
    const { checks = { invariants: [] } } = system as Partial<SystemUnderTest>;
    own.set(name, { name, load: async () => underTest(system, checks, driverOf(system)) });
  }
  return [...own.values()];
}

function wordsOf(given: string, names: readonly string[]): readonly string[] {
  const words = given.split(",").map((word) => word.trim());
  if (words.every((word) => word !== "")) return words;
  throw new UsageError(
    `--systems is "${given}": expected names with commas between them, such as ${names.join(",")}`,
  );
}

function contendersOf(
  listed: ListedSystem,
  system: SystemUnderTest,
  levels: readonly string[] | undefined,
): readonly Contender[] {
  const { name } = listed;
  return levels === undefined
    ? [{ name, system }]
    : levels.map((text) => contenderAt(listed, system, text));
}

function contenderAt(
  { name, settings = {} }: ListedSystem,
  system: SystemUnderTest,
  text: string,
): Contender {
  const setting = Object.keys(settings).find((each) => each.toLowerCase() === text.toLowerCase());
  if (setting !== undefined)
    return { name: `${name}:${setting}`, system, changes: settings[setting]! };
  const driver = driverOf(system);
  const level = levelNamed(text, driver);
  if (typeof level !== "string") return { name: `${name}:${text}`, system, level };
  const known = [...Object.keys(settings), ...levelsOf(driver)];
  throw new UsageError(`${name} has no consistency level "${level}"${didYouMean(level, known)}`);
}
