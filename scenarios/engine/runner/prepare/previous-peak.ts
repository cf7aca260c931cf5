/**
 * Estimates the previous peak of an on-demand table that has already served its workload. Such a
 * table can immediately serve twice its previous peak.
 */

import { computePreviousPeak } from "../../../../sim/client/request-log/initial-table-state.ts";
import type { MixKind } from "../../../../sim/client/workload/mix.ts";
import { countReadBacks } from "../../../../sim/client/workload/read-back.ts";
import { computeMaxItemSize } from "../../../../sim/client/workload/value-size.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type Workload,
} from "../../../../sim/client/workload/workload.ts";
import { computeDistributionMean } from "../../../../sim/kernel/random/distribution-statistics.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { readUnits, writeUnits } from "../../../../sim/parts/items/capacity-units.ts";
import { type Case, type Scenario, withCaseSetup } from "../../scenario.ts";

/** The peaks of an on-demand table with one partition, which can serve twice as much. */
export const onePartitionPeaks = { peakRead: 1_500, peakWrite: 500 } as const;

/**
 * Raises the peaks to those of the workload, for a table whose request log is replayed and for one
 * that the user did not describe (`isImplicit`). Systems without these settings are unaffected.
 *
 * @param replacement the workload that replaces the scenario's
 */
export function derivePeakSettings(
  scenario: Scenario,
  scenarioCase: Case,
  replacement: Workload | undefined,
): Record<string, string> {
  const { system, table } = scenarioCase;
  const isReplayed = replacement !== undefined && isRecorded(replacement);
  if (!isReplayed && !table?.isImplicit) return {};
  const peaks = listClientGroups(scenario, scenarioCase, replacement).map(
    ({ workload, clients }) =>
      isRecorded(workload) ? computePreviousPeak(workload) : estimatePeak(workload, clients),
  );
  const directions = [
    ["peakRead", "read"],
    ["peakWrite", "write"],
  ] as const;
  return Object.fromEntries(
    directions.flatMap(([name, direction]) => {
      const current = Number(system.settings.find((each) => each.name === name)?.value);
      const peak = Math.ceil(peaks.reduce((sum, each) => sum + each[direction], 0));
      const isSetByUser = !isReplayed && current !== onePartitionPeaks[name];
      return peak > current && !isSetByUser ? [[name, `${peak}`]] : [];
    }),
  );
}

function listClientGroups(shared: Scenario, scenarioCase: Case, replacement: Workload | undefined) {
  const scenario = withCaseSetup(shared, scenarioCase);
  const own = replacement ?? scenarioCase.workload ?? scenario.workload;
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const clients = sum(scenario.topology.zones.map((zone) => zone.clients ?? 0));
  return [
    ...(own === undefined ? [] : [{ workload: own, clients }]),
    ...(scenarioCase.tenants ?? scenario.tenants ?? []).map(({ workload, zones }) => ({
      workload,
      clients: sum(Object.values(zones)),
    })),
  ];
}

/** The requests per second of a closed-loop worker with no think time and a 2 ms latency. */
const maxWorkerRate = 500;

/** Estimates the units per second at the workload's highest rate. */
function estimatePeak(workload: DrawnWorkload, clients: number) {
  const { arrivals, mix, batch = 1 } = workload;
  const rate =
    arrivals.kind === "closed"
      ? clients *
        arrivals.perClient *
        Math.min(maxWorkerRate, seconds(1) / computeDistributionMean(arrivals.think))
      : (arrivals.rates ?? []).reduce(
          (max, step) => Math.max(max, step.perSecond),
          arrivals.perSecond,
        );
  const weights = Object.entries(mix) as [MixKind, number][];
  const ratePerWeight = (rate * batch) / weights.reduce((sum, [, weight]) => sum + weight, 0);
  const peak = { read: 0, write: 0 };
  for (const [kind, weight] of weights) {
    const { read = 0, write = 0 } = estimateUnits(kind, workload);
    peak.read += ratePerWeight * weight * read;
    peak.write += ratePerWeight * weight * write;
  }
  const { read = 0 } = estimateUnits(workload.queries?.index ? "query" : "get", workload);
  return { ...peak, read: peak.read + rate * countReadBacks(workload) * read };
}

const maxPageBytes = 1_048_576;

function estimateUnits(kind: MixKind, workload: DrawnWorkload): { read?: number; write?: number } {
  const { keys, sort, transactions } = workload;
  const bytes = computeMaxItemSize(workload);
  const consistency = (workload.reads ?? "eventual") === "eventual" ? "eventual" : "strong";
  const readItems = (count: number) =>
    readUnits(Math.min(maxPageBytes, count * bytes), consistency);
  // An unbounded number of items fills a page, even at one byte each.
  const unbounded = maxPageBytes;
  const itemsPerKey = sort === undefined ? 1 : sort.kind === "drawn" ? sort.of : unbounded;
  const write = writeUnits(0, bytes);
  // A transaction costs twice as much for each of its items.
  const transactionFactor = 2 * (transactions?.items ?? 1);
  switch (kind) {
    case "get":
      return { read: readItems(1) };
    case "query":
      return { read: readItems(itemsPerKey) };
    case "scan":
      return { read: readItems(itemsPerKey * ("keys" in keys ? Number(keys.keys) : unbounded)) };
    case "transactGet":
      return { read: transactionFactor * readUnits(bytes, "strong") };
    case "transactWrite":
      return { write: transactionFactor * write };
    case "increment":
    case "conditionalIncrement":
      return { read: readItems(1), write };
    default:
      return { write };
  }
}
