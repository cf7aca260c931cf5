/** Samples the token bucket levels of tables and partitions at regular intervals. */

import type { LocalTime, SimTime } from "../../../sim/kernel/time.ts";
import { getItemCollectionKey, parseItemKey } from "../../../sim/parts/primary-key.ts";
import { getAvailableTokens } from "../../../sim/systems/dynamodb/admission/burst-bucket.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import { globalAdmissionControl } from "../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import type { TableTokens } from "../../../sim/systems/dynamodb/admission/table-tokens.ts";
import { available } from "../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { findTokenServer } from "../../../sim/systems/dynamodb/admission/token-server.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { World } from "../../property.ts";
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

/** One token bucket, drawn as one row of the chart. */
interface Row {
  readonly name: string;
  /** Whether the bucket belongs to a table or to a partition. */
  readonly of: "table" | "partition";
  readonly side: Direction;
  /** The refill rate in capacity units per second. */
  perSecond: number;
  /** The bucket's capacity in capacity units. */
  full: number;
  /** The samples, in flat arrays because a large table has many rows and few are drawn. */
  readonly instants: number[];
  readonly units: number[];
  minUnits: number;
}

/** One value for each side of each table or partition, by name. */
type BySide<Value> = Map<string, Readonly<Record<Direction, Value>>>;

/** The tables, or the partitions. A table's only partition has the same name as the table. */
interface Buckets {
  readonly of: Row["of"];
  readonly rows: BySide<Row>;
  /** The number of requests for each partition key. */
  readonly requests: BySide<Map<string, number>>;
}

export function watchTokens(loadEnds: SimTime): VisualRecorder {
  const sampleInterval = Math.max(Math.ceil(loadEnds / sampleCount), 1_000);
  const tables: Buckets = { of: "table", rows: new Map(), requests: new Map() };
  const partitions: Buckets = { of: "partition", rows: new Map(), requests: new Map() };
  let nextSampleTime = 0;
  return {
    observer: {
      onStep(step, world) {
        const { now } = world;
        if (now > loadEnds) return;
        const event = step.by(storageNode)?.event;
        if (event?.kind === "message" && event.message.kind === "forward") {
          const { request, partition = "" } = event.message;
          const demand = getRequestDemand(request);
          const key = getItemCollectionKey(request.key);
          const side = getCapacityDirection(demand);
          countRequest(tables, demand.table, side, key);
          countRequest(partitions, partition, side, key);
        }
        if (now < nextSampleTime) return;
        nextSampleTime = (Math.floor(now / sampleInterval) + 1) * sampleInterval;
        sampleTables(tables, world);
        samplePartitions(partitions, world);
      },
    },
    drawn() {
      const emptiestFirst = listUsedRows(partitions).sort(byMinFill);
      const buckets = [
        ...listUsedRows(tables)
          .slice(0, maxTables)
          .map((row) => toLevels(row, tables)),
        ...emptiestFirst.slice(0, maxPartitions).map((row) => toLevels(row, partitions)),
      ];
      if (buckets.length === 0) return {};
      return { tokens: { buckets, hidden: Math.max(0, emptiestFirst.length - maxPartitions) } };
    },
  };
}

function getRows({ of, rows }: Buckets, name: string): Readonly<Record<Direction, Row>> {
  const known = rows.get(name);
  if (known !== undefined) return known;
  const created = { write: createRow(name, of, "write"), read: createRow(name, of, "read") };
  rows.set(name, created);
  return created;
}

const createRow = (name: string, of: Row["of"], side: Direction): Row => ({
  name,
  of,
  side,
  perSecond: 0,
  full: 0,
  instants: [],
  units: [],
  minUnits: Number.POSITIVE_INFINITY,
});

/** The replicas of a partition share one row, which shows the lowest of their levels. */
function addSample(row: Row, now: number, level: number, perSecond: number, full: number): void {
  const { instants, units } = row;
  const clamped = Math.max(0, level);
  row.perSecond = perSecond;
  row.full = Math.max(row.full, full);
  row.minUnits = Math.min(row.minUnits, clamped);
  const last = instants.length - 1;
  if (last >= 0 && instants[last] === now) units[last] = Math.min(units[last]!, clamped);
  else {
    instants.push(now);
    units.push(clamped);
  }
}

/**
 * Samples each table's buckets on the admission control server that is responsible for the table.
 * Tokens held by routers count toward the table until they are spent.
 */
function sampleTables(tables: Buckets, world: World): void {
  const servers = world.playing(globalAdmissionControl);
  for (const { address, state, clock } of servers) {
    for (const [name, account] of state.tables) {
      const peers = servers
        .filter((server) => server.state.setup.tables.has(name))
        .map((peer) => peer.address);
      if (findTokenServer(name, peers) !== address) continue;
      for (const side of sides) {
        const { tokens } = account[side];
        const level = available(tokens.bucket, clock) + sumRouterTokens(tokens);
        addSample(getRows(tables, name)[side], world.now, level, tokens.rate, tokens.capacity);
      }
    }
  }
}

function sumRouterTokens({ holders }: TableTokens): number {
  let sum = 0;
  for (const { held } of holders.values()) sum += held;
  return sum;
}

function samplePartitions(partitions: Buckets, world: World): void {
  const { now } = world;
  for (const { state, clock } of world.playing(storageNode)) {
    if (state.admission.config.admission === "none") continue;
    state.admission.partitions.forEach((buckets, name) => {
      const rows = getRows(partitions, name);
      samplePartitionBucket(rows.write, buckets.write, now, clock);
      samplePartitionBucket(rows.read, buckets.read, now, clock);
    });
  }
}

function samplePartitionBucket(
  row: Row,
  bucket: Parameters<typeof getAvailableTokens>[0],
  now: SimTime,
  clock: LocalTime,
): void {
  const { allocated, burst } = bucket;
  const tokens = getAvailableTokens(bucket, clock);
  const full = (allocated.capacity + burst.capacity) / million;
  addSample(row, now, tokens.allocated + tokens.burst, allocated.rate / million, full);
}

function countRequest({ requests }: Buckets, name: string, side: Direction, key: string): void {
  let bySide = requests.get(name);
  if (bySide === undefined) {
    bySide = { write: new Map(), read: new Map() };
    requests.set(name, bySide);
  }
  const counts = bySide[side];
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/** Lists the rows whose buckets received a request. */
const listUsedRows = ({ rows, requests }: Buckets): Row[] =>
  [...rows.values()]
    .flatMap(({ write, read }) => [write, read])
    .filter(({ name, side }) => (requests.get(name)?.[side].size ?? 0) > 0);

function toLevels(row: Row, { requests }: Buckets): BucketLevels {
  const { name, of, side, perSecond, full, instants, units } = row;
  const levels = instants.map((instant, index): [number, number] => [instant, units[index]!]);
  return { name, of, side, perSecond, full, levels, ...findBusiestKey(requests.get(name)![side]) };
}

function findBusiestKey(counts: ReadonlyMap<string, number>): Pick<BucketLevels, "busiest"> {
  let [totalRequests, max, busiest] = [0, 0, ""];
  for (const [key, requests] of counts) {
    totalRequests += requests;
    if (requests > max) [max, busiest] = [requests, key];
  }
  // Scans have no partition key.
  if (busiest === "") return {};
  return { busiest: { key: parseItemKey(busiest).partition, share: max / totalRequests } };
}

const computeMinFill = ({ minUnits, full }: Row): number => Math.min(1, minUnits / full);

const byMinFill = (one: Row, other: Row): number =>
  computeMinFill(one) - computeMinFill(other) || (one.name < other.name ? -1 : 1);
