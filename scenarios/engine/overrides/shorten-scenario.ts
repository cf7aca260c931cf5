/** Shortens the workload of any scenario. See `modifyCase` for the checks that stay on. */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { noLostUpdates } from "../../../properties/checks/histories/no-lost-updates.ts";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { unitsAgree } from "../../../properties/checks/histories/units-agree.ts";
import type { Property } from "../../../properties/property.ts";
import { endOfWorkload } from "../../../sim/faults/fault-interval.ts";
import { type FaultSpec, getFaultEnd } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { Case, Scenario, Tenant } from "../scenario.ts";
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
 * Faults end no later than the workload.
 */
export function shortenScenario(scenario: Scenario, length: Duration): Scenario {
  const { tenants, faults, duration, cases, ...rest } = scenario;
  return {
    ...rest,
    ...(tenants === undefined ? {} : { tenants: keepTenantsStartingBefore(tenants, length) }),
    faults: truncateFaults(faults, length),
    duration: minDuration(duration, length),
    cases: cases.map((scenarioCase) => shortenCase(scenarioCase, faults, length)),
  };
}

function shortenCase(
  scenarioCase: Case,
  sharedFaults: readonly FaultSpec[],
  length: Duration,
): Case {
  const { tenants, duration, ...rest } = modifyCase(scenarioCase, "workload");
  return {
    ...truncateCaseFaults(rest, sharedFaults, length),
    ...(tenants === undefined ? {} : { tenants: keepTenantsStartingBefore(tenants, length) }),
    ...(duration === undefined ? {} : { duration: minDuration(duration, length) }),
  };
}

/** Ends the case's own faults by `length`, and records what the case loses of its timeline. */
export function truncateCaseFaults(
  scenarioCase: Case,
  sharedFaults: readonly FaultSpec[],
  length: Duration,
): Case {
  const { faults, modified } = scenarioCase;
  const planned = faults ?? sharedFaults;
  const missedFaults =
    (modified?.missedFaults ?? 0) + planned.filter(({ from }) => from >= length).length;
  const hasShortenedFault = planned
    .map(getFaultEnd)
    .some((end) => end > length && end !== endOfWorkload);
  return {
    ...scenarioCase,
    ...(faults && { faults: truncateFaults(faults, length) }),
    ...(modified && {
      modified: {
        ...modified,
        ...(missedFaults > 0 && { missedFaults }),
        ...(hasShortenedFault && { hasShortenedFault }),
      },
    }),
  };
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

const keepTenantsStartingBefore = (tenants: readonly Tenant[], length: Duration): Tenant[] =>
  tenants.filter(({ from = 0 }) => from < length);

const minDuration = (one: Duration, other: Duration): Duration => (one < other ? one : other);
