/** Handles a client request. Any node can act as coordinator. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { resolveIndexName } from "../../parts/items/secondary-index.ts";
import type { Get, Request, Write } from "../../parts/requests/operation.ts";
import { coordinateBatch, isBatch } from "./batches.ts";
import { coordinateCount } from "./counters.ts";
import type { CassandraRejectionReason } from "./errors.ts";
import { coordinateSearch, type IndexQuery } from "./index-query.ts";
import type { ReadLevel, SerialLevel, WriteLevel } from "./levels.ts";
import type { CassandraEffects, CoordinatorRequest } from "./messages.ts";
import { coordinatePaxos } from "./paxos/proposer.ts";
import { coordinateRead } from "./read-path.ts";
import type { Config } from "./settings.ts";
import type { NodeState } from "./state.ts";
import { coordinateWrite } from "./write-path.ts";

export function onClientRequest(
  state: NodeState,
  _from: Address,
  { client, request, stamp }: CoordinatorRequest,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const reject = (reason: CassandraRejectionReason): void =>
    effects.send(client, { kind: "rejected", request: request.request, reason });
  const { config } = state.setup;
  if (isIndexQuery(request)) {
    const level = getReadLevel(request, config);
    if (isSerial(level)) return reject("unsupported");
    const query = resolveIndexName(request, state.setup.indexes);
    if (!coordinateSearch(state, { client, request: query, level }, at, effects))
      reject("unavailable");
    return;
  }
  if (request.kind === "transact-write" && isBatch(request)) {
    const batch = { client, request, level: config.writeConsistency, stamp };
    if (!coordinateBatch(state, batch, at, effects)) reject("unavailable");
    return;
  }
  if (!isSupported(request, config)) return reject("unsupported");
  const isAccepted =
    request.kind === "get"
      ? coordinateGet(state, client, request, at, effects)
      : coordinateChange(state, client, request, stamp, at, effects);
  // Too few replicas are alive, so none was contacted.
  if (!isAccepted) reject("unavailable");
}

function coordinateGet(
  state: NodeState,
  client: Address,
  request: Get,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const level = getReadLevel(request, state.setup.config);
  const key = getStorageKey(request);
  return isSerial(level)
    ? coordinatePaxos(state, { client, request, key, serial: level, level: "ANY" }, at, effects)
    : coordinateRead(state, { client, request: request.request, key, level }, at, effects);
}

function coordinateChange(
  state: NodeState,
  client: Address,
  request: Write,
  stamp: number | undefined,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const { config } = state.setup;
  const key = getStorageKey(request);
  const level = getWriteLevel(request, config);
  if (request.kind === "update") {
    return coordinateCount(state, { client, key, level, request }, at, effects);
  }
  if (request.condition === undefined) {
    return coordinateWrite(state, { client, key, level, request, stamp }, at, effects);
  }
  const serial = config.serialConsistency;
  return coordinatePaxos(state, { client, key, level, request, serial }, at, effects);
}

/** Sort keys are unsupported, and counter updates support neither conditions nor level ANY. */
function isSupported(request: Request, config: Config): request is Get | Write {
  if (request.sort !== undefined) return false;
  if (request.kind !== "update") {
    return request.kind === "get" || request.kind === "put" || request.kind === "delete";
  }
  return request.condition === undefined && getWriteLevel(request, config) !== "ANY";
}

const getWriteLevel = ({ consistency }: Write, { writeConsistency }: Config): WriteLevel =>
  (consistency as WriteLevel | undefined) ?? writeConsistency;

const isIndexQuery = (request: Request): request is IndexQuery =>
  request.kind === "query" && request.index !== undefined;

const isSerial = (level: ReadLevel | SerialLevel): level is SerialLevel =>
  level === "SERIAL" || level === "LOCAL_SERIAL";

export const getStorageKey = ({ table, key }: Pick<Request, "table" | "key">): string =>
  table === undefined ? key : `${table}/${key}`;

function getReadLevel(
  { consistency }: Pick<Get, "consistency">,
  { strongReadLevel, eventualReadLevel }: Config,
): ReadLevel | SerialLevel {
  if (consistency === "strong") return strongReadLevel;
  return consistency === "eventual" ? eventualReadLevel : (consistency as ReadLevel | SerialLevel);
}
