/** Runs one column of a comparison, which is one database at one consistency level. */

import {
  getSettingValues,
  type SystemUnderTest,
} from "../../properties/contracts/system-checks.ts";
import { findFaultTargets } from "../../properties/generators/fault-targets.ts";
import { seedEvidence } from "../../properties/outcome/evidence.ts";
import {
  describeAssumedSettings,
  findAssumedDelay,
  lagSubjects,
} from "../../properties/outcome/lag-text.ts";
import type {
  ComparedSetup,
  ComparedSystem,
  ControlRun,
} from "../../properties/results/comparison-result.ts";
import type { SimulatedCase } from "../../properties/results/run-inputs.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import type { CaseSample } from "../../properties/results/study-result.ts";
import { sampleCase } from "../../properties/study/sample.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import type { Progress } from "../engine/run.ts";
import { describeFaultBands } from "../engine/runner/evaluate/fault-bands.ts";
import { describeUnusedFault, skipFaultGuards } from "../engine/runner/evaluate/fault-effects.ts";
import { evaluateCapacity } from "../engine/runner/evaluate/run-capacity.ts";
import { describeSimulatedCase } from "../engine/runner/evaluate/simulated-case.ts";
import type { Assembled } from "../engine/runner/prepare/assemble.ts";
import {
  describeClientSettings,
  resolveClientSettings,
} from "../engine/runner/prepare/client-settings.ts";
import { type PreparedCase, prepare } from "../engine/runner/prepare/prepare.ts";
import { onePartitionPeaks } from "../engine/runner/prepare/previous-peak.ts";
import { hasRandomFaults } from "../engine/runner/prepare/random-faults.ts";
import {
  explainUnusedPreference,
  rejectUnusedPreference,
} from "../engine/runner/prepare/read-levels.ts";
import { type CaseDetails, resultOnly, runCase } from "../engine/runner/run-case.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import type { ScriptOperation } from "../engine/shrinking/script.ts";
import { createRequestObserver } from "../engine/shrinking/script-recorder.ts";
import { findListedSystem, getComparisonProfile } from "../systems/registry/databases.ts";
import { listWorkloads } from "./base-case.ts";
import type { Column } from "./column.ts";
import { buildColumnScenario, type ComparisonSetup, listColumnFaults } from "./column-scenario.ts";
import { withExpectations } from "./expectations.ts";
import { describeShortFault } from "./fault-duration.ts";
import { identifySentRequests } from "./shared-world.ts";
import { createEmptySummary, summarizeSystemRun } from "./system-summary.ts";

/**
 * Runs a column. If a check fails, a control run repeats it with the profile's assumed source of
 * error, such as clock error, turned off. `decides` lists the failed checks that then do not fail.
 */
export function runWithControl(
  column: Column,
  run: (column: Column) => ComparedSystem,
): ComparedSystem {
  const summary = run(column);
  const { assumption } = getComparisonProfile(column.system);
  const violated = listViolated(summary);
  if (assumption === undefined || violated.length === 0) return summary;
  const { setting, control: value } = assumption;
  const system = column.system.with({ [setting]: value }) as SystemUnderTest;
  const assumed = getSettingValues(column.system)[setting]!;
  if (assumed === getSettingValues(system)[setting]) return summary;
  const rerun = run({ ...column, system });
  if (rerun.notComparable) return summary;
  const decides = violated.filter((name) => !listViolated(rerun).includes(name));
  const control: ControlRun = { setting, assumed, value, decides, figures: rerun.figures };
  return { ...summary, control };
}

const listChecks = ({ linearizable, checks }: ComparedSystem) => [
  { name: "linearizable", ...linearizable },
  ...checks,
];

const listViolated = (summary: ComparedSystem): readonly string[] =>
  listChecks(summary).flatMap(({ name, verdict }) => (verdict === "broken" ? [name] : []));

