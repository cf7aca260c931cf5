/** Turns the calls of a program into commands for its caller role in an open Region. */

import { listReplicationGroups } from "../../properties/systems/dynamodb/groups/replication-groups.ts";
import type { World } from "../../sim/kernel/observer.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import type { Address } from "../../sim/kernel/role.ts";
import type { Simulation } from "../../sim/kernel/simulation.ts";
import { ms, toMs } from "../../sim/kernel/time.ts";
import { listSortedEntries } from "../../sim/parts/collections/ordered-map.ts";
import { findCoverageError, type KeyRange } from "../../sim/parts/items/key-range.ts";
import type { Response } from "../../sim/parts/requests/operation.ts";
import { projectIndexEntry } from "../../sim/systems/dynamodb/index-propagation/entries.ts";
import { formatScannedMarker } from "../../sim/systems/dynamodb/index-propagation/index-lifecycle.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import { readerIdleTimeout } from "../../sim/systems/dynamodb/streams/readers.ts";
import type { IndexSpec } from "../../sim/systems/dynamodb/tables.ts";
import type { Region, StreamRequest, StreamResponse, TableStats } from "../operations/region.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import type { CallerCommand } from "./caller.ts";
import type { CallCallback, PendingCalls } from "./pending-calls.ts";
import type { RunTimeTables } from "./run-time-tables.ts";
import { getStreamProgress, hasAllShards } from "./stream-progress.ts";
import type { StreamReply } from "./stream-reads.ts";

/**
 * A process's interface to the Region. It receives no results while its machine is paused, and a
 * crash cancels all of its calls.
 */
export interface RegionProcess {
  /** Returns its machine's clock in Unix milliseconds. */
  now(): number;
  send(request: RegionRequest, callback: (response: Response) => void): void;
  /** The callback receives undefined on timeout. */
  readStream(
    request: StreamRequest,
    callback: (response: StreamResponse | undefined) => void,
  ): void;
  /** Calls `callback` after this much simulated time. Returns a function that cancels the timer. */
  after(milliseconds: number, callback: () => void): () => void;
  /** Returns a random integer in [0, count) from the process's own random stream. */
  pick(count: number): number;
}

export interface RegionParts {
  readonly simulation: Simulation;
  readonly calls: PendingCalls;
  readonly tables: RunTimeTables;
  readonly startTime: number;
  readonly calm: boolean;
}

export function createProcess(
  parts: RegionParts,
  address: Address,
  random: RandomStream,
): RegionProcess {
  const { simulation, calls, tables, startTime, calm } = parts;
  const startCall = (
    callback: CallCallback,
    createCommand: (call: number) => CallerCommand,
  ): number => {
    const call = calls.add(address, callback);
    simulation.tell(address, createCommand(call));
    return call;
  };
  return {
    now: () => startTime + toMs(simulation.world.at(address)?.clock ?? simulation.now),
    send(request, callback) {
      const sent = calm ? tables.toStrongRead(request) : request;
      startCall(
        ({ response }) => callback(sent === request ? response! : billAsEventual(response!)),
        (call) => ({ kind: "ask", call, regionRequest: tables.toInternalRequest(sent) }),
      );
    },
    readStream(request, callback) {
      startCall(
        ({ stream }) => callback(stream && toStreamResponse(stream, startTime)),
        (call) => ({
          kind: "read-stream",
          call,
          streamRequest:
            request.kind === "list-shards"
              ? { ...request, table: tables.getInternalName(request.table) }
              : request,
        }),
      );
    },
    after(milliseconds, callback) {
      const length = ms(Math.max(0, milliseconds));
      const waitCall = startCall(
        () => callback(),
        (call) => ({ kind: "wait", call, length }),
      );
      return () => {
        const cancel: CallerCommand = { kind: "wait-no-more", call: waitCall };
        if (calls.take(waitCall) !== undefined) simulation.tell(address, cancel);
      };
    },
    pick: (count) => random.below(count),
  };
}

