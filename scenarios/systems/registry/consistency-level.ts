/** Parses consistency levels, and rewrites requests so that they use a given level. */

import type { AnyCall } from "../../../sim/client/call.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { findNearestName } from "../../../sim/parts/text/nearest.ts";
import type { ListedSystem } from "./database-entry.ts";

/** Consistency levels for reads and writes. An omitted level defaults to the scenario's. */
export interface ConsistencyLevel {
  readonly reads?: string;
  readonly writes?: string;
}

/** Of the levels that are settings, lists only the usual ones. */
export const listConsistencyLevels = (
  { reads, writes = {} }: Driver,
  { settings = {}, allLevels = [] }: Partial<ListedSystem> = {},
): readonly string[] => [
  ...allLevels.filter((level) => level in settings),
  ...new Set([...Object.keys(writes), ...Object.keys(reads)]),
];

/**
 * Parses a consistency level. "QUORUM" applies to both reads and writes if both support it.
 * "ALL+ONE" names the write level and then the read level. The other order is accepted if it is the
 * only one that fits.
 *
 * @returns the level, or the unknown name as a string
 * @throws RangeError if the names are not one level for writes and one for reads
 */
export function parseConsistencyLevel(
  text: string,
  { reads, writes = {} }: Driver,
): ConsistencyLevel | string {
  const parts = text.split("+").map((part) => ({
    part,
    read: findIgnoringCase(reads, part),
    write: findIgnoringCase(writes, part),
  }));
  const unknown = parts.find(({ read, write }) => read === undefined && write === undefined);
  if (unknown !== undefined) return unknown.part;
  const [first, second] = [parts[0]!, parts[1]];
  if (second === undefined) {
    return {
      ...(first.read === undefined ? {} : { reads: first.read }),
      ...(first.write === undefined ? {} : { writes: first.write }),
    };
  }
  if (parts.length === 2) {
    if (first.write && second.read) return { reads: second.read, writes: first.write };
    if (first.read && second.write) return { reads: first.read, writes: second.write };
  }
  throw new RangeError(
    `invalid consistency level "${text}": expected one level, or a write level and a read level joined by +`,
  );
}

/** Returns the hint for an unknown level. It suggests only a level with the same digits. */
export function suggestLevel(input: string, known: readonly string[]): string {
  const getDigits = (name: string) => name.replace(/\D/g, "");
  const nearest = findNearestName(
    input,
    known.filter((name) => getDigits(name) === getDigits(input)),
  );
  return nearest === undefined
    ? `: expected one of ${known.join(", ")}`
    : `: did you mean ${nearest}?`;
}

export const findIgnoringCase = (names: object, input: string): string | undefined =>
  Object.keys(names).find((name) => name.toLowerCase() === input.toLowerCase());

function applyLevel(call: AnyCall, { reads, writes }: ConsistencyLevel): AnyCall {
  switch (call.kind) {
    case "get":
    case "query":
    case "scan":
      return reads === undefined ? call : { ...call, consistency: reads };
    case "put":
    case "update":
    case "delete":
      return writes === undefined ? call : { ...call, consistency: writes };
    default:
      return call;
  }
}

/**
 * Rewrites a workload for a system. Its requests get the given level. A level of another database
 * becomes a strong read, the default write level or the default isolation level.
 */
export function adaptWorkload(
  workload: Workload,
  level: ConsistencyLevel,
  driver: Driver,
): Workload {
  const adaptReads = <Reads>(reads: Reads): Reads | string =>
    level.reads ?? (typeof reads !== "string" || reads in driver.reads ? reads : "strong");
  if (isRecorded(workload)) {
    const { log } = workload.arrivals;
    const calls = log.calls?.map((call) => adaptCall(call, level, driver));
    const arrivals = { ...workload.arrivals, log: calls === undefined ? log : { ...log, calls } };
    return { ...workload, arrivals, reads: adaptReads(workload.reads) };
  }
  const { writeConsistency, transactions, queries, ...rest } = workload;
  const writes = level.writes ?? keepSupported(writeConsistency, driver.writes);
  const { isolation: requested, ...transactionShape } = transactions ?? { items: 1 };
  const isolation = keepSupported(requested, driver.isolation);
  const index = queries?.index;
  const indexReads = index?.reads === undefined ? {} : { reads: adaptReads(index.reads) };
  return {
    ...rest,
    reads: adaptReads(workload.reads),
    ...(writes === undefined ? {} : { writeConsistency: writes }),
    ...(queries && {
      queries: { ...queries, ...(index && { index: { ...index, ...indexReads } }) },
    }),
    ...(transactions && {
      transactions: { ...transactionShape, ...(isolation === undefined ? {} : { isolation }) },
    }),
  };
}

const keepSupported = (name: string | undefined, levels: object = {}): string | undefined =>
  name !== undefined && name in levels ? name : undefined;

/** Like `adaptWorkload`, for one request. */
export function adaptCall(call: AnyCall, level: ConsistencyLevel, driver: Driver): AnyCall {
  switch (call.kind) {
    case "get":
    case "query":
    case "scan":
      return applyLevel(call, {
        reads: level.reads ?? keepSupported(call.consistency, driver.reads) ?? "strong",
      });
    case "put":
    case "update":
    case "delete": {
      const { consistency, ...rest } = call;
      const writes = level.writes ?? keepSupported(consistency, driver.writes);
      return writes === undefined ? rest : { ...rest, consistency: writes };
    }
    case "transaction": {
      const { isolation, ...rest } = call;
      return keepSupported(isolation, driver.isolation) === undefined ? rest : call;
    }
    default:
      return call;
  }
}
