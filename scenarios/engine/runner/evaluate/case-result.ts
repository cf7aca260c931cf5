/** Inspects a case's final state, and builds the parts of its result that need no metric. */

import { setAdditionsSurvive } from "../../../../properties/checks/histories/set-additions-survive.ts";
import { listQueriedIndexes } from "../../../../properties/contracts/index-definition.ts";
import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import { summarizeWrites } from "../../../../properties/facts/losses.ts";
import { findBusiestResource } from "../../../../properties/facts/machine-load.ts";
import { filterEffectiveFaults } from "../../../../properties/generators/fault-atlas.ts";
import { assessDurability } from "../../../../properties/history-analysis/durability.ts";
import { fillInDeadline } from "../../../../properties/metrics/metric-labels.ts";
import type { CaseResult, RunEvidence } from "../../../../properties/results/run-result.ts";
import type { SkippedCheck } from "../../../../properties/results/verdict.ts";
import { type History, isWrite } from "../../../../sim/client/history.ts";
import type { InvariantViolation } from "../../../../sim/kernel/assert.ts";
import type { Traffic } from "../../../../sim/kernel/observer.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { once } from "../../../../sim/parts/collections/deferred.ts";
import type { Case } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { describeClientSettings } from "../prepare/client-settings.ts";
import { listNetworkWarnings } from "../prepare/network-spec.ts";
import type { CaseObservers } from "../simulate/case-observers.ts";
import type { GuaranteeWatch } from "../simulate/guarantee-watch.ts";
import { type CaseVerdict, runFinalChecks } from "./case-verdict.ts";
import { listFaultEffects, listFaultWarnings, setFaultEffects } from "./fault-effects.ts";
import { createOutageScopes } from "./outage-scopes.ts";
import { listOverdueFindings } from "./overdue-findings.ts";
import { listPacketLossWarnings } from "./packet-loss-warning.ts";
import { collectSystemMetrics, measureFinalCopies } from "./run-metrics.ts";
import { selectChecks } from "./select-checks.ts";
import { collectSystemFacts } from "./system-facts.ts";
import { listUncheckedExpectations } from "./unchecked-expectations.ts";

export interface SimulatedCase {
  readonly scenarioCase: Case;
  readonly assembled: Assembled;
  readonly simulation: Simulation;
  readonly observers: CaseObservers;
  /** The assertion failure that ended the run early, if any. */
  readonly stopped: InvariantViolation | undefined;
  /** The traffic at the end of the workload, if the run got that far. */
  readonly workloadTraffic: Traffic | undefined;
}

/** Runs everything that needs the final states of the roles. */
export function inspectFinalState(
  { scenarioCase, assembled, simulation, observers, stopped }: SimulatedCase,
  watch: GuaranteeWatch,
  skipsMetrics = false,
) {
  const { monitor, history, recorders, faults } = observers;
  const { world, marks, now } = simulation;
  const checks = getSystemChecks(assembled.system);
  const isComplete = stopped === undefined;
  const invariants = monitor.findings(world, !isComplete);
  const unfinished = watch.describeRun();
  const finalState = isComplete && checks.readFinalState?.(unfinished);
  const indexes = checks.listIndexes?.(unfinished) ?? listQueriedIndexes(unfinished.workloads);
  const weakReadCause = isComplete ? checks.explainWeakFinalReads?.(unfinished) : undefined;
  const overridesFinalReads = weakReadCause !== undefined;
  history.finish({
    indexDefinitions: indexes,
    progress: watch.progress,
    scopes: {
      ...createOutageScopes(assembled, world, recorders),
      hasSets: scenarioCase.expect.some(({ property }) => property === setAdditionsSurvive),
      findClientStop: observers.unsent.findStop,
      findClientRestart: observers.unsent.findRestart,
    },
    ...(finalState && { finalState: { ...finalState, overridesFinalReads, at: now } }),
  });
  const run = { history: history.history(), world, marks };
  const { expect, guarantees, skipped, explainNoGuarantee, historyFindings } = selectChecks(
    scenarioCase,
    assembled,
    watch,
    isComplete,
  );
  const finished = watch.describeRun();
  const staleCause = checks.explainStaleReads?.(finished);
  const finalFindings =
    isComplete && runFinalChecks({ expect: [...expect, ...guarantees] }, run, watch.findings);
  const measuring = skipsMetrics ? [] : recorders;
  const getSystemMetrics = once(collectSystemMetrics(simulation, history, measuring));
  const copyMetrics =
    isComplete && !skipsMetrics ? measureFinalCopies(checks.copies?.(world, true)) : {};
  const systemFacts = collectSystemFacts(measuring, run, faults?.bands() ?? []);
  const busiestResource =
    !skipsMetrics && findBusiestResource(world, watch.workloadQueues, assembled.phases.loadEnds);
  const { hasLocalVersions } = checks;
  const checkInputs = {
    ...run,
    guarantees,
    explainNoGuarantee,
    suggestion: expect.length > 0 ? checks.suggestLevel?.(finished) : undefined,
    historyFindings,
    overdueFindings: listOverdueFindings([...expect, ...guarantees], watch, isComplete),
    invariants,
    hasLocalVersions,
    ...(finalFindings && { finals: finalFindings }),
  };
  return {
    expect,
    skipped,
    checkInputs,
    staleCause,
    weakReadCause,
    readWarnings: checks.listReadWarnings?.(unfinished) ?? [],
    indexes,
    getSystemMetrics,
    copyMetrics,
    systemFacts: { ...systemFacts, ...(busiestResource && { busiestResource }) },
    metricScope: {
      system: assembled.system.name,
      features: checks.listTableFeatures?.(world) ?? [],
      prefixes: {
        tenants: assembled.clientGroups.flatMap(({ tenant, region }) => region ?? tenant ?? []),
        regions: scenarioCase.table?.regions ?? Object.keys(assembled.regions ?? {}),
      },
    },
  };
}

