/** Repeats a case with faults disabled, to test the causes of its incidents. */

import { type Rerun, testCause } from "../../../properties/facts/causes.ts";
import { relateToFaults } from "../../../properties/facts/incident-periods.ts";
import { findEarlyStop } from "../../../properties/outcome/case-outcome.ts";
import { describePhases } from "../../../properties/outcome/fact-text.ts";
import type { Incident } from "../../../properties/results/incident.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { FaultError } from "../../../sim/faults/fault-error.ts";
import { groupByBand } from "./evaluate/fault-bands.ts";
import type { PreparedCase } from "./prepare/prepare.ts";
import { type CaseOptions, resultOnly, runCase } from "./run-case.ts";

/** The events of all reruns of one case, which limits them to a few seconds. */
const eventBudget = 1_000_000;

/** A short run costs more than its events suggest, so each rerun counts as at least this many. */
const minRerunEvents = eventBudget / 25;

/**
 * One fault is worth a second run only for serious harm that healthy systems have too, and for an
 * outage that the replicas' recorded reasons do not explain.
 */
const needsRerunWithoutFaults = ({ kind, outage }: Incident): boolean =>
  kind === "loss" ||
  kind === "throttling" ||
  (outage?.causes !== undefined && describePhases(outage) === undefined);

/** @param selected the incidents to test, in the order in which they get the budget */
export function testCauses(
  { chosen, name, assembled, assembleWithout }: PreparedCase,
  result: CaseResult,
  selected: readonly Incident[],
  { seed }: Pick<CaseOptions, "seed">,
): readonly Incident[] {
  const incidents = result.facts.incidents!;
  const origins = groupByBand(assembled).map(([spec]) => assembled.origins!.get(spec!)!.index);
  const faults = [...origins.keys()].filter((band) => origins.indexOf(origins[band]!) === band);
  const minFaults = incidents.some(needsRerunWithoutFaults) ? 1 : 2;
  const cost = Math.max(result.events, minRerunEvents);
  if (faults.length < minFaults || faults.length * cost > eventBudget || findEarlyStop(result))
    return incidents;

  let events = 0;
  const runWithout: Rerun = (disabled, variation) => {
    if (events + cost > eventBudget) return undefined;
    const options = {
      ...resultOnly,
      seed: (seed ^ variation) >>> 0,
      maxEvents: eventBudget,
      listsEveryLag: true,
    };
    try {
      const changed = assembleWithout(disabled.map((band) => origins[band]!));
      const other = runCase(chosen, name, changed, options).recording.result;
      events += Math.max(other.events, minRerunEvents);
      return findEarlyStop(other) ? undefined : (other.facts.incidents ?? []);
    } catch (error) {
      // The target of a fault may exist only after another fault.
      if (error instanceof FaultError) return undefined;
      throw error;
    }
  };
  const reruns = new Map<string, ReturnType<Rerun>>([["/0", incidents]]);
  const rerun: Rerun = (...input) => {
    const key = input.join("/");
    if (!reruns.has(key)) reruns.set(key, runWithout(...input));
    return reruns.get(key);
  };
  // A fault cannot change the past, but it can destroy earlier writes.
  const listCandidates = ({ kind, until }: Incident) =>
    faults.filter(
      (band) => kind === "loss" || kind === "violation" || result.faults[band]!.from <= until,
    );
  const tests = new Map(
    selected.map((each) => [each, testCause(each, listCandidates(each), rerun)]),
  );
  return incidents.map((each) => relateToFaults(each, result.faults, tests.get(each)));
}