export function runColumn(
  name: string,
  setup: ComparisonSetup,
  column: Column,
  expect: Case["expect"],
  seed: number,
  onProgress: (done: Progress) => void,
): ComparedSystem {
  const skip = (reason: string) => withExpectations(createEmptySummary(name, reason), expect);
  if (column.obstacle !== undefined) return skip(column.obstacle);
  const { maxEvents, script } = setup;
  const stop = (subject: string): ComparedSystem => {
    const reason = `${subject} stopped at the limit of ${countOf(maxEvents!, "event")}`;
    return { ...createEmptySummary(name, reason), undecided: [`the guarantees: ${reason}`] };
  };
  if (maxEvents && script && script.length < setup.assembled.phases.loadEnds)
    return withExpectations(stop("the recording of the requests"), expect);
  const { faults, lacks, randomCount } = listColumnFaults(setup, column, seed);
  const random = hasRandomFaults(setup.scenario) && { guidedFaults: randomCount };
  const options = { seed, changes: column.clientChanges, probeLimit: maxEvents };
  const assemble = (planned: readonly FaultSpec[]) =>
    prepare({ ...buildColumnScenario(setup, column, planned, expect), ...random }, options)[0]!;
  const prepared = assembleWithFaults(assemble, faults);
  if (typeof prepared === "string") return skip(prepared);
  const { chosen, name: caseName, assembled } = prepared;
  rejectUnusedPreference(setup.scenario, explainUnusedPreference(assembled));
  const sent: ScriptOperation[] = [];
  let details!: CaseDetails;
  const { result } = runCase(chosen, caseName, assembled, {
    ...resultOnly,
    seed,
    maxEvents,
    deadline: setup.deadline,
    observers: setup.script ? [] : [createRequestObserver(assembled, sent, true)],
    onMeasured: (measured) => (details = measured),
    onProgress: (virtualTime, until, events) =>
      onProgress({ caseName, virtualTime, until, events }),
  }).recording;
  const capacity = evaluateCapacity(setup.scenario, prepared, result, { seed }, maxEvents);
  skipFaultGuards({ cases: [result] });
  const { faultEffects = [] } = result.facts;
  const isListed = column.ownCase?.column !== undefined;
  const context = {
    ...setup,
    ...details.availability.partitions,
    assembled,
    isReplayed: setup.script !== undefined,
    isListed,
  };
  const summary = summarizeSystemRun(name, context, details, result);
  if (maxEvents && result.events > maxEvents)
    return withExpectations({ ...stop("the run"), broken: summary.broken }, details.expect, result);
  const missingFeatures = [
    ...(column.setup.lacks ?? []),
    ...(isListed ? summary.unsupported : []).map((feature) => ({
      feature,
      reason: `no ${feature} (counted as not served)`,
    })),
  ];
  const lateBy = Math.max(...result.properties.map((each) => each.lateBy ?? 0));
  const notes = [
    ...column.notes,
    ...(result.facts.sdkVersions ?? []).map((versions) => `its clients use ${versions}`),
    ...(capacity && !capacity.isYes ? [`capacity answer: ${capacity.sentence.slice(0, -1)}`] : []),
    ...faultEffects.flatMap((each) => (each.reason ? describeUnusedFault(each) : [])),
    ...describeShortFault(assembled, summary.leadership),
    ...(lateBy > 0 ? [`it recovered ${lengthText(lateBy)} later than estimated`] : []),
    ...lagSubjects.flatMap(([kind, subject]) => {
      const settings = findAssumedDelay(result.facts, kind);
      return settings ? `its ${subject} lag is ${describeAssumedSettings(settings)}` : [];
    }),
  ];
  return {
    ...withExpectations(summary, details.expect, result),
    fingerprint: result.fingerprint,
    ...(faultEffects.length > 0 && { faultEffects }),
    sample: sampleColumn(summary, result, describeSimulatedCase(prepared)),
    evidence: seedEvidence([result]),
    ...(!setup.script && !summary.notComparable && { sentRequests: identifySentRequests(sent) }),
    setup: {
      ...describeSetup(assembled, column),
      ...describeLevel(setup.scenario, column),
      notes,
      ...(column.deploymentNotes.length > 0 && { deploymentNotes: column.deploymentNotes }),
    },
    ...(findAssumedDelay(result.facts, "index") && { isIndexLagAssumed: true }),
    ...(missingFeatures.length > 0 && { missingFeatures }),
    ...(lacks.length === 0 ? {} : { lacks }),
  };
}

/** Returns the reason if the database has no target for one of the faults, such as a GSI's leader. */
function assembleWithFaults(
  assemble: (faults: readonly FaultSpec[]) => PreparedCase,
  faults: readonly FaultSpec[],
): PreparedCase | string {
  try {
    return assemble(faults);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    // An error that also occurs without faults is one in the user's settings.
    assemble([]);
    return `a fault does not apply to it: ${error.message.replace(/\.$/, "")}`;
  }
}

function describeLevel(scenario: Scenario, { system, level }: Column): Partial<ComparedSetup> {
  // Name the read level, or a column of strong reads would look like the product's default.
  const reads = findListedSystem(system.name)?.allLevels?.find((name) =>
    listWorkloads(scenario).every((workload) => workload.reads === name),
  );
  return {
    ...(reads !== undefined && { reads }),
    ...level,
  };
}

function describeSetup(
  assembled: Assembled,
  { setup, changes, level }: Column,
): Omit<ComparedSetup, "notes"> {
  const { system, clientSettings, deployment } = assembled;
  const { storage, zoneOf } = findFaultTargets(deployment.machines, []);
  const machines = new Map<string, number>();
  for (const zone of storage.map((name) => zoneOf.get(name)!))
    machines.set(zone, (machines.get(zone) ?? 0) + 1);
  const driverDefaults = describeClientSettings(system, resolveClientSettings(system, {}, {}));
  // The column's note explains the size of an implicit table.
  const isDerived = (name: string) =>
    setup.table?.isImplicit && name in onePartitionPeaks && !(name in changes);
  const changed = [
    ...system.settings.filter(({ name, isDefault }) => !isDefault && !isDerived(name)),
    ...describeClientSettings(system, clientSettings).filter(
      ({ name, value }) =>
        !driverDefaults.some((each) => each.name === name && each.value === value),
    ),
  ];
  const writeSetting = level.writes && getComparisonProfile(system).writeLevelSetting;
  return {
    machines: Object.fromEntries(machines),
    settings: Object.fromEntries(changed.map(({ name, value }) => [name, value])),
    ...(writeSetting && { writeSetting }),
    faults: describeFaultBands(assembled),
  };
}

/** Converts a column of a comparison to a case of a study. */
function sampleColumn(
  column: ComparedSystem,
  result: CaseResult,
  setup: SimulatedCase,
): CaseSample {
  const { keyMetrics = [], ...sample } = sampleCase({ ...result, ...column.result }, setup);
  return {
    ...sample,
    keyMetrics: [...new Set([...keyMetrics, "longestOutage", "availability"])],
    metrics: Object.fromEntries(
      Object.entries(sample.metrics).filter(
        ([name, { isLowerBound }]) =>
          keyMetrics.includes(name) || (isLowerBound && name in column.figures),
      ),
    ),
  };
}
