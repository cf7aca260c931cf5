/** Turns names such as "cassandra:ONE" into the systems of a comparison. */

import {
  getSettingValues,
  getSystemChecks,
  getSystemDriver,
  type SystemUnderTest,
  underTest,
} from "../../properties/contracts/system-checks.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { System } from "../../sim/kernel/system.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { addLevelToName } from "../engine/level-label.ts";
import { isSound } from "../engine/overrides/under-random-faults.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import {
  adaptWorkload,
  type ConsistencyLevel,
  findIgnoringCase,
  listConsistencyLevels,
  parseConsistencyLevel,
  suggestLevel,
} from "../systems/registry/consistency-level.ts";
import type { ListedSystem } from "../systems/registry/database-entry.ts";
import {
  findDatabase,
  findListedSystem,
  listedSystems,
  singlePartitionName,
  systemNames,
} from "../systems/registry/databases.ts";
import {
  hasChecksInCode,
  hasOwnCases,
  listOwnCases,
  listWorkloads,
  runsOwnLoad,
  withoutColumnLevels,
} from "./base-case.ts";
import { type DeployedSystem, deploySystem } from "./deployments.ts";

/** A system that takes part in a comparison. */
export interface Contender extends DeployedSystem {
  /** The display name, such as "cassandra:ONE". */
  readonly name: string;
  /**
   * The system. If it has default settings and the user's scenario has a case for it, that case's
   * settings are used instead.
   */
  readonly system: SystemUnderTest;
  /** Consistency level of all requests. Defaults to the scenario's. */
  readonly level?: ConsistencyLevel;
  /** Setting overrides as strings. Client settings have the prefix "client.". */
  readonly settings?: Readonly<Record<string, string>>;
  /** The scenario's case that this contender stands for. It supplies the client settings. */
  readonly ownCase?: Case;
  /** Set if the level in the name replaces settings of `ownCase`. */
  readonly replacesSettings?: true;
}

/**
 * Loads the contenders for a list of `NAME` or `NAME:LEVEL`. Without a list, they are the cases of
 * a scenario file or of a user's scenario that has several, and otherwise
 * all databases and the scenario's own systems.
 *
 * @param defaultLevels returns the levels of a system, if there is no list
 * @throws RangeError with the nearest name for an unknown system or level
 */
export async function loadContenders(
  scenario: Scenario,
  specs: readonly string[] | undefined,
  defaultLevels: (listed: ListedSystem) => readonly string[] | undefined = ({ levels }) => levels,
): Promise<readonly Contender[]> {
  if (specs === undefined && comparesOwnCases(scenario))
    return [...listCaseContenders(scenario), ...(await listOmittedContenders(scenario))];
  const custom = listCustomSystems(scenario);
  const contenders: Contender[] = [];
  for (const spec of specs ?? [...custom, ...listedSystems].map(({ name }) => name)) {
    const entry = listCaseContenders(scenario).find(
      ({ name, ownCase }) => ownCase?.column && name.toLowerCase() === spec.toLowerCase(),
    );
    if (entry !== undefined) {
      contenders.push(entry);
      continue;
    }
    const [name = "", level] = spec.split(/:(.*)/s);
    const listed = findSystem(name, custom);
    if (hasOwnCases(scenario)) {
      contenders.push(...(await selectCases(scenario, spec, listed)));
      continue;
    }
    const loaded = await loadSystem(scenario, listed);
    // The list of all databases has families, and a column is named after the product that runs.
    const contender = specs ? loaded : { ...loaded, name: loaded.system.name };
    const levels = level === undefined ? (specs ? undefined : defaultLevels(listed)) : [level];
    // A case from a scenario file already has the level that the user chose.
    const keepsLevel = level === undefined && contender.ownCase?.column !== undefined;
    if (levels === undefined || keepsLevel) contenders.push(contender);
    else contenders.push(...levels.map((text) => withLevel(contender, listed, text)));
    const missing = (specs ?? levels) ? undefined : findMissingDefaultReads(scenario, contender);
    if (missing) contenders.push(withLevel(contender, listed, missing));
    if (level === undefined) contenders.push(...listMissingCases(scenario, contender, contenders));
  }
  return contenders;
}

/** Names each contender after the levels that the scenario's workload gives it. */
export function addLevelsToNames(
  scenario: Scenario,
  contenders: readonly Contender[],
): readonly Contender[] {
  if (hasOwnCases(scenario)) return contenders;
  const shared = withoutColumnLevels(scenario);
  return contenders.map((each) => {
    const { system, ownCase, obstacle } = each;
    const workloads = listWorkloads(ownCase?.column ? { ...scenario, compared: ownCase } : shared);
    const adapted = workloads.map((it) => adaptWorkload(it, {}, getSystemDriver(system)));
    const name = addLevelToName(each.name, system, adapted);
    if (obstacle || name === each.name) return each;
    return { ...each, name: contenders.some((it) => it.name === name) ? `${name} (2)` : name };
  });
}

export const hasOwnLevel = ({ level, replacesSettings, ownCase }: Contender): boolean =>
  !replacesSettings && (level === undefined || level === ownCase?.column?.level);

/** Adds a column for each case of the system whose checks would otherwise run in none. */
function listMissingCases(
  scenario: Scenario,
  { name, system }: Contender,
  present: readonly Contender[],
): readonly Contender[] {
  return listCaseContenders(scenario)
    .filter(
      ({ ownCase }) =>
        hasChecksInCode(ownCase!) &&
        isCaseOf(scenario, ownCase!, name, system) &&
        runsOwnLoad(scenario, ownCase!) &&
        !present.some((each) => each.ownCase === ownCase && hasOwnLevel(each)),
    )
    .map((each) =>
      present.some((it) => it.name === each.name)
        ? { ...each, name: `${each.name} (own case)` }
        : each,
    );
}

