/**
 * Turns a scenario into the inputs of a simulation: machines, role placements, clients and faults.
 */

import {
  getSystemChecks,
  getSystemDriver,
} from "../../../../properties/contracts/system-checks.ts";
import { columnMetrics } from "../../../../properties/outcome/case-cells.ts";
import { listPreloadedItems } from "../../../../sim/client/request-log/initial-table-state.ts";
import type { SdkOptions } from "../../../../sim/client/sdk.ts";
import type { ClientSettings } from "../../../../sim/client/settings.ts";
import {
  type Workload,
  withDefaultsOf,
  withDefaultTable,
  withIndexKeysOf,
} from "../../../../sim/client/workload/workload.ts";
import { explainEmptyFault, type FaultSpec } from "../../../../sim/faults/schedule.ts";
import { runActivity } from "../../../../sim/kernel/activity.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import type { SimulationOptions } from "../../../../sim/kernel/simulation-options.ts";
import type { Deployment, System } from "../../../../sim/kernel/system.ts";
import type { NetworkSpec, Placement } from "../../../../sim/kernel/topology.ts";
import { itemName } from "../../../../sim/parts/requests/item-key.ts";
import { drawPlacement } from "../../placement.ts";
import { estimateEventBudget } from "../../run-size.ts";
import {
  type Case,
  type Scenario,
  type Tenant,
  type Topology,
  withCaseSetup,
} from "../../scenario.ts";
import { isStep, listTimeline, planSteps, type TimelineEntry } from "../../timeline.ts";
import {
  buildClientGroups,
  type ClientGroup,
  createClientMachines,
  placeClients,
} from "./client-placement.ts";
import { checkFaultCount } from "./fault-limit.ts";
import {
  createRunFault,
  type FaultContext,
  type FaultOrigin,
  type RoleResolution,
  selectEnabled,
} from "./fault-roles.ts";
import { type LateTargets, planLateTargets } from "./late-targets.ts";
import { buildNetworkSpec } from "./network-spec.ts";
import { type Phases, planPhases } from "./phases.ts";
import { addRandomFaults, hasRandomFaults, listRandomFaultWarnings } from "./random-faults.ts";
import type { FaultPeer } from "./shared-faults.ts";
import { toSimulationOptions } from "./simulation-options.ts";
import { validateExpectations } from "./validate-expectations.ts";
import { validateWorkloadSupport } from "./workload-support.ts";

/** Everything that determines a run, except the seed and the mode. */
export interface Assembled {
  /** The settings that a file or flag sets, even if to their defaults. */
  readonly userSettings?: readonly string[];
  readonly system: System;
  readonly clientSettings: ClientSettings;

  readonly clientGroups: readonly ClientGroup[];
  /**
   * The deployment and the placements hold the initial table contents until `releaseInitialState`
   * is called.
   */
  deployment: Deployment;
  placements: readonly Placement[];
  readonly network: NetworkSpec;
  /** True if a server or driver sends its requests through connection pools. */
  readonly hasPools?: boolean;
  readonly draws?: Scenario["draws"];
  /** The enabled faults, with targets resolved to machines and zones, which may split or merge them. */
  readonly schedule: readonly FaultSpec[];
  /** The scenario's fault that each fault of the schedule comes from. */
  readonly origins?: ReadonlyMap<FaultSpec, FaultOrigin>;
  readonly regions?: Topology["regions"];
  /** The entries of the timeline that are not faults, including the disabled ones. */
  readonly steps?: readonly TimelineEntry[];
  /** How many faults of the schedule were drawn at random. Absent if none were requested. */
  readonly randomFaults?: number;
  /** How many of the scenario's faults are reported if they affect nothing. */
  readonly writtenFaults?: number;
  /** Those of them that the schedule leaves out, because a value such as their length is 0. */
  readonly emptyFaults?: readonly FaultSpec[];
  readonly lateHeals?: Case["lateHeals"];
  readonly faultWarnings?: readonly string[];
  readonly faults: readonly Fault[];
  readonly isLeader?: SimulationOptions["isLeader"];
  /** Present if the schedule names roles until the run has resolved them. */
  readonly lateTargets?: LateTargets;
  readonly phases: Phases;
  /** The metrics that the scenario chose to show. */
  readonly namedMetrics?: readonly string[];
  eventBudget?: number | undefined;
  readonly drawBudget?: number | undefined;
}

