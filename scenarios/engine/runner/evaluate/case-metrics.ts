/** The metrics and facts of a case. A property test computes only those that it reads. */

import { findIncidents } from "../../../../properties/facts/incidents.ts";
import { summarizeWrites } from "../../../../properties/facts/losses.ts";
import { measureSides, summarizeSides } from "../../../../properties/facts/sides.ts";
import { countSmallSamples } from "../../../../properties/facts/small-samples.ts";
import { summarizeStaleness } from "../../../../properties/facts/staleness.ts";
import { summarizeZoneLatencies } from "../../../../properties/facts/zone-latencies.ts";
import { summarizeZones } from "../../../../properties/facts/zones.ts";
import { findCartAdditions } from "../../../../properties/history-analysis/cart-changes.ts";
import { assessDurability } from "../../../../properties/history-analysis/durability.ts";
import { countOverwrites } from "../../../../properties/history-analysis/overwrite-causes.ts";
import { toMetrics, withNamedZeros } from "../../../../properties/metrics/metric-values.ts";
import { computeStaleness } from "../../../../properties/metrics/staleness/curves.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { Measures } from "../../../../properties/results/measure.ts";
import type { CaseResult } from "../../../../properties/results/run-result.ts";
import { deferFields, deferRecord, once } from "../../../../sim/parts/collections/deferred.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { findAssumedValues } from "./assumed-values.ts";
import { measureAvailability } from "./availability-metrics.ts";
import type { Inspection, SimulatedCase } from "./case-result.ts";
import { listNetworkSides } from "./outage-scopes.ts";
import { countMissedEntries } from "./required-expectations.ts";
import { measureCase, observeRequests } from "./run-metrics.ts";
import { listSdkVersions } from "./sdk-versions.ts";
import { collectAffected, findTimeline } from "./system-facts.ts";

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

/** @param checked the result with its metrics, before any guard of the whole run changed it */
export function collectFacts(
  { scenarioCase, assembled, observers, stopped }: SimulatedCase,
  { checkInputs: { history }, staleCause, weakReadCause, systemFacts }: Inspection,
  { measures, clientFacts, outages, staleness, sideFacts, availability }: MeasuredHistory,
  checked: CaseResult,
  faultEffects: NonNullable<CaseFacts["faultEffects"]>,
  listsEveryLag = false,
) {
  const curves = [
    ...staleness.curves,
    ...observers.recorders.flatMap((each) => each.curves?.() ?? []),
  ];
  const staleReads = summarizeStaleness(staleness.reads, staleCause, history.scopes?.rolledBack);
  const missedFaults = countMissedEntries(scenarioCase, assembled);
  const ineffectiveFaults = faultEffects.filter(({ affected }) => affected === 0).length;
  const overwrites = measures.lostUpdates && countOverwrites(history, staleness.reads.stale);
  const { lost } = assessDurability(history);
  const tenants = listTenants(assembled);
  const facts: CaseFacts = {
    ...clientFacts,
    ...systemFacts,
    smallSamples: countSmallSamples(
      history,
      measures,
      { sides: sideFacts, queries: staleness.queries },
      staleness.reads,
      availability.samples,
    ),
    ...(tenants.length > 0 && { tenants }),
    ...(sideFacts.length > 0 && { sides: sideFacts }),
    writes: summarizeWrites({ ...checked, measures, lost, weakReadCause, overwrites }),
    ...(staleReads && { staleness: staleReads }),
    ...(staleness.queries.length > 0 && { queries: staleness.queries }),
    ...(missedFaults > 0 && { missedFaults }),
    ...(ineffectiveFaults > 0 && { ineffectiveFaults }),
    ...(faultEffects.length > 0 && { faultEffects }),
    ...summarizeZones(history, staleness.reads.stale),
    ...summarizeZoneLatencies(history),
    ...observers.topology.facts(),
    ...(!stopped && findAssumedValues({ ...clientFacts, ...systemFacts }, assembled)),
    ...listSdkVersions(assembled.clientGroups),
    ...(!stopped && measureThroughput(clientFacts, assembled)),
  };
  const fields = { facts, ...(curves.length > 0 && { staleness: curves }) };
  const { recorders } = observers;
  // After a counter was reset, equal values no longer identify its lost updates.
  const updates = overwrites?.writes.length === measures.lostUpdates?.value && overwrites?.writes;
  const additions = measures.lostSetAdditions?.value ? findCartAdditions(history).lost : [];
  const { incidents, listRequests } = findIncidents({
    staleCause: summarizeStaleness(staleness.reads, staleCause)?.cause,
    ...((facts.throttling || facts.writes.losses.length > 0) &&
      collectAffected(recorders, history, {
        losses: {
          "lost-updates": updates || [],
          "lost-additions": additions.map(({ write }) => write),
        },
      })),
    history,
    result: { ...checked, ...fields },
    outages,
    listsEveryLag,
    stale: [...staleness.reads.stale, ...staleness.staleQueries],
    findTimeline: (lag) => findTimeline(recorders, lag),
  });
  if (incidents.length > 0) fields.facts = { ...facts, incidents };
  return { fields, listRequests };
}

function measureThroughput({ requests }: Partial<CaseFacts>, { clientGroups, phases }: Assembled) {
  if (!requests || !clientGroups.some(({ workload }) => workload.arrivals.kind === "closed"))
    return {};
  const start = Math.min(...clientGroups.map(({ from }) => from));
  const end = Math.min(phases.loadEnds, Math.max(...clientGroups.map(({ until }) => until)));
  return { throughput: (1e6 * requests.served) / (end - start) };
}

/** The clients of each Region of a global table are a tenant, although the user listed none. */
const listTenants = ({ clientGroups }: Assembled): readonly string[] =>
  clientGroups.flatMap(({ tenant, region }) => (region === undefined && tenant) || []);
