/** Draws a load whose demand is clearly below or above the supply of one resource. */

import { createStreams } from "../../../sim/kernel/random/random.ts";

/** One client's worker sends a request this many ms after its pause. */
const latency = 3;

export function drawLoad(seed: number) {
  const random = createStreams(seed)("load");
  const pick = <Item>(...items: readonly Item[]): Item => items[random.below(items.length)]!;
  const resource = pick("table", "reads", "gsi", "partition", "consumer");
  const shape = pick("constant", "listed", "repeating", "workers");
  const factor = pick(0.3, 0.5, 0.65, 1.6, 2, 3);
  // In requests per second.
  const supply = resource === "partition" ? 20 : pick(5, 8, 10);
  const rate = factor * supply;
  const [low, high] = [`${rate / 2}/s`, `${2 * rate}/s`];
  const arrivals = {
    constant: { rate: `${rate}/s` },
    listed: { rate: pick(`${supply / 4}/s:3s,${rate}/s`, `1/s:1s,${2 * supply}/s:2s,${rate}/s`) },
    repeating: { rate: pick(`${low}:4s,${high}:2s,repeat`, `${high}:2s,${low}:4s,repeat`) },
    workers: { clients: 2, workers: 1, thinkTime: `${Math.round(2_000 / rate - latency)}ms` },
  }[shape];
  const start = pick({}, { start: "in-service" });
  const { table, workload, settings } = {
    table: { table: { wcu: supply, ...start }, workload: {} },
    reads: { table: { rcu: supply, ...start }, workload: { writes: 0, reads: "strong" } },
    gsi: {
      table: {
        wcu: 100,
        indexes: [{ name: "by-day", partitionKey: "day", wcu: supply }],
        ...start,
      },
      workload: { keys: "1G", items: 0 },
    },
    // Each put needs 50 of the partition's 1,000 WCU.
    partition: { table: { onDemand: true }, workload: { keys: 1, itemBytes: "49.5KB" } },
    consumer: {
      table: { wcu: 100, stream: "new-image", function: { batch: supply } },
      workload: {},
      settings: { consumerProcessingTime: "1s" },
    },
  }[resource] as { table: object; workload: object; settings?: object };
  const isOverloaded = factor > 1;
  // Burst capacity holds 300 s of the supply, and the queue of a GSI 1,000 writes.
  const reserve = {
    table: 300,
    reads: 300,
    gsi: 300 + 1_000 / supply,
    partition: 10,
    consumer: 60,
  };
  return {
    name: `${shape} load on ${resource} at ${factor}`,
    isOverloaded,
    isOpen: shape !== "workers",
    file: {
      systems: ["dynamodb"],
      table,
      ...(settings && { settings }),
      workload: { writes: 1, keys: 100, retries: pick(true, false), ...arrivals, ...workload },
      duration: `${pick(8, 12, 20)}s`,
    },
    longDuration: `${Math.ceil(isOverloaded ? 60 + (1.5 * reserve[resource]) / (factor - 1) : 180)}s`,
  };
}

/**
 * The lowest limit on each metric, in µs or as a count. A longer run draws further from the tails
 * of the network and of the propagation delays, even without an overload.
 */
const floors: Readonly<Record<string, number>> = {
  writeLatencyP50: 0,
  writeLatencyP99: 20e3,
  readLatencyP50: 0,
  indexLagP50: 50e3,
  indexLagMax: 3e6,
  indexBacklogMax: 30,
  streamLagP50: 0,
  streamLagMax: 0,
  streamBacklogAtEnd: 0,
};

/** Returns limits that the metrics of a run meet with threefold slack. */
export function chooseLimits(metrics: Readonly<Record<string, number | undefined>>) {
  const maxima = Object.entries(floors).flatMap(([name, floor]) => {
    const value = metrics[name];
    if (value === undefined) return [];
    const max = Math.ceil(Math.max(floor, 3 * value));
    return [[name, { max: /Backlog/.test(name) ? max : `${max}us` }] as const];
  });
  const failed = Math.min(1, Math.max(0.02, 3 * (1 - metrics.requestsServed!)));
  const min = `${Math.floor(100 * (1 - failed))}%`;
  return { ...Object.fromEntries(maxima), ...(failed < 0.99 && { requestsServed: { min } }) };
}