export interface AssemblyOptions {
  readonly seed: number;
  readonly system: System;
  readonly clientSettings: ClientSettings;
  /** Applies to tenants that choose an SDK. */
  readonly sdk?: SdkOptions;
  readonly workload: Workload | undefined;
  readonly roles?: RoleResolution | undefined;
  /** Omits the initial items, which are slow to load. */
  readonly onlyValidates?: boolean | undefined;
  readonly probeLimit?: number | undefined;
  /** The cases that are compared with this one, including itself. */
  readonly peers?: readonly FaultPeer[];
  /** Replaces the planned and the random faults, and changes nothing else. */
  readonly faults?: readonly FaultSpec[];
}

/** @throws RangeError with a user-facing message if the workloads are incompatible */
export function assemble(
  shared: Scenario,
  scenarioCase: Case,
  options: AssemblyOptions,
): Assembled {
  const scenario = withCaseSetup(shared, scenarioCase);
  const { topology, draws, eventBudget } = scenario;
  const { zones, regions } = topology;
  const { clientSettings: settings, sdk, system, seed } = options;
  const driver = getSystemDriver(system);
  const workload = replaceWorkload(scenarioCase.workload ?? scenario.workload, options.workload);
  const tenants = scenarioCase.tenants ?? scenario.tenants ?? [];
  rejectReplacementWithTenants(scenario, options, tenants);
  const phases = planPhases(scenario, scenarioCase, workload, system);
  const { loadEnds } = phases;

  const clientGroups = buildClientGroups({
    zones,
    workload,
    tenants,
    settings,
    driver,
    sdk,
    loadEnds,
  });
  const { expect } = scenarioCase;
  const workloads = clientGroups.map((group) => group.workload);
  for (const each of workloads) validateWorkloadSupport(system.name, driver, each);

  const clients = clientGroups.reduce((sum, each) => sum + each.clients.length, 0);
  const stored = options.onlyValidates
    ? []
    : listInitialItems([workload, ...tenants.map((each) => each.workload)]);
  const { warmStart } = topology;
  const { regionRouting, ...steps } = planSteps(topology, scenarioCase.table);
  const usesDatagrams = topology.transport === "datagrams";
  const filtersIndexes = clientGroups.some(
    ({ workload: each }) =>
      "mix" in each && [each.queries, each.scans].some((pages) => pages?.index && pages.filterBy),
  );
  const servers = runActivity({ phase: "loading the initial items" }, () =>
    system.deploy({
      ...drawPlacement(topology, seed),
      filtersIndexes,
      zones,
      clients,
      stored,
      warmStart,
      usesDatagrams,
      hasQuickRestarts: scenario.hasQuickRestarts ?? hasRandomFaults(scenario),
      delays: topology,
      ...steps,
    }),
  );
  if (steps.membership && !servers.membership)
    throw new RangeError(`${system.name} does not model joins and removals of nodes`);
  const { timerPhases = "fixed" } = topology;
  if (timerPhases !== "fixed" && timerPhases !== "random")
    throw new RangeError(`unknown timerPhases "${timerPhases}": expected random or fixed`);
  const machines = [...servers.machines, ...createClientMachines(clientGroups)].map((machine) =>
    timerPhases === "random" ? { hasRandomUptime: true as const, ...machine } : machine,
  );
  const deployment = { ...servers, machines };
  // Unless the system reports its replicas, as no user's protocol does by default, only the final
  // reads can find a lost write.
  const { readFinalState, status } = getSystemChecks(system);
  const readsBackWrites = scenario.readsBackWrites ?? readFinalState === undefined;
  const placements = [
    ...servers.placements,
    ...placeClients(clientGroups, servers, phases, driver, readsBackWrites, regionRouting, regions),
  ];
  const network = buildNetworkSpec(topology, deployment);
  validateExpectations(expect);

  const drawBudget =
    scenario.drawBudget === "estimated"
      ? estimateEventBudget({ clientGroups, deployment, phases, system })
      : scenario.drawBudget;
  const inputs = { deployment, network, placements, draws, drawBudget };
  const simulation = toSimulationOptions({ faults: [], ...inputs });
  const { randomFaults: _, priorities: __, ...withoutRandomFaults } = scenario;
  const zoneNames = zones.map(({ name }) => name);
  const faultContext = {
    system,
    zones: zoneNames,
    regions,
    workloads,
    loadEnds,
    seed,
    simulation,
    maxEvents: eventBudget,
    roles: options.roles,
    probeLimit: options.probeLimit,
    restartTimes: servers.restartTimes,
  };
  return {
    system,
    clientSettings: settings,
    clientGroups,
    ...inputs,
    hasPools: deployment.placements.some(({ role }) => role.poolsConnections === true),
    regions,
    steps: listTimeline(scenario, scenarioCase).filter(isStep),
    phases,
    namedMetrics: listNamedMetrics(scenario),
    eventBudget: drawBudget ?? eventBudget,
    lateHeals: scenarioCase.lateHeals,
    isLeader: status && ((role, state) => status(role, state)?.state === "serving"),
    ...(options.faults
      ? planFaults(
          withoutRandomFaults,
          { ...scenarioCase, faults: options.faults },
          faultContext,
          servers,
        )
      : planFaults(scenario, scenarioCase, faultContext, servers, options.peers)),
  };
}

