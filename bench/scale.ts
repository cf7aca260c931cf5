/**
 * Measures how cost scales with size. The cost of an event must not grow with the number of
 * partitions, an idle replica must use little memory, and a large table must be quick to build and
 * to run for an hour.
 */

import { at, seconds } from "../sim/kernel/time.ts";
import { type Benchmark, type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";
import { createFleetSimulation } from "./fleet-run.ts";
import {
  collectGarbage,
  measureCpuSeconds,
  measureInterleaved,
  median,
  medianRatio,
} from "./measure.ts";

const manyPartitions = 10_000;
/** Storage nodes in each of the three zones, regardless of the number of partitions. */
const nodesPerZone = 20;

export const scale: Benchmark = {
  name: "scale",
  about: "60 storage nodes: event rate with 10,000 partitions and with 1; memory per idle replica",
  run(effort) {
    const load = scaled(60, effort);
    const rates = measureInterleaved(effort, {
      one: () => eventsPerSecond(1, load),
      many: () => eventsPerSecond(scaled(manyPartitions, effort), load),
    });
    return [
      {
        name: "events of a fleet with 10,000 partitions",
        value: median(rates.many),
        unit: "events per CPU second",
        ratio: medianRatio(rates.many, rates.one),
        ratioTo: "the same workload on 1 partition",
        goal: { of: "ratio", atLeast: 0.7 },
        repetitions: effort.repetitions,
      },
      measureIdleReplica(effort),
    ];
  },
};

const size = (partitions: number, virtualSeconds: number, bytes = 0) =>
  ({ partitions, nodesPerZone, requestsPerSecond: 500, virtualSeconds, bytes }) as const;

function eventsPerSecond(partitions: number, virtualSeconds: number): number {
  const simulation = createFleetSimulation(size(partitions, virtualSeconds));
  const cpuSeconds = measureCpuSeconds(() => simulation.runUntil(at(seconds(virtualSeconds))));
  return simulation.events / cpuSeconds;
}

/**
 * Measures the heap per idle replica, by comparing a fleet with many partitions to a fleet with
 * one.
 */
function measureIdleReplica(effort: Effort): BenchmarkResult {
  const partitions = scaled(manyPartitions, effort);
  const heapWith = (count: number): number => {
    collectGarbage();
    const before = process.memoryUsage().heapUsed;
    const simulation = createFleetSimulation(size(count, 1));
    collectGarbage();
    const heapBytes = process.memoryUsage().heapUsed - before;
    // Use the simulation here, so that it stays reachable until the heap has been measured.
    if (simulation.events > 0) throw new Error("expected a simulation that has not started");
    return heapBytes;
  };
  heapWith(1);
  const replicas = 3 * partitions;
  return {
    name: "an idle replica",
    value: (heapWith(partitions) - heapWith(1)) / replicas,
    unit: "bytes of heap",
    goal: { of: "value", atMost: 2_000 },
    repetitions: 1,
  };
}

export const terabyte: Benchmark = {
  name: "terabyte",
  about: "build a 1 TB table with 100 partitions and run it for an hour at 100 requests/s",
  slow: true,
  run(effort) {
    const hour = scaled(3_600, effort);
    const table = { ...size(100, hour, 1e12), nodesPerZone: 3, requestsPerSecond: 100 };
    const buildSeconds = measureCpuSeconds(() => void createFleetSimulation(table));
    const simulation = createFleetSimulation(table);
    const cpuSeconds = measureCpuSeconds(() => simulation.runUntil(at(seconds(hour))));
    return [
      {
        name: "building a table of 1 TB",
        value: buildSeconds,
        unit: "CPU seconds",
        goal: { of: "value", atMost: 1 },
        repetitions: 1,
      },
      {
        name: "an hour of 100 requests/s on 1 TB",
        value: cpuSeconds,
        unit: "CPU seconds",
        goal: { of: "value", atMost: 20 },
        repetitions: 1,
        notes: [`${simulation.events} events`],
      },
    ];
  },
};
