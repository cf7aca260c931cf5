/**
 * Translates client requests and disk records into the keys, levels and mutations that the checks
 * use.
 */

import type { Request } from "../../../../sim/parts/requests/operation.ts";
import type { SerialLevel, WriteLevel } from "../../../../sim/systems/cassandra/levels.ts";
import type { CassandraRecord } from "../../../../sim/systems/cassandra/messages.ts";
import type { KeyedRow } from "../../../../sim/systems/cassandra/rows.ts";
import type { Config } from "../../../../sim/systems/cassandra/settings.ts";
import type { Mutation } from "./key-log.ts";

/** Prefixes the key with its table, if there is one. */
export const qualifyKey = ({ table, key }: Pick<Request, "table" | "key">): string =>
  table === undefined ? key : `${table}/${key}`;

/** The level that a request's consistency stands for under these settings. */
export function resolveLevel(
  consistency: string | undefined,
  config: Config,
): WriteLevel | SerialLevel {
  if (consistency === "strong") return config.strongReadLevel;
  if (consistency === "eventual") return config.eventualReadLevel;
  return (consistency as WriteLevel | SerialLevel | undefined) ?? config.writeConsistency;
}

export function toPlainLevel(level: WriteLevel | SerialLevel): WriteLevel {
  if (level === "SERIAL") return "QUORUM";
  return level === "LOCAL_SERIAL" ? "LOCAL_QUORUM" : level;
}

export function listMutations(
  request: Request,
  timestamp: number,
  at: number,
  { timeToLive }: Config,
): readonly Mutation[] {
  const mutations: Mutation[] = [];
  for (const change of request.kind === "transact-write" ? request.actions : [request]) {
    if (change.kind === "delete") {
      mutations.push({
        key: qualifyKey(change),
        timestamp,
        value: undefined,
        attributes: undefined,
        removedAt: at,
      });
    } else if (change.kind === "put") {
      const { value, attributes } = change;
      const removedAt = timeToLive === 0 ? Number.POSITIVE_INFINITY : at + timeToLive;
      mutations.push({ key: qualifyKey(change), timestamp, value, attributes, removedAt });
    }
  }
  return mutations;
}

/** The rows that a disk record adds to the node's own data. */
export function listRows(record: CassandraRecord): readonly KeyedRow[] {
  if (record.kind === "rows") return record.rows;
  return record.kind === "row" ? [record] : [];
}
