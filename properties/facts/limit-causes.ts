/** Finds what broke each limit of a case: an incident, an overload, or ordinary requests. */

import { isServed, mayWrite } from "../../sim/client/request-classes.ts";
import { listSentRequests, type SentRequest } from "../../sim/client/request-latency.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { findMetricRecord } from "../metrics/metric-labels.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { Overload } from "../results/case-facts.ts";
import type { Incident } from "../results/incident.ts";
import type { CaseRecording, PropertyResult } from "../results/run-result.ts";
import {
  type BrokenLimit,
  getRequestId,
  getTailShare,
  listMeasuredIncidents,
  overlapsRequest,
  type RequestTally,
  readLimit,
  tallyRequests,
} from "./limit-rules.ts";
import { hasFailedUnexpectedly, isLimit } from "./violated-checks.ts";

export interface LimitCause {
  readonly check: PropertyResult;
  /** The incident with the most harm. Absent if the run would break the limit without its incidents too. */
  readonly incident?: Incident;
  /** The other incidents also added to the measured value. */
  readonly isShared?: boolean;
  /** The worst request of the incident or, without one, the worst that no incident affected. */
  readonly worst?: SentRequest | undefined;
  /** Its harmed requests are those of the incident. Without one, it has only requests that no incident affected. */
  readonly tally?: RequestTally;
  readonly overload?: Overload | undefined;
}

/** @param checks the case's checks, and any limits on its table */
export function listLimitCauses(
  recording: CaseRecording,
  checks = recording.result.properties,
): readonly LimitCause[] {
  return checks
    .filter((check) => isLimit(check) && hasFailedUnexpectedly(check))
    .map((check): LimitCause => {
      const limit = readLimit(check, recording.result);
      if (limit === undefined)
        return { check, worst: listRequests(recording, check.operations)[0] };
      const tally = tallyRequests(limit, recording);
      const cause = tally ? explainTally(tally, recording) : explainMetric(limit, check, recording);
      if (cause.incident) return { check, ...cause };
      const worst = cause.worst ?? listRequests(recording, check.operations)[0];
      return { check, ...cause, worst, overload: findOverload(limit, recording) };
    });
}

type Explanation = Omit<LimitCause, "check">;

/** Returns the first item with the highest score. */
const findHighest = <Item>(
  items: readonly Item[],
  score: (item: Item) => number,
): Item | undefined =>
  items.reduce<Item | undefined>(
    (best, each) => (best && score(best) >= score(each) ? best : each),
    undefined,
  );

const findSlowest = (requests: readonly SentRequest[]) =>
  findHighest(requests, ({ latency }) => latency);

/** An unserved request is worse than any slow one. */
const findWorst = (requests: readonly SentRequest[]) =>
  findSlowest(requests.filter(({ last }) => !isServed(last))) ?? findSlowest(requests);

/** Returns the requests that have these attempts, in their order. */
function listRequests({ operations }: CaseRecording, attempts: readonly number[]): SentRequest[] {
  if (attempts.length === 0) return [];
  const workload = listWorkloadOperations(operations);
  const requests = new Map(
    listSentRequests(workload).map((each) => [getRequestId(each.last), each]),
  );
  const ids = new Map<number, number>(workload.map((each) => [each.request, getRequestId(each)]));
  return attempts.flatMap((attempt) => requests.get(ids.get(attempt)!) ?? []);
}

