/** Selects what a comparison uses from a scenario. The base case supplies the workload and faults. */

import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { type Workload, withDefaultTable } from "../../sim/client/workload/workload.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { decideExpectation } from "../engine/overrides/expectation-rule.ts";
import { isOwn } from "../engine/overrides/own-expectations.ts";
import { isSound } from "../engine/overrides/under-random-faults.ts";
import type { Case, Scenario } from "../engine/scenario.ts";

/** True if each case is a column with its own workload and faults. */
export const hasOwnCases = ({ file, isDemonstration }: Scenario): boolean =>
  file?.hasCases === true && !isDemonstration;

/**
 * Returns the case that supplies the workload and the faults. If a demonstration is about one
 * database, it is the case that the headline of `run` describes.
 */
export function findBaseCase(scenario: Scenario): Case {
  const { compared, cases, lead, comparedQuestion } = scenario;
  // The scenario's own workload is that of its first case.
  if (hasOwnCases(scenario)) return compared ?? cases[0]!;
  const soundCases = cases.filter(isSound);
  const leadName =
    scenario.isDemonstration && comparedQuestion === undefined ? lead?.cases?.[0] : undefined;
  const leadCase = soundCases.find(({ name, system }) => (name ?? system.name) === leadName);
  return compared ?? leadCase ?? soundCases[0] ?? cases[0]!;
}

const listTunedSettings = ({ system }: Case): readonly string[] =>
  system.settings
    .filter(({ name, isDefault }) => !isDefault && name !== "firstLeader")
    .map(({ name, value }) => `${name}=${value}`);

/**
 * True if a demonstration is about the setup of its own database, which then keeps its settings,
 * machines and faults. DynamoDB with default settings is no special setup.
 */
export function hasOwnSetup(scenario: Scenario): boolean {
  if (!scenario.isDemonstration || scenario.comparedQuestion !== undefined) return false;
  const base = findBaseCase(scenario);
  return base.system.name !== "dynamodb" || listTunedSettings(base).length > 0;
}

/**
 * Returns the scenario's question if it applies to all of the databases that run. The question of a
 * file is about the databases that it lists.
 */
export function findSharedQuestion(
  scenario: Scenario,
  contenders: readonly { readonly unlisted?: object; readonly obstacle?: string }[],
): string | undefined {
  if (scenario.isDemonstration) return scenario.comparedQuestion;
  return contenders.some(({ unlisted, obstacle }) => unlisted && !obstacle)
    ? undefined
    : scenario.question;
}

/** Lists the base case's workload and those of its tenants. */
export function listWorkloads(scenario: Scenario): readonly Workload[] {
  const { workload = scenario.workload, tenants = scenario.tenants ?? [] } = findBaseCase(scenario);
  return [...(workload === undefined ? [] : [workload]), ...tenants.map((each) => each.workload)];
}

/**
 * Lists the cases whose systems, with their settings, take part in a comparison. A
 * demonstration contributes its base case if that case's setup is its subject or defines its tables.
 * It also contributes the cases to which a program has added checks.
 */
export function listOwnCases(scenario: Scenario): readonly Case[] {
  const { compared, cases } = scenario;
  if (!scenario.isDemonstration)
    return [...(compared === undefined ? [] : [compared]), ...cases].filter(
      (each) => each.column !== undefined || isSound(each),
    );
  const expecting = cases.filter((each) => isSound(each) && hasChecksInCode(each));
  if (expecting.length > 0) return [...new Set([findBaseCase(scenario), ...expecting])];
  const usesTables = listWorkloads(scenario).some(({ table }) => table !== undefined);
  return usesTables || hasOwnSetup(scenario) ? [findBaseCase(scenario)] : [];
}

/** Such checks need a column that has the case's own settings and levels. */
export const hasChecksInCode = ({ expect }: Case): boolean =>
  expect.some(
    (each) => isOwn(each) && !each.key && decideExpectation(each, "workload") !== "skipped",
  );

/**
 * Lists the requirements for the base case on another database. If a demonstration has a case for
 * that database under the same faults, the requirements of that case apply too.
 */
