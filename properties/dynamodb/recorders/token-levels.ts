/** Samples the token bucket levels of tables and partitions at regular intervals. */

import type { SimTime } from "../../../sim/kernel/time.ts";
import { getItemCollectionKey, parseItemKey } from "../../../sim/parts/primary-key.ts";
import { getAvailableTokens } from "../../../sim/systems/dynamodb/admission/burst-bucket.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import { globalAdmissionControl } from "../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import type { TableTokens } from "../../../sim/systems/dynamodb/admission/table-tokens.ts";
import { available } from "../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { findTokenServer } from "../../../sim/systems/dynamodb/admission/token-server.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { Step, World } from "../../property.ts";
import type { BucketLevels } from "../../result.ts";
import type { VisualRecorder } from "../../system-checks.ts";
import { getCapacityDirection, getRequestDemand } from "../rules/request-price.ts";

/** The number of samples taken during the workload. */
const sampleCount = 600;
/** The number of rows that fit in a chart. */
const maxPartitions = 4;
const maxTables = 2;

const sides: readonly Direction[] = ["write", "read"];
/** Partition buckets count in millionths of a capacity unit. */
const million = 1_000_000;

/** The samples of one token bucket, drawn as one row of the chart. */
interface Row {
  readonly name: string;
  /** Whether the bucket belongs to a table or to a partition. */
  readonly of: "table" | "partition";
  readonly side: Direction;
  /** The refill rate in capacity units per second. */
  perSecond: number;
  /** The bucket's capacity in capacity units. */
  full: number;
  readonly levels: [instant: number, units: number][];
}

export function watchTokens(loadEnds: SimTime): VisualRecorder {
  const sampleInterval = Math.max(Math.ceil(loadEnds / sampleCount), 1_000);
  const rows = new Map<string, Row>();
  const requestCounts = new Map<string, Map<string, number>>();
  let nextSampleTime = 0;
  const recordLevel = ({
    levels,
    ...now
  }: Omit<Row, "levels"> & { readonly levels: Row["levels"][0] }) => {
    const name = getBucketKey(now);
    const row = rows.get(name) ?? { ...now, levels: [] };
    rows.set(name, row);
    row.perSecond = now.perSecond;
    row.full = Math.max(row.full, now.full);
    const last = row.levels.at(-1);
    if (last?.[0] === levels[0]) last[1] = Math.min(last[1], levels[1]);
    else row.levels.push(levels);
  };
  return {
    observer: {
      onStep(step, world) {
        if (world.now > loadEnds) return;
        countRequest(requestCounts, step);
        if (world.now < nextSampleTime) return;
        nextSampleTime = (Math.floor(world.now / sampleInterval) + 1) * sampleInterval;
        for (const level of [...sampleTableLevels(world), ...samplePartitionLevels(world)])
          recordLevel(level);
      },
    },
    drawn() {
      const used = [...rows.values()].filter((row) => requestCounts.has(getBucketKey(row)));
      const tables = used.filter((row) => row.of === "table").slice(0, maxTables);
      const partitions = used.filter((row) => row.of === "partition").sort(byMinFill);
      const buckets = [...tables, ...partitions.slice(0, maxPartitions)];
      if (buckets.length === 0) return {};
      const hidden = Math.max(0, partitions.length - maxPartitions);
      const shown = buckets.map((row) => ({ ...row, ...findBusiestKey(requestCounts, row) }));
      return { tokens: { buckets: shown, hidden } };
    },
  };
}

type Level = Omit<Row, "levels"> & { readonly levels: [instant: number, units: number] };

/**
 * Samples each table's buckets on the admission control server that is responsible for the table.
 * Tokens held by routers count toward the table until they are spent.
 */
function* sampleTableLevels(world: World): Generator<Level> {
  const servers = world.playing(globalAdmissionControl);
  for (const { address, state, clock } of servers) {
    for (const [name, account] of state.tables) {
      const peers = servers.filter((server) => server.state.setup.tables.has(name));
      if (
        findTokenServer(
          name,
          peers.map((peer) => peer.address),
        ) !== address
      )
        continue;
      for (const side of sides) {
        const { tokens } = account[side];
        const units = available(tokens.bucket, clock) + sumRouterTokens(tokens);
        const { rate: perSecond, capacity: full } = tokens;
        yield { name, of: "table", side, perSecond, full, levels: [world.now, Math.max(0, units)] };
      }
    }
  }
}

function sumRouterTokens({ holders }: TableTokens): number {
  let sum = 0;
  for (const { held } of holders.values()) sum += held;
  return sum;
}

function* samplePartitionLevels(world: World): Generator<Level> {
  for (const { state, clock } of world.playing(storageNode)) {
    if (state.admission.config.admission === "none") continue;
    for (const [name, buckets] of state.admission.partitions) {
      for (const side of sides) {
        const { allocated, burst } = buckets[side];
        const tokens = getAvailableTokens(buckets[side], clock);
        yield {
          name,
          of: "partition",
          side,
          perSecond: allocated.rate / million,
          full: (allocated.capacity + burst.capacity) / million,
          levels: [world.now, Math.max(0, tokens.allocated + tokens.burst)],
        };
      }
    }
  }
}

/** Includes the bucket type, because a table's only partition has the same name as the table. */
const getBucketKey = ({ of, side, name }: Pick<Row, "of" | "side" | "name">): string =>
  `${of} ${side} ${name}`;

/** Counts the requests for each partition key, by table and by partition. */
function countRequest(requestCounts: Map<string, Map<string, number>>, step: Step): void {
  const event = step.by(storageNode)?.event;
  if (event?.kind !== "message" || event.message.kind !== "forward") return;
  const { request, partition } = event.message;
  const demand = getRequestDemand(request);
  const key = getItemCollectionKey(request.key);
  const side = getCapacityDirection(demand);
  const bucketKeys = [
    getBucketKey({ of: "table", side, name: demand.table }),
    getBucketKey({ of: "partition", side, name: partition ?? "" }),
  ];
  for (const bucketKey of bucketKeys) {
    const keys = requestCounts.get(bucketKey) ?? new Map<string, number>();
    requestCounts.set(bucketKey, keys);
    keys.set(key, (keys.get(key) ?? 0) + 1);
  }
}

function findBusiestKey(
  requestCounts: ReadonlyMap<string, ReadonlyMap<string, number>>,
  row: Row,
): Pick<BucketLevels, "busiest"> {
  let [totalRequests, max, busiest] = [0, 0, ""];
  for (const [key, requests] of requestCounts.get(getBucketKey(row)) ?? []) {
    totalRequests += requests;
    if (requests > max) [max, busiest] = [requests, key];
  }
  // Scans have no partition key.
  if (busiest === "") return {};
  return { busiest: { key: parseItemKey(busiest).partition, share: max / totalRequests } };
}

const computeMinFill = ({ levels, full }: Row): number =>
  levels.reduce((min, [, units]) => Math.min(min, units / full), 1);

const byMinFill = (one: Row, other: Row): number =>
  computeMinFill(one) - computeMinFill(other) || (one.name < other.name ? -1 : 1);
