/**
 * Runs the workload of the `healthy-day` scenario on other databases and compares their event rates
 * with DynamoDB's. Each benchmark runs in its own process.
 */

import { cassandra } from "../scenarios/systems/cassandra.ts";
import { dynamo } from "../scenarios/systems/dynamo.ts";
import { mongodb } from "../scenarios/systems/mongodb.ts";
import { relational } from "../scenarios/systems/relational.ts";
import type { System } from "../sim/kernel/system.ts";
import { type Benchmark, scaled } from "./benchmark.ts";
import { measureEventRate } from "./healthy-run.ts";
import { measureInterleaved, median, medianRatio } from "./measure.ts";

/** Long enough for about 100,000 events on each system. */
const virtualSeconds = 20;

const createComparison = (name: string, title: string, system: System): Benchmark => ({
  name,
  about: `event rate of healthy-day on ${title}, compared with DynamoDB`,
  run(effort) {
    const duration = scaled(virtualSeconds, effort);
    const rates = measureInterleaved(effort, {
      dynamodb: () => measureEventRate(duration, {}),
      other: () => measureEventRate(duration, { system }),
    });
    return [
      {
        name: `healthy-day on ${title}, invariants off`,
        value: median(rates.other),
        unit: "events per CPU second",
        ratio: medianRatio(rates.other, rates.dynamodb),
        ratioTo: "DynamoDB",
        goal: { of: "ratio", atLeast: 0.7 },
        repetitions: effort.repetitions,
      },
    ];
  },
});

export const systems: readonly Benchmark[] = [
  createComparison("dynamo", "Dynamo", dynamo()),
  createComparison("cassandra", "Cassandra", cassandra({ writeConsistency: "QUORUM" })),
  createComparison("mongodb", "MongoDB", mongodb()),
  createComparison(
    "relational",
    "a relational database",
    relational({ synchronousStandbys: 1, lockService: "shared" }),
  ),
];