/** Incidents broke the limit if the requests that they did not affect meet it. */
function explainTally(tally: RequestTally, recording: CaseRecording): Explanation {
  const { requests, harmed, allowed, maxLatency } = tally;
  const { result, operations, incidentRequests = {} } = recording;
  const incidents = (result.facts.incidents ?? []).filter(({ unserved }) => unserved !== undefined);
  const byAttempt = new Map(
    incidents.flatMap((it) => (incidentRequests[it.id] ?? []).map((id) => [id, it])),
  );
  const byRequest = new Map<number, Incident>();
  for (const attempt of operations) {
    const incident = byAttempt.get(attempt.request);
    if (incident) byRequest.set(getRequestId(attempt), incident);
  }
  const findIncident = ({ last }: SentRequest) => byRequest.get(getRequestId(last));
  // An outage does not list the requests that it delayed only briefly, so they are evidence for neither side.
  const outages = incidents.filter(({ kind }) => kind === "outage");
  const isOrdinary = (each: SentRequest) =>
    !findIncident(each) && !outages.some((it) => overlapsRequest(it, each));
  const [ordinary, unexplained] = [requests.filter(isOrdinary), harmed.filter(isOrdinary)];
  const affected = harmed.filter(findIncident);
  const groups = [...groupBy(affected, (each) => findIncident(each)!)];
  const [incident, own = []] = findHighest(groups, ([, members]) => members.length) ?? [];
  const isBrokenAnyway =
    allowed === undefined
      ? unexplained.length > affected.length
      : ordinary.length === 0
        ? allowed < 0 || affected.length <= allowed
        : unexplained.length / ordinary.length > allowed / requests.length;
  const choose = maxLatency === undefined ? findWorst : findSlowest;
  if (incident === undefined || isBrokenAnyway)
    return {
      tally: { ...tally, requests: ordinary, harmed: unexplained },
      worst: choose(unexplained) ?? (incident ? undefined : choose(harmed)),
    };
  const isShared = groups.length > 1 && (allowed === undefined || own.length <= allowed);
  return { incident, isShared, worst: choose(own), tally: { ...tally, harmed: own } };
}

function explainMetric(
  limit: BrokenLimit,
  { at }: PropertyResult,
  recording: CaseRecording,
): Explanation {
  const { result, operations, incidentRequests = {} } = recording;
  const all = listMeasuredIncidents(limit, result);
  // A limit on an outage can apply to a part of the run.
  const dated = all.filter(({ outage }) => outage?.from === at && at !== undefined);
  const incident = findHighest(dated.length > 0 ? dated : all, ({ outage, scope, count }) =>
    outage ? outage.until - outage.from : (scope.lag?.max ?? count),
  );
  const lag = result.facts.lags?.find(
    ({ kind, name }) =>
      limit.metric.startsWith(`${kind === "region" ? "replication" : kind}Lag`) &&
      (limit.prefix === undefined || name === limit.prefix),
  );
  const delayed = all.reduce((sum, { count }) => sum + count, 0);
  if (lag && (incident === undefined || delayed < getTailShare(limit.metric) * lag.count)) {
    const write = operations.find(
      (each) =>
        each.phase === "load" &&
        mayWrite(each) &&
        each.outcome === "ok" &&
        each.completed! >= lag.maxFrom,
    );
    return { worst: write && listRequests(recording, [write.request])[0] };
  }
  if (incident === undefined) return {};
  const requests = listRequests(recording, incidentRequests[incident.id] ?? incident.examples);
  const isShared = all.length > 1 && !findMetricRecord(limit.metric)?.isMaximum;
  return { incident, isShared, worst: chooseExample(incident, requests, recording) };
}

function chooseExample(
  { kind }: Incident,
  requests: readonly SentRequest[],
  recording: CaseRecording,
) {
  if (kind === "outage") return findSlowest(requests.filter(({ last }) => mayWrite(last)));
  // The first write of a lag is the one with the longest lag, and all lost writes are equally bad.
  if (kind !== "stale-reads") return requests[0];
  const { operations, relatedWrites } = recording;
  const ends = new Map<number | undefined, number | undefined>(
    operations.map((each) => [each.request, each.completed]),
  );
  return findHighest(
    requests,
    ({ last }) => last.invoked - (ends.get(relatedWrites?.missed[last.request]) ?? last.invoked),
  );
}

function findOverload({ metric }: BrokenLimit, { result }: CaseRecording): Overload | undefined {
  const effect = findMetricRecord(metric)?.worsenedBy;
  const { overloads = [] } = result.facts;
  if (effect === "stream-backlog") return overloads.find(({ kind }) => kind === "consumer");
  if (effect === "index-backlog") return overloads.find(({ kind }) => kind === "gsi");
  return effect && overloads.find(({ kind }) => kind !== "consumer");
}
