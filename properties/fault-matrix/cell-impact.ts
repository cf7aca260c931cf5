/** Arranges the facts of a cell's run by client zone. */

import { getLength } from "../../sim/client/outage.ts";
import { getZoneName } from "../facts/place-names.ts";
import type { Period } from "../history-analysis/periods.ts";
import { getLossTone } from "../outcome/loss.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { CaseResult } from "../results/run-result.ts";
import type { LagFacts } from "../results/table-facts.ts";
import type { ZoneFacts } from "../results/zone-facts.ts";
import type { CellImpact, PlannedCell, ZoneImpact } from "./matrix-types.ts";

export const replicaSubject = "a replica";

export const nameLagSubject = ({ kind, name = "" }: LagFacts): string =>
  ({ index: "GSI ", region: "the replica in ", stream: "the stream" })[kind] + name;

export function toCellImpact(result: CaseResult, cell: PlannedCell): CellImpact {
  const facts = result.facts;
  const { zones = [], writes, lags = [], leadership, busiestResource: busiest } = facts;
  // A replica that is down or cut off falls behind as a matter of course.
  const areRunning = cell.parts.every(({ kind }) => kind === "slow-disk" || kind === "link");
  const replicaLag = areRunning && result.measures.replicaLagMax;
  return {
    clients: zones.map((each) => toZoneImpact(each, listZoneOutages(each, facts), cell)),
    lost: writes.losses.find(({ kind }) => getLossTone(kind) === "bad")?.count ?? 0,
    lags: {
      ...Object.fromEntries(lags.map((lag) => [nameLagSubject(lag), lag.max])),
      ...(replicaLag && { [replicaSubject]: 1_000 * replicaLag.value }),
    },
    saturated: busiest?.saturated && `the ${busiest.resource} of ${busiest.machine}`,
    hadFailover: (leadership?.failovers ?? 0) > 0,
  };
}

/** Reads share a write outage that affected them, unless they have outages of their own. */
function listZoneOutages(
  { zone, region, access, isCutOff, state }: ZoneFacts,
  { incidents = [], readOutage, minorityOutage }: CaseFacts,
): readonly OutageFacts[] {
  return incidents.flatMap(({ outage, scope, reads }) => {
    const isOwnPlace =
      scope.places?.some((name) => name === zone || name === region) ??
      (!minorityOutage || Boolean(scope.side) === Boolean(isCutOff));
    const isOwnAccess = scope.access === access || (reads && (isCutOff || !readOutage));
    return outage && isOwnPlace && isOwnAccess && state !== "clients-down" ? outage : [];
  });
}

function toZoneImpact(
  { isCutOff: _, state, ...facts }: ZoneFacts,
  all: readonly OutageFacts[],
  { from, until }: Period,
): ZoneImpact {
  let [downtime, recovery, afterRepair] = [0, 0, 0];
  for (const outage of all) {
    const { intermittent: period = outage, series, partitions } = outage;
    if (period.until <= from) continue;
    const length = series?.total ?? getLength(period) - Math.max(0, from - period.from);
    downtime += length * (partitions?.affected ? partitions.affected / partitions.total : 1);
    if (period.until > until) afterRepair = Math.max(afterRepair, period.until - until);
    else if (state === "available") recovery = Math.max(recovery, period.until - from);
  }
  const effect = facts.latency ? "slow" : recovery > 0 ? "recovers" : "no-effect";
  return {
    ...facts,
    zone: getZoneName(facts),
    state: state === "available" ? effect : state,
    downtime: Math.max(downtime, (facts.share ?? 0) * (until - from)),
    ...(recovery > 0 && { recovery }),
    ...(afterRepair > 0 && { afterRepair }),
  };
}
