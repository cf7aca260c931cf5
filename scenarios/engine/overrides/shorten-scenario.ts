/** Shortens the workload of any scenario. See `decideExpectation` for the checks that stay on. */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { noLostUpdates } from "../../../properties/checks/histories/no-lost-updates.ts";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { unitsAgree } from "../../../properties/checks/histories/units-agree.ts";
import type { Property } from "../../../properties/contracts/property.ts";
import { endOfWorkload } from "../../../sim/faults/fault-interval.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { Case, Scenario } from "../scenario.ts";
import {
  disableEntries,
  isStep,
  listTimeline,
  type TimelineEntry,
  type TimelineSource,
} from "../timeline.ts";
import { modifyCase } from "./modified-case.ts";

/** Checks that do not depend on a specific time or amount. */
const lengthIndependentChecks: ReadonlySet<Property> = new Set<Property>([
  acknowledgedWritesSurvive,
  linearizable,
  noLostUpdates,
  noStaleReads,
  queriesAreCorrect,
  scansAreComplete,
  unitsAgree,
]);

/**
 * Cuts the scenario's workload to `length`. A workload that is already shorter keeps its length.
 * The timeline ends no later than the workload.
 */
export function shortenScenario(scenario: Scenario, length: Duration): Scenario {
  const shorten = <Part extends Scenario | Case>(part: Part): Part => ({
    ...part,
    ...(part.tenants && { tenants: part.tenants.filter(({ from = 0 }) => from < length) }),
    ...(part.duration !== undefined && { duration: Math.min(part.duration, length) }),
  });
  return {
    ...shorten(truncateTimeline(scenario, scenario, length)),
    ...(scenario.file?.sizeError && { file: { ...scenario.file, sizeError: undefined } }),
    cases: scenario.cases.map((each) =>
      shorten(truncateCase(modifyCase(each, "workload"), scenario, length)),
    ),
  };
}

/** Ends the entries that a scenario or a case itself holds by `length`. */
export function truncateTimeline<Source extends TimelineSource>(
  source: Source,
  scenario: Scenario,
  length: Duration,
): Source {
  // A step is disabled and not removed, because a node that does not join must stay outside the ring.
  const steps = selectCutOff(listTimeline(source), scenario, length).filter(isStep);
  const faults = source.faults && { faults: truncateFaults(source.faults, length) };
  return { ...disableEntries(source, steps), ...faults };
}

/** Also records what the case loses of its timeline. */
export function truncateCase(scenarioCase: Case, scenario: Scenario, length: Duration): Case {
  const { modified } = scenarioCase;
  const timeline = listTimeline(scenario, scenarioCase);
  const missedFaults =
    (modified?.missedFaults ?? 0) + selectCutOff(timeline, scenario, length).length;
  const { tenants = scenario.tenants ?? [] } = scenarioCase;
  const missedTenants = tenants.flatMap(({ name, from = 0 }) => (from < length ? [] : name));
  const hasShortenedFault = timeline.some(
    ({ at, until, isDisabled }) => !isDisabled && at < length && until > length,
  );
  return {
    ...truncateTimeline(scenarioCase, scenario, length),
    ...(modified && {
      modified: {
        ...modified,
        ...(missedFaults > 0 && { missedFaults }),
        ...(missedTenants.length > 0 && { missedTenants }),
        ...(hasShortenedFault && { hasShortenedFault }),
      },
    }),
  };
}

/** A step that was planned for after the workload stays, as a plan may look that far ahead. */
function selectCutOff(timeline: readonly TimelineEntry[], scenario: Scenario, length: Duration) {
  const durations = [scenario, ...scenario.cases].map(({ duration = 0 }) => duration);
  const stepsEnd = Math.max(...durations);
  return timeline.filter(
    (each) => !each.isDisabled && each.at >= length && (!isStep(each) || each.at < stepsEnd),
  );
}

/**
 * True if the check is valid for a prefix of a run, because no later event can undo a violation.
 */
export const isValidForPrefix = (property: Property): boolean =>
  lengthIndependentChecks.has(property);

/**
 * Keeps the faults that start before `length`. One that lasts longer is permanent by default,
 * because the run does not show its end.
 */
export const truncateFaults = (
  faults: readonly FaultSpec[],
  length: Duration,
  until = endOfWorkload,
): FaultSpec[] =>
  faults
    .filter(({ from }) => from < length)
    .map((spec) =>
      !("until" in spec) || spec.until === endOfWorkload || spec.until <= length
        ? spec
        : { ...spec, until },
    );