export function createApiRegion(parts: RegionParts, process: RegionProcess): Region<RegionRequest> {
  const { simulation, tables, startTime } = parts;
  const { world } = simulation;
  const { getInternalName } = tables;
  return {
    now: () => startTime + toMs(simulation.now),
    send: (request) => sendWithMetadataRetry(process, request),
    readStream: (request) => readStreamAfterIdleReaders(process, request),
    wait: (milliseconds) => new Promise((resolve) => void process.after(milliseconds, resolve)),
    pick: process.pick,
    createTable: (spec) => tables.set(spec.name, spec),
    changeTable: (spec) => tables.set(spec.name, spec),
    deleteTable: (name) => tables.set(name, undefined),
    getTableStats: (table, index) => {
      const local = index === undefined ? undefined : tables.localIndex(table, index);
      const isGlobal = index !== undefined && local === undefined;
      const name = isGlobal ? tables.getIndexTableName(table, index) : getInternalName(table);
      return computeTableStats(world, name, local);
    },
    listPartitionRanges: (table) => listPartitionRanges(world, getInternalName(table)),
    isBackfilled: (table, index) =>
      isBackfilled(world, getInternalName(table), tables.getIndexTableName(table, index)),
    isReady(table) {
      const label = tables.streamLabel(table);
      if (!tables.isAcknowledged(table)) return false;
      return label === undefined || hasAllShards(world, getInternalName(table), label);
    },
    streamProgress: (table) => getStreamProgress(world, getInternalName(table)),
  };
}

/**
 * Retries "unsupported" rejections, because routers learn of a new table or index shortly after the
 * control plane creates it.
 */
const sendWithMetadataRetry = (process: RegionProcess, request: RegionRequest): Promise<Response> =>
  new Promise((resolve) => {
    const attempt = (tries: number): void =>
      process.send(request, (response) => {
        const isFinal = response.kind !== "rejected" || response.reason !== "unsupported";
        if (isFinal || tries >= maxTries) resolve(response);
        else process.after(retryDelayMs, () => attempt(tries + 1));
      });
    attempt(0);
  });

/**
 * AWS limits the simultaneous readers of a shard, but does not say how long an idle one counts. A
 * read is therefore throttled only if the other readers go on reading.
 */
const readStreamAfterIdleReaders = (process: RegionProcess, request: StreamRequest) =>
  new Promise<StreamResponse | undefined>((resolve) =>
    process.readStream(request, (response) => {
      if (response?.kind !== "stream-refused" || response.reason !== "limit-exceeded")
        resolve(response);
      else process.after(toMs(readerIdleTimeout), () => process.readStream(request, resolve));
    }),
  );

/** `calm` serves an eventually consistent read as a strong one, which costs twice as much. */
const billAsEventual = (response: Response): Response =>
  response.kind === "done" ? { ...response, units: (response.units ?? 0) / 2 } : response;

/** The retries take 5 s in total. */
const maxTries = 100;
const retryDelayMs = 50;

/** Converts record times to Unix milliseconds, assuming that server clocks are exact. */
const toStreamResponse = (reply: StreamReply, startTime: number): StreamResponse =>
  reply.kind === "stream-records"
    ? { ...reply, came: (reply.came ?? []).map((arrivalTime) => startTime + toMs(arrivalTime)) }
    : reply;

// Computes table sizes and GSI backfill status by inspecting the replicas.

/**
 * Returns the item count and size of a table or index.
 *
 * @param table the internal table name; a GSI is also stored as a table
 * @param index an LSI of the table, whose entries are counted instead of the items
 */
function computeTableStats(world: World, table: string, index?: IndexSpec): TableStats {
  let [items, bytes] = [0, 0];
  for (const { items: store } of findNewestReplicas(world, table)) {
    for (const [key, item] of listSortedEntries(store)) {
      const projected = index === undefined ? item : projectIndexEntry(index, key, item);
      if (projected?.value === undefined) continue;
      items += 1;
      bytes += projected.bytes;
    }
  }
  return { items, bytes };
}

const listPartitionRanges = (world: World, table: string): readonly KeyRange[] =>
  findNewestReplicas(world, table).map(({ range }) => range);

/**
 * True once a GSI contains every item that the table had when the index was added. Each partition
 * records the end of its backfill as a marker in `consumerPositions`, which holds the progress of its log's
 * consumers.
 */
function isBackfilled(world: World, table: string, indexTable: string): boolean {
  const replicas = findNewestReplicas(world, table);
  return (
    findCoverageError(replicas.map(({ range }) => range)) === undefined &&
    replicas.every(
      ({ consumerPositions }) => consumerPositions?.has(formatScannedMarker(indexTable)) === true,
    )
  );
}

/** Returns the replica of each partition that has committed the most. */
const findNewestReplicas = (world: World, table: string): readonly ReplicaState[] =>
  listReplicationGroups(world).flatMap(({ views }) => {
    const states = views.map(({ state }) => state).filter(({ setup }) => setup.table === table);
    return states.sort((one, other) => other.committed - one.committed).slice(0, 1);
  });