type CaseIdentity = Pick<CaseResult, "name" | "label" | "mergedCases" | "fingerprint">;

export type Inspection = ReturnType<typeof inspectFinalState>;

/** Builds the parts of a result that need no metric. Its `measures` and `facts` are incomplete. */
export function buildCheckedResult(
  run: SimulatedCase,
  inspection: Inspection,
  caseVerdict: CaseVerdict,
  identity: CaseIdentity,
  deadline: number,
): CaseResult {
  const { assembled, simulation, observers } = run;
  const { system, clientSettings, schedule, network, faultWarnings = [] } = assembled;
  const fillIn = (text: string) => fillInDeadline(text, [{ deadline }]);
  const properties = caseVerdict.properties.map((each) =>
    each.kind === "figure" && each.label !== undefined
      ? {
          ...each,
          label: fillIn(each.label),
          statement: fillIn(each.statement),
          ...(each.limit && { limit: { ...each.limit, subject: fillIn(each.limit.subject) } }),
        }
      : each,
  );
  const faultEffects = listFaultEffects(assembled, simulation);
  const warnings = [
    ...(system.warnings ?? []),
    ...(assembled.deployment.warnings ?? []),
    ...faultWarnings,
    ...listNetworkWarnings(network, schedule),
    ...listPacketLossWarnings(assembled),
    ...listFaultWarnings(assembled, faultEffects),
    ...inspection.readWarnings,
  ];
  const result = {
    ...buildResultWithoutMetrics(run, inspection, caseVerdict, identity),
    deadline,
    properties,
    faults: observers.faults?.bands() ?? [],
    settings: [...system.settings, ...describeClientSettings(system, clientSettings)],
    ...(warnings.length > 0 && { warnings }),
  };
  setFaultEffects(result, faultEffects);
  return result;
}

/** Builds a result that has only the checks and the evidence, which is all that a search stores. */
export function buildResultWithoutMetrics(
  run: SimulatedCase,
  { checkInputs: { history }, skipped }: Inspection,
  caseVerdict: CaseVerdict,
  identity: CaseIdentity,
): CaseResult {
  const { events, now } = run.simulation;
  const { verdict, properties } = caseVerdict;
  const evidence = collectEvidence(run, history, skipped, caseVerdict);
  return {
    ...identity,
    system: run.assembled.system.name,
    verdict,
    // `answerRun` writes it, because the other cases and the capacity model add findings.
    sentence: "",
    events,
    virtualTime: now,
    properties,
    measures: {},
    faults: [],
    settings: [],
    evidence,
    facts: { writes: summarizeWrites({ measures: {}, properties, evidence, lost: [] }) },
  };
}

/**
 * Counts what a run exercised: faults injected, requests served, and writes acknowledged and read
 * back.
 */
function collectEvidence(
  { scenarioCase, assembled: { schedule, phases, deployment }, simulation: { now } }: SimulatedCase,
  history: History,
  unselected: readonly SkippedCheck[],
  { properties, skipped: unexercised = [] }: CaseVerdict,
): RunEvidence {
  const skipped = [...unselected, ...unexercised];
  const unchecked = listUncheckedExpectations(scenarioCase, properties, skipped);
  const { acknowledged: writesAcknowledged, readBack: writesReadBack } = assessDurability(history);
  let [requestsServed, writesAttempted] = [0, 0];
  for (const operation of history.operations) {
    if (operation.phase !== "load") continue;
    if (operation.outcome === "ok" && !operation.neededHealing) requestsServed += 1;
    for (const part of operation.parts ?? [operation]) if (isWrite(part)) writesAttempted += 1;
  }
  const started = schedule.filter(({ from }) => from < Math.min(now, phases.loadEnds));
  const faults = filterEffectiveFaults(started, deployment.machines).length;
  return {
    faults,
    requestsServed,
    writesAttempted,
    writesAcknowledged,
    writesReadBack,
    skipped,
    ...(unchecked.length > 0 && { unchecked }),
  };
}
