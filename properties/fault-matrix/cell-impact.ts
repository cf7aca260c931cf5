/** Measures what each zone's clients experienced while a cell's faults were active. */

import type { History, Operation } from "../../sim/client/history.ts";
import { slowWait } from "../../sim/client/outage-attempts.ts";
import { classifyFailure, mayWrite } from "../../sim/client/request-classes.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { StaleRequest } from "../facts/incident.ts";
import type { Period } from "../facts/incident-periods.ts";
import { getShortestOutage, minSlowdown } from "../facts/outage-list.ts";
import { getMetrics } from "../metrics/metric-aliases.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import { toDisplayName } from "../outcome/display-names.ts";
import { getLossTone } from "../outcome/loss.ts";
import type { CaseResult } from "../result.ts";
import type { CellImpact, PlannedCell, ZoneImpact } from "./matrix-types.ts";

/** A request with all of its retries. */
interface Request extends Period {
  readonly first: Operation;
  readonly isServed: boolean;
  readonly staleness: number;
}

export function measureCellImpact(
  { history, stale }: { readonly history: History; readonly stale: readonly StaleRequest[] },
  result: CaseResult,
  cell: PlannedCell,
): CellImpact {
  const { writes, lags = [], leadership, busiestResource: busiest } = result.facts!;
  // A replica that is down or cut off falls behind as a matter of course.
  const areRunning = cell.parts.every(({ kind }) => kind === "slow-disk" || kind === "link");
  const replicaLag = areRunning && getMetrics(result).replicaLagMax;
  const { clientPlaces, findClientStop, startsWrite } = history.scopes!;
  const getAccess = ({ first }: Request) =>
    mayWrite(first) || startsWrite?.(first) ? "write" : "read";
  const groups = groupBy(
    listRequests(history, stale),
    (each) => `${clientPlaces!.get(each.first.process)!.zone} ${getAccess(each)}`,
  );
  const clients = [...groups]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, requests]): ZoneImpact => {
      const { process } = requests[0]!.first;
      const { zone, region } = clientPlaces!.get(process)!;
      const place = {
        zone: toDisplayName(zone, { [region ?? ""]: true }),
        region,
        access: getAccess(requests[0]!),
      } as const;
      if (findClientStop?.(process, 0) !== undefined)
        return { ...place, state: "clients-down", downtime: 0 };
      const staleness = requests.reduce((max, each) => Math.max(max, each.staleness), 0);
      return { ...place, ...measureService(requests, cell), ...(staleness > 0 && { staleness }) };
    });
  // A rare type of request may have come only from clients that the fault stopped.
  const running = clients.filter(({ state }) => state !== "clients-down");
  const untested = clients.find(({ access }) => running.every((each) => each.access !== access));
  for (const { zone, region } of untested ? running : [])
    clients.push({ zone, region, access: untested!.access, state: "unknown", downtime: 0 });
  const subjects = { index: "GSI ", region: "the replica in ", stream: "the stream" };
  return {
    clients,
    lost: writes.losses.find(({ kind }) => getLossTone(kind) === "bad")?.count ?? 0,
    lags: {
      ...Object.fromEntries(lags.map(({ kind, name = "", max }) => [subjects[kind] + name, max])),
      ...(replicaLag && { "a replica": 1_000 * replicaLag.value }),
    },
    saturated: busiest?.saturated && `the ${busiest.resource} of ${busiest.machine}`,
    hadFailover: (leadership?.failovers ?? 0) > 0,
  };
}

function listRequests({ operations }: History, stale: readonly StaleRequest[]): Request[] {
  const attempts = listWorkloadOperations(operations);
  const completions = new Map<unknown, number | undefined>(
    attempts.map((it) => [it.request, it.completed]),
  );
  const ages = new Map(
    stale.map((it) => [it.request, it.from - (completions.get(it.missed) ?? it.from)]),
  );
  return Array.from(groupBy(attempts, (it) => it.retryOf ?? it.request).values(), (all) => {
    const [first, last] = [all[0]!, all.at(-1)!];
    // A conflict or an invalid request gets its response from a working database.
    const { cause } = classifyFailure(last) ?? {};
    return {
      first,
      from: first.invoked,
      until: last.completed ?? Number.POSITIVE_INFINITY,
      isServed: cause !== "failed" && cause !== "throttled",
      staleness: ages.get(last.request) ?? 0,
    };
  });
}

/** In µs. A lower median latency is not slow, whatever the usual one. */
const minLatency = 20_000;

/** The last third of the period shows the lasting state. */
function measureService(all: readonly Request[], { from, until }: Period) {
  const getWait = (each: Request): number => each.until - each.from;
  const findMedian = (some: readonly Request[]) =>
    some.map(getWait).sort((one, other) => one - other)[some.length >> 1] ?? 0;
  const usual = findMedian(all.filter((each) => each.isServed && each.until < from));
  const slow = getShortestOutage(usual);
  const hasFailed = (each: Request) => !each.isServed || getWait(each) >= Math.max(slow, slowWait);
  const isAffected = (each: Request) => !each.isServed || getWait(each) >= slow;
  const requests = all.filter((each) => each.until >= from);
  const downtime = requests.reduce(
    (sum, each, at) => sum + (hasFailed(each) ? (requests[at + 1] ?? each).from - each.from : 0),
    0,
  );
  const lastAffected = requests.findLast(isAffected)?.from ?? 0;
  const totals = { downtime, ...(lastAffected > until && { afterRepair: lastAffected - until }) };

  // The repair can rescue a request that was sent just before it.
  const during = requests.filter((each) => each.from < until - slowWait);
  const sent = during.filter((each) => each.from >= until - (until - from) / 3);
  // A worker that waits for a response sends nothing.
  const late = sent.length > 0 ? sent : during.filter((each) => each.until >= until);
  if (late.length === 0) return { state: "unknown", ...totals } as const;
  const share = late.filter(hasFailed).length / late.length;
  if (share > 0) return { state: "unavailable", share, ...totals } as const;
  const last = during.findLastIndex(isAffected);
  const latency = late.reduce((max, each) => Math.max(max, getWait(each)), 0);
  if (late.some(isAffected)) return { state: "slow", latency, ...totals } as const;
  const resumed = during
    .slice(last)
    .reduce((min, it) => (it.isServed ? Math.min(min, it.until) : min), until);
  const result = { ...totals, ...(last >= 0 && { recovery: resumed - from }) };
  if (findMedian(late) >= Math.max(minLatency, minSlowdown * usual))
    return { state: "slow", latency, ...result } as const;
  return { state: last < 0 ? "no-effect" : "recovers", ...result } as const;
}