/** Only a demonstration chooses its `figures`. All other files have the same ones. */
const listNamedMetrics = ({ lead, isDemonstration, figures = {} }: Scenario): readonly string[] =>
  lead?.metrics?.map((name) => columnMetrics.get(name) ?? name) ??
  (isDemonstration ? Object.values(figures).flat() : []);

/** Tenants may share items, which are listed only once. */
function listInitialItems(workloads: readonly (Workload | undefined)[]) {
  const items = workloads.flatMap(listPreloadedItems);
  if (workloads.length === 1) return items;
  const names = new Set<string>();
  return items.filter((item) => !names.has(itemName(item)) && names.add(itemName(item)));
}

/** Request logs and presets do not name a table, so they use that of the workload they replace. */
function replaceWorkload(original: Workload | undefined, replacement: Workload | undefined) {
  if (replacement === undefined) return original;
  const onTable = withDefaultTable(replacement, original?.table);
  return withIndexKeysOf(original, withDefaultsOf(original, onTable));
}

function planFaults(
  scenario: Scenario,
  { faults: planned = scenario.faults, modified, expect }: Case,
  context: FaultContext,
  servers: Deployment,
  peers: readonly FaultPeer[] = [],
) {
  checkFaultCount(planned.length);
  const isRandom = hasRandomFaults(scenario);
  // The user did not write the faults of a shrunk scenario, a demonstration or a fuzzer's run.
  const isGiven = isRandom || (scenario.isDemonstration && !modified?.faults);
  const isWritten = !scenario.draws && (!isGiven || expect.some(({ isRequired }) => isRequired));
  const writtenFaults = isWritten ? planned.length - (scenario.guidedFaults ?? 0) : 0;
  const late = !isRandom && planLateTargets(planned, context);
  const listEmpty = () =>
    planned.slice(0, writtenFaults).filter((spec) => !spec.disabled && explainEmptyFault(spec));
  if (late) return { ...late, writtenFaults, emptyFaults: listEmpty() };
  // If the user has modified the case, the random faults are drawn with knowledge of the planned
  // ones. A scenario that combines planned and random faults itself gets every fault that is drawn.
  const avoidsPlanned = modified !== undefined && isRandom;
  const options = { machines: servers.machines, avoidsPlanned, peers };
  const { origins, drawnCount } = addRandomFaults(scenario, planned, context, options);
  checkFaultCount(planned.length + drawnCount);
  const enabled = selectEnabled([...origins].map(([spec, origin]) => ({ spec, origin })));
  return {
    schedule: enabled.map(({ spec }) => spec),
    origins: new Map(enabled.map(({ spec, origin }) => [spec, origin])),
    ...(isRandom && { randomFaults: drawnCount + (scenario.guidedFaults ?? 0) }),
    writtenFaults,
    emptyFaults: listEmpty(),
    faultWarnings: listRandomFaultWarnings(scenario, servers),
    faults: enabled.map(({ spec, position }) => ({ ...createRunFault(spec), position })),
  };
}

/**
 * Rejects a workload from the command line if the scenario has tenants, because it would be
 * ambiguous which tenant's workload to replace.
 */
function rejectReplacementWithTenants(
  { name }: Scenario,
  { workload }: AssemblyOptions,
  tenants: readonly Tenant[],
): void {
  if (workload === undefined || tenants.length === 0) return;
  throw new RangeError(
    `${name} has tenants with their own workloads, which cannot be replaced: use a scenario such as request-log-replay`,
  );
}

/**
 * Releases the placements and their initial data, which are large for a long request log. Once the
 * simulation is built, they are needed only to run it again.
 */
export function releaseInitialState(assembled: Assembled): void {
  const { stored: _, ...deployment } = assembled.deployment;
  assembled.deployment = { ...deployment, placements: [] };
  assembled.placements = [];
}

/** Lists the faults of a run that come from the scenario's faults at these positions. */
export const listDerivedFaults = (
  { schedule, origins }: Assembled,
  isIncluded: (index: number) => boolean,
): readonly FaultSpec[] =>
  schedule.filter((spec, index) => isIncluded(origins?.get(spec)?.index ?? index));
