/** The metrics of a case. They are computed once, and a property test computes only those it reads. */

import { measureSides, summarizeSides } from "../../../../properties/facts/sides.ts";
import { assessDurability } from "../../../../properties/history-analysis/durability.ts";
import { toMetrics, withNamedZeros } from "../../../../properties/metrics/metric-values.ts";
import { computeStaleness } from "../../../../properties/metrics/staleness/curves.ts";
import type { Measures } from "../../../../properties/results/measure.ts";
import type { CaseResult } from "../../../../properties/results/run-result.ts";
import { deferFields, deferRecord, once } from "../../../../sim/parts/collections/deferred.ts";
import { measureAvailability } from "./availability-metrics.ts";
import type { Inspection, SimulatedCase } from "./case-result.ts";
import { listNetworkSides } from "./outage-scopes.ts";
import { measureCase, observeRequests } from "./run-metrics.ts";

export type MeasuredHistory = ReturnType<typeof measureHistory>;

export function deferMetrics(run: SimulatedCase, inspection: Inspection, deadline: number) {
  const { simulation, assembled, observers, stopped } = run;
  const { checkInputs, metricScope, getSystemMetrics } = inspection;
  const { history } = checkInputs;
  const observe = once(() =>
    observeRequests(simulation, assembled, history, observers.unsent.count(history)),
  );
  const measure = once(() => measureHistory(run, inspection, observe(), deadline));
  const getMeasures = (): Measures => measure().measures;
  const { acknowledged, readBack } = assessDurability(history);
  const basicFacts = { uncheckedWrites: acknowledged - readBack, metricScope };
  const getFacts = once(() => ({ ...basicFacts, ...measure().clientFacts }));
  return {
    measure,
    /** Returns the metrics and facts that the checks of metrics get. */
    computeInputs: () => [getMeasures(), getFacts()] as const,
    /** Like `computeInputs`, but only the requests are measured until a check reads something else. */
    viewInputs() {
      const { metrics, requests } = observe();
      // A recorder may report a metric under the name of a common one.
      const known = Object.entries(metrics).filter(([name]) =>
        getSystemMetrics().every((each) => !(name in each)),
      );
      const facts = { ...basicFacts, ...(requests.facts && { requests: requests.facts }) };
      return [
        deferRecord(Object.fromEntries(known), getMeasures),
        deferRecord(facts, getFacts),
      ] as const;
    },
    addTo(result: CaseResult, isDeferred = false): void {
      const { namedMetrics = [] } = assembled;
      function compute() {
        // A stopped run counts its pending requests as timeouts, and has no final reads.
        if (stopped) return { measures: getMeasures(), metrics: {} };
        const measures = withNamedZeros(getMeasures(), namedMetrics, metricScope);
        return { measures, metrics: toMetrics(measures, metricScope) };
      }
      const target = Object.defineProperty(result as CaseResult & { metrics: object }, "metrics", {
        writable: true,
        configurable: true,
      });
      if (isDeferred) deferFields(target, ["measures", "metrics"], compute);
      else Object.assign(target, compute());
    },
  };
}

/** Computes the metrics. It reads only the history and the recorders. */
function measureHistory(
  { assembled, simulation, observers, workloadTraffic }: SimulatedCase,
  { checkInputs: { history }, indexes, getSystemMetrics, copyMetrics }: Inspection,
  requests: ReturnType<typeof observeRequests>,
  deadline: number,
) {
  const staleness = computeStaleness(history, indexes);
  const sides = listNetworkSides(assembled, observers.recorders);
  const sideFacts = summarizeSides(
    history,
    sides,
    Math.min(assembled.phases.loadEnds, simulation.now),
  );
  const availability = measureAvailability(history, assembled, observers, deadline);
  const { measures, facts, outages } = measureCase(
    simulation,
    assembled,
    requests,
    [measureSides(sideFacts), availability.metrics, copyMetrics, ...getSystemMetrics()],
    staleness.metrics,
    observers.leaders,
    observers.unsent.countByTenant(history),
    workloadTraffic,
  );
  return { measures, clientFacts: facts, outages, staleness, sides, sideFacts, availability };
}
