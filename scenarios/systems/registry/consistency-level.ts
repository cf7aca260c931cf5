/** Parses consistency levels, and rewrites requests so that they use a given level. */

import { type AnyCall, withReadLevel } from "../../../sim/client/call.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import { isRecorded, type Reads, type Workload } from "../../../sim/client/workload/workload.ts";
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

/**
 * Rewrites a workload for a system. Its requests get the given level. A level of another database
 * becomes a strong read, the default write level or the default isolation level.
 */
export function adaptWorkload(
  workload: Workload,
  level: ConsistencyLevel,
  driver: Driver,
): Workload {
  const adaptReads = (given: Reads | undefined) => {
    const isForeign = typeof given === "string" && !(given in driver.reads);
    const reads = level.reads ?? (isForeign ? "strong" : given);
    return reads && { reads };
  };
  if (isRecorded(workload)) {
    const { log } = workload.arrivals;
    const calls = log.calls?.map((call) => adaptCall(call, level, driver));
    const arrivals = { ...workload.arrivals, log: calls === undefined ? log : { ...log, calls } };
    return { ...workload, arrivals, ...adaptReads(workload.reads) };
  }
  const { writeConsistency, transactions, queries, ...rest } = workload;
  const writes = level.writes ?? keepSupported(writeConsistency, driver.writes);
  const { isolation: requested, ...transactionShape } = transactions ?? { items: 1 };
  const isolation = keepSupported(requested, driver.isolation);
  const index = queries?.index;
  const indexReads = index?.reads && adaptReads(index.reads);
  return {
    ...rest,
    ...adaptReads(workload.reads),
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
  const adaptRead = (given: string | undefined) =>
    level.reads ?? keepSupported(given, driver.reads) ?? "strong";
  switch (call.kind) {
    case "get":
    case "query":
    case "scan":
      return withReadLevel(call, adaptRead(call.consistency));
    case "put":
    case "update":
    case "delete": {
      const { consistency, ...rest } = call;
      const writes = level.writes ?? keepSupported(consistency, driver.writes);
      const write = writes === undefined ? rest : { ...rest, consistency: writes };
      return withReadLevel(write, adaptRead(call.readConsistency));
    }
    case "transaction": {
      const { isolation, ...rest } = call;
      return keepSupported(isolation, driver.isolation) === undefined ? rest : call;
    }
    default:
      return call;
  }
}
