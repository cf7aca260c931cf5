/** The input that all systems in a comparison share: machines, clients, requests and faults. */

import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { canonicalText } from "../../sim/kernel/trace/canonical-text.ts";
import { Fingerprint } from "../../sim/kernel/trace/fingerprint.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { mapWorkloads } from "../engine/overrides/map-workloads.ts";
import { chooseDeadline } from "../engine/runner/evaluate/availability-metrics.ts";
import { type Assembled, listDerivedFaults } from "../engine/runner/prepare/assemble.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { type Case, defaultSettle, type Scenario, withCaseSetup } from "../engine/scenario.ts";
import type { Script, ScriptOperation } from "../engine/shrinking/script.ts";
import { recordScript } from "../engine/shrinking/script-recorder.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import { findBaseCase, listOwnCases } from "./base-case.ts";
import { getClientLayout } from "./client-layout.ts";

export interface SharedSetup {
  readonly scenario: Scenario;
  /** The case that supplies the workload and faults. */
  readonly baseCase: Case;
  readonly assembled: Assembled;
  /** They name the base case's machines, or roles that each system resolves for itself. */
  readonly plannedFaults: readonly FaultSpec[];
  readonly randomFaults: readonly FaultSpec[];
  /** A request that takes longer counts as not served, in µs. Drivers' timeouts differ. */
  readonly deadline: number;
  readonly maxEvents?: number | undefined;
}

/** @throws RangeError with a user-facing message if the scenario cannot be deployed */
export function prepareSharedSetup(
  scenario: Scenario,
  seed: number,
  maxEvents?: number,
): SharedSetup {
  const baseCase = findBaseCase(scenario);
  const { assembled } = prepare(
    { ...scenario, cases: [baseCase] },
    { seed, changes: {}, probeLimit: maxEvents },
  )[0]!;
  const plannedFaults = baseCase.faults ?? scenario.faults;
  return {
    scenario,
    baseCase,
    assembled,
    plannedFaults,
    randomFaults: listDerivedFaults(assembled, (index) => index >= plannedFaults.length),
    maxEvents,
    deadline: chooseDeadline(scenario, baseCase),
  };
}

/**
 * Records the requests once, from a run without faults. Open-loop arrivals do not depend on
 * responses, and closed-loop clients then send at the same pace to every system.
 */
export function recordSharedRequests(setup: SharedSetup, seed: number): Script {
  const { scenario, baseCase, plannedFaults, randomFaults, maxEvents } = setup;
  // Each system times the reads of `readBack` from its own acknowledgments.
  const share = ({ readBack: _, ...workload }: Workload) => workload;
  const cases = [mapWorkloads(baseCase, share)];
  const { clientGroups } = setup.assembled;
  const { assembled } = clientGroups.some(({ workload }) => workload.readBack)
    ? prepare(
        { ...mapWorkloads(scenario, share), cases },
        { seed, changes: {}, probeLimit: maxEvents },
      )[0]!
    : setup;
  const { topology, settle = defaultSettle } = withCaseSetup(scenario, baseCase);
  const faultFree = { ...assembled, schedule: [], faults: [] };
  const recorded = recordScript(
    faultFree,
    seed,
    topology.zones,
    assembled.phases.loadEnds,
    settle,
    maxEvents,
  );
  const operations = recorded.operations.flatMap(splitBatch).map(assignPutValue);
  return { ...recorded, operations, faults: [...plannedFaults, ...randomFaults] };
}

/** Replays a script. The case's own workloads still define the initial items and the request mix. */
export function createReplay(scenario: Scenario, scenarioCase: Case, script: Script): Scenario {
  const replay = scriptedScenario(scenario, scenarioCase, script, "");
  const layout = getClientLayout(scenario, scenarioCase);
  const link = (workload: Workload, original: Workload | undefined): Workload =>
    original && isRecorded(workload)
      ? {
          ...workload,
          original,
          ...(original.readBack && { readBack: original.readBack }),
        }
      : workload;
  return {
    ...replay,
    ...(replay.workload && { workload: link(replay.workload, layout.workload) }),
    tenants: (replay.tenants ?? []).map((tenant) => {
      const own = layout.tenants.find(({ name }) => name === tenant.name);
      return { ...tenant, workload: link(tenant.workload, own?.workload) };
    }),
  };
}

/** Splits a batch into single requests, because most databases do not support batches. */
const splitBatch = (operation: ScriptOperation): readonly ScriptOperation[] =>
  operation.call.kind === "batch"
    ? operation.call.calls.map(({ call }) => ({ ...operation, call }))
    : [operation];

/**
 * Sets a put's value to its 1-based position among the requests, so that it is the same for every
 * system.
 */
function assignPutValue(operation: ScriptOperation, index: number): ScriptOperation {
  const { call } = operation;
  const needsNoValue = call.kind !== "put" || call.value !== undefined || call.adds !== undefined;
  return needsNoValue ? operation : { ...operation, call: { ...call, value: index + 1 } };
}

export function identifyRequests(operations: readonly object[]): { count: number; hash: string } {
  const fingerprint = new Fingerprint();
  for (const operation of operations) fingerprint.addText(canonicalText(operation));
  return { count: operations.length, hash: fingerprint.hex() };
}

/** Ignores what differs by database, such as the table, the sort key and the consistency level. */
export const identifySentRequests = (operations: readonly ScriptOperation[]) =>
  identifyRequests(
    operations
      .flatMap(splitBatch)
      .map(({ at, zone, call: { kind, key } }) => ({ at, zone, kind, key })),
  );

export const findCaseForSystem = (scenario: Scenario, name: string): Case | undefined =>
  listOwnCases(scenario).find(
    ({ system }) => getSystemFamily(system.name) === getSystemFamily(name),
  );
