/**
 * The only file of the capacity model that scenario files and the catalog import.
 * The runner reaches the model through the table (`engine/case-demand.ts`).
 */

import type { RunConditions } from "../../properties/contracts/guarantee.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { streamConsumer } from "../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { Demand } from "../engine/case-demand.ts";
import { type CapacityModel, capacityModel } from "../engine/case-demand.ts";
import type { DeployedTable, DescribedTable } from "../engine/described-table.ts";
import type { StreamConditions } from "../engine/unresolved-values.ts";
import { findOverloads } from "./overloads.ts";
import { findObstacle } from "./plan/demand.ts";
import { hasAutoScaling, withStartingCapacity } from "./plan/starting-capacity.ts";
import { evaluateCapacity } from "./run-answer.ts";

function describeStream({ world }: RunConditions): StreamConditions | undefined {
  const states = world.instancesOf(streamConsumer).map(({ state }) => state);
  // Each consumer has one reader for each shard that it knows of.
  const counts = states.map(
    ({ readers }) => [...readers.values()].filter((it) => !it.isFinished).length,
  );
  const shards = Math.max(0, ...counts);
  return shards > 0
    ? { shards, callTime: states[0]!.setup.config.consumerProcessingTime }
    : undefined;
}

/** Returns a table whose runs report overloads, and have a capacity answer unless it is implicit. */
export function withCapacityModel(table: DeployedTable): DeployedTable {
  const model: CapacityModel = {
    evaluate: evaluateCapacity,
    findOverloads,
    describeStream,
    canPlan: (workload) => !findObstacle({ workload }),
  };
  return { ...table, ...{ [capacityModel]: model } };
}

/** Returns undefined if auto scaling decides the capacity, but a plan cannot model the workload. */
export function findStartingCapacity(
  table: DescribedTable,
  demand: Demand | Workload,
  settings: Readonly<Record<string, string>>,
): DescribedTable | undefined {
  if (!("groups" in demand)) return withStartingCapacity(table, { workload: demand }, settings);
  if (table.start !== "new" && hasAutoScaling(table) && demand.groups.some(findObstacle))
    return undefined;
  return withStartingCapacity(table, { demand }, settings);
}