export function listMovedRequirements(
  scenario: Scenario,
  { name }: Case["system"],
): Case["expect"] {
  const base = findBaseCase(scenario);
  const describeFaults = ({ faults = scenario.faults }: Case) => JSON.stringify(faults);
  const isSameFamily = ({ system }: Case) => getSystemFamily(system.name) === getSystemFamily(name);
  const peer = scenario.cases.find(
    (each) => isSameFamily(each) && isSound(each) && describeFaults(each) === describeFaults(base),
  );
  const hasPeer = peer && scenario.isDemonstration && !isSameFamily(base);
  const required = [...base.expect, ...(hasPeer ? peer.expect : [])].filter(
    (each) => decideExpectation(each, "system") === "required",
  );
  return [...new Map(required.map((each) => [each.property.name, each])).values()];
}

/** False if a case in code has a workload or faults that its column does not run. */
export function runsOwnLoad(scenario: Scenario, own: Case): boolean {
  const describeLoad = (each: Case): string => {
    const { faults, duration, workload, tenants } = { ...scenario, ...each };
    return JSON.stringify([faults, duration, workload, tenants]);
  };
  const base = findBaseCase(scenario);
  return (
    own.expect === base.expect ||
    own.column !== undefined ||
    describeLoad(own) === describeLoad(base)
  );
}

/**
 * Returns the zone in which the base case's leader starts. For a leaderless system, it is the zone
 * of the first storage node.
 */
export function findLeaderZone(scenario: Scenario): string | undefined {
  const { firstLeader } = getSettingValues(findBaseCase(scenario).system);
  const zones = scenario.topology.zones.filter(({ machines }) => machines > 0);
  return (zones.find(({ name }) => name === firstLeader) ?? zones[0])?.name;
}

/** True if the cases of a file differ in more than their systems, settings and levels. */
export function hasDifferentLoads(scenario: Scenario): boolean {
  const describeLoad = ({ faults, duration, workload, tenants }: Case): string =>
    JSON.stringify([faults, duration, workload, tenants], (key, value) =>
      ["table", "reads", "writeConsistency"].includes(key) ? undefined : value,
    );
  return hasOwnCases(scenario) && new Set(scenario.cases.map(describeLoad)).size > 1;
}

/** Describes the settings, workloads and faults of the scenario's cases that a comparison leaves out. */
export function describeIgnoredCases(scenario: Scenario): readonly string[] {
  const base = findBaseCase(scenario);
  const ownCases = listOwnCases(scenario);
  if (!scenario.isDemonstration) {
    const others = ownCases.filter((each) => each !== base);
    if (hasDifferentLoads(scenario))
      return ["each case runs as the file describes it; the faults shown are those of the first"];
    // A scenario file's systems differ only in consistency levels, and each column keeps those.
    return others.some((each) => !each.column && (each.workload ?? each.faults ?? each.tenants))
      ? ["all columns run the workload and faults of the first case"]
      : [];
  }
  if (hasOwnSetup(scenario)) {
    const setup = scenario.cases.length > 1 && base.name ? `case "${base.name}"` : "setup";
    return [
      `only ${base.system.name} has the settings of the scenario's ${setup}; other databases have their defaults`,
    ];
  }
  const tuned = listTunedSettings(base);
  return tuned.length === 0 || ownCases.includes(base)
    ? []
    : [`the scenario's own settings for ${base.system.name} are not used: ${tuned.join(", ")}`];
}

export function mapBaseCase(scenario: Scenario, change: (base: Case) => Case): Scenario {
  const base = findBaseCase(scenario);
  if (base === scenario.compared) return { ...scenario, compared: change(base) };
  return {
    ...scenario,
    cases: scenario.cases.map((each) => (each === base ? change(base) : each)),
  };
}

/**
 * Removes the base case's consistency levels from its workload. In a scenario file, those levels
 * belong to one column, and the shared requests must not carry them into the others.
 */
export function withoutColumnLevels(scenario: Scenario): Scenario {
  if (findBaseCase(scenario).column === undefined) return scenario;
  const removeLevels = (own: Workload, tenant = 0) => {
    const { arrivals, table } = own;
    const shared = scenario.tenants?.[tenant]?.workload ?? scenario.workload ?? own;
    return withDefaultTable({ ...shared, arrivals } as Workload, table);
  };
  return mapBaseCase(scenario, ({ column: _, ...base }) => ({
    ...base,
    ...(base.workload && { workload: removeLevels(base.workload) }),
    ...(base.tenants && {
      tenants: base.tenants.map((each, index) => ({
        ...each,
        workload: removeLevels(each.workload, index),
      })),
    }),
  }));
}
