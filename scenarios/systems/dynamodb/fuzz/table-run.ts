import { unitsAgree } from "../../../../properties/checks/histories/units-agree.ts";
import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { itemCollectionsWithinSizeLimit } from "../../../../properties/systems/dynamodb/finals/item-collections-within-size-limit.ts";
import { crash } from "../../../../sim/faults/crash.ts";
import { wipe } from "../../../../sim/faults/wipe.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { type Duration, seconds } from "../../../../sim/kernel/time.ts";
import { nodeName } from "../../../../sim/systems/dynamodb/layout.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { drawDegradation } from "../../../engine/fuzz/draw-degradation.ts";
import { drawNetwork } from "../../../engine/fuzz/draw-network.ts";
import type { FuzzRun } from "../../../engine/fuzz/fuzz-scenario.ts";
import { holds } from "../../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../dynamodb.ts";
import {
  combineFeatures,
  createEarlySplits,
  drawConsumedStream,
  drawGlobalIndex,
  drawLocalIndex,
  drawRebalancing,
  drawSplits,
  drawTimeToLive,
  drawTransactions,
} from "./features.ts";
import {
  drawCoordinatorLag,
  drawDeployment,
  drawLongAbsence,
  mildFaults,
} from "./planned-faults.ts";
import { drawRequests } from "./requests.ts";
import { drawClientSettings, drawFleetSettings } from "./settings.ts";

/** The number of partition keys, and the number of sort keys for each. */
const keySpaces = [
  [4, 1],
  [8, 1],
  [30, 1],
  [1, 6],
  [3, 3],
  [2, 16],
] as const;

/**
 * Generates a random fuzz scenario for one table on three to five storage nodes, with a random
 * subset of features.
 */
export function drawTableRun(random: RandomStream): FuzzRun {
  const duration = seconds(pick(random, [1.2, 2]));
  const spareNodeCount = pick(random, [0, 0, 1, 2]);
  const zones = ["a", "b", "c"].map((name, index) => ({
    name,
    machines: index < spareNodeCount ? 2 : 1,
    clients: 1,
  }));
  const storageNodes = zones.flatMap(({ name, machines }) =>
    Array.from({ length: machines }, (_, index) => nodeName(name, index)),
  );
  const [partitionKeys, sortKeys] = pick(random, keySpaces);
  const partitions = drawInteger(random, 1, 3);
  const { table, options, splitsDuringAbsence } = drawFeatures(random, {
    table: { name: "orders", capacity: { mode: "on-demand" }, partitions, sorted: sortKeys > 1 },
    duration,
    items: partitionKeys * sortKeys,
    spareNodeCount,
  });
  const transactions = options.transactions !== undefined;
  const coordinators = transactions ? zones.map(({ name }) => `coordinator-${name}-1`) : [];
  const updatedNodes = splitsDuringAbsence ? [] : storageNodes;
  const { updates, restarts } = drawDeployment(random, updatedNodes, duration);
  return {
    system: fleet({
      ...drawFleetSettings(random),
      ...options,
      tables: [table],
      updates,
      coldRouters: oneIn(random, 4),
    }),
    topology: { zones, ...drawNetwork(random) },
    workload: drawRequests(random, {
      count: pick(random, [50, 110]),
      duration,
      table,
      partitionKeys,
      sortKeys,
      transactions,
    }),
    client: drawClientSettings(random),
    faults: [
      ...restarts,
      ...(splitsDuringAbsence ? [wipe(drawLongAbsence(random, storageNodes, duration))] : []),
      ...(!splitsDuringAbsence && restarts.length === 0 && oneIn(random, 4)
        ? [pick(random, [crash, wipe])(drawLongAbsence(random, storageNodes, duration))]
        : []),
      ...drawDegradation(random, storageNodes, duration),
      ...drawCoordinatorLag(random, coordinators, storageNodes, duration),
    ],
    // Keep the random faults mild, because races between requests need a system that is up for most
    // of the run.
    randomFaults: splitsDuringAbsence ? mildFaults : { intensity: pick(random, [0.3, 1]) },
    duration,
    expect: [
      holds(itemCollectionsWithinSizeLimit),
      ...(hasPublishedPrices(options) ? [holds(unitsAgree)] : []),
    ],
  };
}

interface FeatureContext {
  readonly table: TableSpec & { readonly partitions: number };
  readonly duration: Duration;
  readonly items: number;
  readonly spareNodeCount: number;
}

/** Draws each rare feature in a third of the runs, and each common one in half of them. */
function drawFeatures(
  random: RandomStream,
  { table, duration, items, spareNodeCount }: FeatureContext,
) {
  // Without a spare node, the absent node is not replaced and has to catch up on the splits.
  const splitsDuringAbsence = spareNodeCount === 0 && random.below(5) < 2;
  const rare = [
    drawLocalIndex(random),
    drawConsumedStream(random),
    drawTimeToLive(random),
    drawRebalancing(random),
  ].filter(() => oneIn(random, 3));
  const common = [
    drawGlobalIndex(random, duration),
    drawTransactions(random),
    drawSplits(random, items),
  ].filter(() => oneIn(random, 2));
  const splits = splitsDuringAbsence ? [createEarlySplits(table.partitions)] : [];
  return { splitsDuringAbsence, ...combineFeatures(table, [...rare, ...common, ...splits]) };
}

/**
 * True if the run's capacity units can be checked against AWS's prices. AWS publishes no price for
 * a query across partitions, which splits can cause, or for these variants of transactions.
 */
const hasPublishedPrices = (options: Partial<FleetOptions>): boolean =>
  !(
    options.splitSizeThreshold ||
    options.oneRoundReadTransactions ||
    options.thomasWriteRule ||
    options.concurrentPrepares ||
    options.orderWritesBeforePrepared ||
    options.orderWritesAfterPrepared
  );
