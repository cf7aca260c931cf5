import type { RecordedLog } from "../../../sim/client/request-log/recorded-log.ts";
import { writtenLog } from "../../../sim/client/request-log/written-log.ts";
import type { ReservedIds } from "../../../sim/client/scripted-ids.ts";
import type { RecordedWorkload, Workload } from "../../../sim/client/workload/workload.ts";
import { hasRandomFaults } from "../runner/prepare/random-faults.ts";
import { type Case, type Scenario, type Tenant, withCaseSetup } from "../scenario.ts";
import { disableEntries, isStep, listTimeline, type TimelineEntry } from "../timeline.ts";
import { clientName, indexClients, listKeys, type Script, type ScriptOperation } from "./script.ts";
import { producesResult } from "./single-check.ts";
import { type DrawRecorder, StableDraws } from "./stable-draws.ts";

/**
 * Builds a scenario from one case and a script's requests, faults and random draws. Only the named
 * expectation is kept. Invariants and guarantees are checked as in any run.
 */
export function scriptedScenario(
  shared: Scenario,
  original: Case,
  script: Script,
  checkName: string,
  recorder?: DrawRecorder,
): Scenario {
  const omitted = listOmittedSteps(listTimeline(shared, original).filter(isStep), script);
  const scenarioCase = disableEntries(original, omitted);
  const scenario = withCaseSetup(disableEntries(shared, omitted), scenarioCase);
  const { draws, faults } = script;
  const {
    workload,
    tenants,
    randomFaults: _randomFaults,
    draws: _draws,
    generate: _generate,
    priorities: _priorities,
    omitted: _omitted,
    ...scenarioFields
  } = scenario;
  const {
    faults: _faults,
    workload: caseWorkload,
    tenants: caseTenants,
    duration: _duration,
    topology: _topology,
    settle: _settle,
    ...caseFields
  } = scenarioCase;
  const load = caseWorkload ?? workload;
  const effectiveTenants = caseTenants ?? tenants ?? [];
  return {
    ...(hasRandomFaults(scenario) && { hasQuickRestarts: true }),
    ...scenarioFields,
    topology: { ...scenario.topology, zones: script.zones },
    ...(load === undefined ? {} : { workload: toRecordedWorkload(script, undefined, load) }),
    tenants: effectiveTenants
      .filter(({ name }) => script.tenants.some((tenant) => tenant.name === name))
      .map((tenant) => toScriptedTenant(script, tenant)),
    faults: faults.map(({ id: _, ...fault }) => fault),
    ...(draws && { draws: () => new StableDraws(draws, faults, recorder) }),
    duration: script.length,
    settle: script.settle,
    cases: [
      {
        ...caseFields,
        expect: scenarioCase.expect.filter((each) => producesResult(each.property.name, checkName)),
      },
    ],
  };
}

function listOmittedSteps(planned: readonly TimelineEntry[], { steps }: Script) {
  if (steps === undefined) return [];
  for (const { position, at } of steps) {
    if (planned[position]?.at !== at || planned[position].isDisabled)
      throw new RangeError(
        `the scenario has no step at ${at} µs in position ${position}: a step can be removed, but not added or moved`,
      );
  }
  return planned.filter((_, position) => !steps.some((each) => each.position === position));
}

function toScriptedTenant(script: Script, { rates: _, from: __, ...tenant }: Tenant): Tenant {
  const scriptTenant = script.tenants.find(({ name }) => name === tenant.name);
  return {
    ...tenant,
    zones: scriptTenant?.zones ?? {},
    workload: toRecordedWorkload(script, tenant.name, tenant.workload),
  };
}

function toRecordedWorkload(
  script: Script,
  tenant: string | undefined,
  originalWorkload: Workload,
): RecordedWorkload {
  const clientIndexes = indexClients(script, tenant);
  const own = script.operations.filter((operation) => operation.tenant === tenant);
  return {
    arrivals: { kind: "recorded", log: toRequestLog(own, clientIndexes), scale: 1 },
    ...(originalWorkload.reads && { reads: originalWorkload.reads }),
    ...(originalWorkload.table === undefined ? {} : { table: originalWorkload.table }),
    retries: originalWorkload.retries,
    ...(script.omitsUnusedItems && { initialKeys: new Set(script.operations.flatMap(listKeys)) }),
    ...(script.draws && { original: originalWorkload, reservedIds: reserveIds(script, own) }),
  };
}

const reserveIds = ({ operations }: Script, own: readonly ScriptOperation[]): ReservedIds => ({
  byEntry: own.map(({ ids = [] }) => ids),
  firstFree: operations.reduce((max, { ids = [] }) => Math.max(max, ...ids), -1) + 1,
});

function toRequestLog(
  operations: readonly ScriptOperation[],
  clientIndexes: ReadonlyMap<string, number>,
): RecordedLog {
  return writtenLog(
    operations.map((operation) => {
      const client = clientIndexes.get(clientName(operation));
      if (client !== undefined) return { at: operation.at, client, call: operation.call };
      throw new RangeError(
        `a request uses the client ${clientName(operation)}, which the script's zones and tenants do not define`,
      );
    }),
  );
}
