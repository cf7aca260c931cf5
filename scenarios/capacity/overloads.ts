/** Lists the resources that cannot sustain the lasting rate of a run's load. */

import { splitMetricName } from "../../properties/results/metric-records/metric-prefixes.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { getIncrementWeight, type Mix } from "../../sim/client/workload/mix.ts";
import { isRecorded } from "../../sim/client/workload/workload.ts";
import type { CapacityOptions, CaseDemand, Outlook } from "../engine/case-demand.ts";
import { onePartitionPeaks } from "../engine/runner/prepare/previous-peak.ts";
import { planOnce } from "./case-plan.ts";
import { forecastLimit } from "./limit-forecast.ts";
import { defineCaseLoad, hasWorkers, measureWorkers, startsAlikeIfLonger } from "./load.ts";
import { computeSustainedShare, type LastingLoad } from "./metric-forecast.ts";
import { findObstacle } from "./plan/demand.ts";
import { roundRate } from "./plan/limits.ts";
import { type Shortage, toOverload } from "./plan/shortages.ts";

/** Returns undefined if the load ends, or if nothing is overloaded. */
export function findOverloads(
  demand: CaseDemand,
  result: CaseResult,
  options: CapacityOptions,
): Outlook | undefined {
  const isRecording = options.workload !== undefined && isRecorded(options.workload);
  const { lastingWindow } = defineCaseLoad(demand);
  if ((lastingWindow === undefined && !isRecording) || fitsOnePartition(demand)) return undefined;
  const measured = measureWorkers(demand, result);
  const planned = omitReadBacks(measured);
  const { plan, trajectory } = planOnce(planned, options);
  const ofPlan = plan instanceof Error || plan.isTableUnresolved ? [] : trajectory.shortages;
  const isCounted =
    !(plan instanceof Error) && (isRecording || !measured.groups.some(findObstacle));
  const observed = (isCounted ? [] : listServedExcess(demand, result, lastingWindow)).filter(
    ({ unit }) => !ofPlan.some((each) => each.unit === unit),
  );
  const shortages = [...ofPlan, ...observed];
  if (shortages.length === 0) return undefined;
  const workloads = demand.groups.flatMap(({ workload }) => ("mix" in workload ? workload : []));
  const load: LastingLoad = {
    trajectory,
    shortages,
    isPlanned: !isRecording && observed.length === 0,
    hasWorkers: hasWorkers(demand.groups),
    readBacksPerWrite: workloads.some(({ readBack }) => readBack) ? 1 : 0,
    dependentWriteShare: Math.max(0, ...workloads.map(({ mix }) => computeIncrementShare(mix))),
  };
  // Workers that the run has already slowed down can go on.
  const hasSlowedDown = ({ kind, unit }: Shortage) =>
    load.hasWorkers &&
    kind === "table" &&
    result.facts.throttling?.some(
      (it) => it.isUnfinished && (it.access === "read") === (unit === "RCU"),
    );
  return {
    overloads: shortages
      .filter((each) => !hasSlowedDown(each))
      .map((each) =>
        each.throttlesAt !== undefined && load.isPlanned
          ? { ...toOverload(each), throttledShare: computeSustainedShare(load) }
          : toOverload(each),
      ),
    forecastLimit({ metric, isBrokenBy, tenant, isSpared }) {
      const group = planned.groups.find((each) => tenant !== undefined && each.tenant === tenant);
      if (group === undefined) {
        const runLength = startsAlikeIfLonger(demand) ? demand.length : undefined;
        return forecastLimit(load, metric, isBrokenBy, runLength);
      }
      // A tenant that the run never throttled, while it throttled others, uses other partitions.
      if (isSpared && shortages.every((it) => it.isOfPartition || !it.throttledShare))
        return undefined;
      const own = planOnce({ ...planned, groups: [group] }, options);
      const ofTenant = !(own.plan instanceof Error) && {
        tenant: { trajectory: own.trajectory, from: group.from / 1e6 },
      };
      // The forecast is the tenant's worst case, so no duration is sure to break the limit.
      return forecastLimit({ ...load, ...ofTenant }, splitMetricName(metric)[1], isBrokenBy);
    },
  };
}

/** For requests that a plan cannot count, only the run shows a demand that burst capacity served. */
const listServedExcess = (
  { table, length }: CaseDemand,
  { facts: { bursts = [] } }: CaseResult,
  lastingWindow: number | undefined,
): readonly Shortage[] =>
  bursts
    // An earlier spike is over, unless it repeats.
    .filter(
      ({ limit, until }) => limit === "table" && (lastingWindow !== 0 || until > 0.9 * length),
    )
    .map(({ access, capacity, demand }) => ({
      kind: "table",
      resource: `table ${table.name}`,
      unit: access === "read" ? "RCU" : "WCU",
      demand: Math.round(demand),
      supply: capacity,
      throttledShare: roundRate(1 - capacity / demand),
      requestRate: demand,
    }));

function computeIncrementShare(mix: Mix): number {
  const { get, query = 0, scan = 0, transactGet = 0 } = mix;
  const total = Object.values(mix).reduce((sum, weight = 0) => sum + weight, 0);
  return (
    getIncrementWeight(mix) && getIncrementWeight(mix) / (total - get - query - scan - transactGet)
  );
}

/** The peaks of an implicit table are raised once its load needs half of a partition. */
const fitsOnePartition = ({ table, settings }: CaseDemand): boolean =>
  table.isImplicit === true &&
  !(settings.partitionReadLimit ?? settings.partitionWriteLimit) &&
  Object.entries(onePartitionPeaks).every(([name, peak]) => Number(settings[name]) === peak);

/** A plan cannot count these reads, which could only add to an overload. */
const omitReadBacks = (demand: CaseDemand): CaseDemand => ({
  ...demand,
  groups: demand.groups.map((group) => {
    if (!("readBack" in group.workload)) return group;
    const { readBack: _, ...workload } = group.workload;
    return { ...group, workload };
  }),
});
