/** Reduces one run of a property test to what its page needs. The record is plain data. */

import { toBaseUnit } from "../../../properties/metrics/metric-values.ts";
import { seedEvidence } from "../../../properties/outcome/evidence.ts";
import { describeMeasuredValue } from "../../../properties/outcome/expectations.ts";
import { getCaseLabel, getCheckLabel } from "../../../properties/results/lead.ts";
import type { ExpectationSample } from "../../../properties/results/property-report.ts";
import type { PropertyResult, RunResult } from "../../../properties/results/run-result.ts";
import type { CaseSample, SeedEvidence } from "../../../properties/results/study-result.ts";
import type { ComparedValue } from "../../../properties/results/verdict.ts";
import { isImplicit } from "../../../properties/results/verdict.ts";
import { type DrawnValues, listDrawnValues } from "../../../properties/study/drawn-values.ts";
import { sampleCases } from "../../../properties/study/sample.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import type { Scenario } from "../scenario.ts";

export interface RunRecord {
  readonly question: string | undefined;
  readonly cases: readonly CaseSample[];
  readonly evidence: SeedEvidence;
  readonly expectations: readonly ExpectationSample[];
  readonly drawn: DrawnValues;
}

interface RecordedRun {
  readonly scenario: Scenario;
  readonly result: RunResult;
  /** The values that were chosen for the run. Without them, the result describes its own setup. */
  readonly values: Readonly<Record<string, unknown>> | undefined;
}

export function createRunRecord(run: RecordedRun): RunRecord {
  const { scenario, result, values = describeSetup(result) } = run;
  const hasFaults = Object.keys(values).some(
    (key) => key.split(".")[0] === "faults" && values[key],
  );
  return {
    question: scenario.question || undefined,
    cases: sampleCases(result),
    evidence: seedEvidence(result.cases),
    expectations: result.cases.flatMap((_, index) => sampleExpectations(run, index)),
    drawn: listDrawnValues(hasFaults ? values : { ...values, faults: listFaults(result) }),
  };
}

function sampleExpectations({ scenario, result }: RecordedRun, index: number): ExpectationSample[] {
  const own = result.cases[index]!;
  const { expect = [], column } = scenario.cases[index] ?? {};
  const isOwn = ({ name, expectation }: PropertyResult) =>
    expectation ? !isImplicit({ name }) : !column && expect.some((it) => it.property.name === name);
  return own.properties
    .filter((it) => isOwn(it) || (it.expected === "holds" && it.verdict === "broken"))
    .map((check) => ({
      group: getCaseLabel(result, own),
      subject: check.limit?.subject ?? getCheckLabel(check, result.lead),
      verdict: check.verdict,
      expectsFailure: check.expected === "broken",
      isGuaranteed: check.notGuaranteed === undefined,
      isBuiltIn: !isOwn(check),
      limit: check.limit?.range,
      measured: describeMeasuredValue(check, own),
      compared: check.compared && toBaseUnits(check.compared),
    }));
}

function toBaseUnits({ measure, atLeast, atMost, ...names }: ComparedValue): ComparedValue {
  const convert = (value: number) => toBaseUnit({ value, unit: measure.unit }).value;
  return {
    measure: toBaseUnit(measure),
    ...names,
    ...(atLeast !== undefined && { atLeast: convert(atLeast) }),
    ...(atMost !== undefined && { atMost: convert(atMost) }),
  };
}

function describeSetup({ cases, setup }: RunResult): Readonly<Record<string, unknown>> {
  const { load, duration } = setup?.simulated?.[0] ?? {};
  const changed = cases[0]!.settings.filter(({ isDefault }) => !isDefault);
  const settings = Object.fromEntries(changed.map(({ name, value }) => [name, value]));
  return { load, duration, settings };
}

/** A fault that several cases share counts once. */
function listFaults({ cases }: RunResult): readonly object[] {
  const faults = cases.flatMap((each) => each.faults);
  const distinct = new Map(
    faults.map((it) => [`${it.name} ${it.from} ${it.until} ${it.about}`, it]),
  );
  const format = (length: number) => formatDuration(Math.round(length) as Duration);
  return [...distinct.values()].map(({ name, label = name, from, until }) => ({
    kind: label,
    at: format(from),
    for: until > from ? format(until - from) : undefined,
  }));
}