/** Cases can differ in anything, so none of them can stand for a system that the file lacks. */
async function selectCases(scenario: Scenario, spec: string, listed: ListedSystem) {
  const system = await listed.load([]);
  const all = listCaseContenders(scenario);
  const selected = all.filter(({ ownCase }) => isCaseOf(scenario, ownCase!, listed.name, system));
  if (selected.length > 0 && !spec.includes(":")) return selected;
  throw new RangeError(
    `${scenario.name} has no case "${spec}": expected ${all.map(({ name }) => name).join(", ")}; \`quorate run --system ${spec}\` moves every case to that system`,
  );
}

/** The product's default read level gets a column of its own, if it differs from the scenario's. */
function findMissingDefaultReads(scenario: Scenario, { system }: Contender): string | undefined {
  const { defaultReads, reads: levels } = getSystemDriver(system);
  if (defaultReads === undefined || levels[defaultReads] === levels.strong) return undefined;
  const differs = ({ reads = defaultReads }: Workload) => reads !== defaultReads;
  return listWorkloads(scenario).some(differs) ? defaultReads : undefined;
}

function comparesOwnCases(scenario: Scenario): boolean {
  if (scenario.isDemonstration || scenario.compared !== undefined) return false;
  const cases = listOwnCases(scenario);
  return cases.length > 1 || cases[0]?.column !== undefined;
}

function findSystem(name: string, custom: readonly ListedSystem[] = []): ListedSystem {
  const own = custom.find((each) => each.name.toLowerCase() === name.toLowerCase());
  if (own !== undefined) return own;
  const listed = findListedSystem(name.toLowerCase());
  if (listed !== undefined) return { ...listed, name: name.toLowerCase() };
  const names = [...custom.map((each) => each.name), ...systemNames];
  throw new RangeError(`unknown system "${name}"${didYouMean(name, names)}`);
}

function listCaseContenders(scenario: Scenario): readonly Contender[] {
  const counts = new Map<string, number>();
  return listOwnCases(scenario).map((ownCase) => {
    const { system, name: caseName, column } = ownCase;
    const name = column?.name ?? [system.name, caseName ?? []].flat().join(":");
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return fromCase(count === 1 ? name : `${name} (${count})`, ownCase);
  });
}

const listOmittedContenders = ({ omitted = [] }: Scenario): Promise<readonly Contender[]> =>
  Promise.all(
    omitted.map(async ({ name, reason }) => {
      const system = await findSystem(name.split(/[: ]/)[0]!).load([]);
      return { name, system, deployment: {}, obstacle: reason };
    }),
  );

const fromCase = (name: string, ownCase: Case): Contender => ({
  name,
  system: toSystemUnderTest(ownCase.system),
  ownCase,
  ...(ownCase.column?.level && { level: ownCase.column.level }),
});

const toSystemUnderTest = (system: System): SystemUnderTest =>
  "checks" in system
    ? (system as SystemUnderTest)
    : underTest(system, getSystemChecks(system), getSystemDriver(system));

async function loadSystem(scenario: Scenario, listed: ListedSystem): Promise<Contender> {
  const { name } = listed;
  const system = await listed.load([]);
  const ownCase = listOwnCases(scenario).find((each) => isCaseOf(scenario, each, name, system));
  return ownCase === undefined
    ? { name, ...(await deploySystem(scenario, listed)) }
    : fromCase(name, ownCase);
}

/** Whether a case runs the named system. "postgres" excludes MySQL; "relational" matches both. */
function isCaseOf(scenario: Scenario, own: Case, name: string, system: System): boolean {
  const family = getSystemFamily(system.name);
  if (getSystemFamily(own.system.name) !== family) return false;
  const isSingleGroup = getSystemDriver(own.system).ignoresSortKeys === true;
  if (name === singlePartitionName) return isSingleGroup;
  // In a program, `dynamodb()` is the user's own setup. A file calls it `dynamodb-partition`.
  if (name === family) return !isSingleGroup || scenario.cases[0]?.column === undefined;
  return own.system.name === system.name;
}

function listCustomSystems(scenario: Scenario): readonly ListedSystem[] {
  const custom = new Map<string, ListedSystem>();
  for (const { system } of scenario.cases.filter(isSound)) {
    const { name } = system;
    if (findDatabase(name) || custom.has(name)) continue;
    custom.set(name, { name, load: async () => toSystemUnderTest(system) });
  }
  return [...custom.values()];
}

/** A level is either a named set of system-wide settings or a per-request consistency level. */
function withLevel(contender: Contender, listed: ListedSystem, text: string): Contender {
  const { settings = {} } = listed;
  const { name, system } = contender;
  const setting = findIgnoringCase(settings, text);
  if (setting !== undefined) {
    const changes = settings[setting]!;
    const values = getSettingValues(system);
    const replacesSettings = Object.entries(changes).some(([key, value]) => values[key] !== value);
    return {
      ...contender,
      name: `${name}:${setting}`,
      settings: changes,
      ...(replacesSettings && { replacesSettings }),
    };
  }
  const driver = getSystemDriver(system);
  const level = parseConsistencyLevel(text, driver);
  // A string result is the name of a level that the system does not have.
  if (typeof level !== "string") return { ...contender, name: `${name}:${text}`, level };
  const known = listConsistencyLevels(driver, listed);
  throw new RangeError(`${name} has no consistency level "${level}"${suggestLevel(level, known)}`);
}
