/** Rewrites a script so that its requests use a given consistency level. */

import type { AnyCall } from "../../sim/client/call.ts";
import type { Driver } from "../../sim/client/driver.ts";
import type { Script } from "../engine/shrinking/script.ts";

/** Consistency levels for reads and writes. An omitted level defaults to the scenario's. */
export interface ConsistencyLevel {
  readonly reads?: string;
  readonly writes?: string;
}

/** Lists the names of the consistency levels that a driver supports for reads or writes. */
export const listConsistencyLevels = ({ reads, writes = {} }: Driver): readonly string[] => [
  ...new Set([...Object.keys(writes), ...Object.keys(reads)]),
];

/**
 * Parses a consistency level. "QUORUM" applies to both reads and writes if both support it, and
 * "w:1+local" names one level for each.
 *
 * @returns the level, or the unknown name as a string
 */
export function parseConsistencyLevel(
  text: string,
  { reads, writes = {} }: Driver,
): ConsistencyLevel | string {
  const level: { reads?: string; writes?: string } = {};
  for (const part of text.split("+")) {
    const read = findLevelName(reads, part);
    const write = findLevelName(writes, part);
    if (read === undefined && write === undefined) return part;
    if (read !== undefined) level.reads = read;
    if (write !== undefined) level.writes = write;
  }
  return level;
}

const findLevelName = (
  levels: Readonly<Record<string, unknown>>,
  input: string,
): string | undefined =>
  Object.keys(levels).find((name) => name.toLowerCase() === input.toLowerCase());

export const withConsistencyLevel = (script: Script, level: ConsistencyLevel): Script => ({
  ...script,
  operations: script.operations.map((operation) => ({
    ...operation,
    call: applyLevel(operation.call, level),
  })),
});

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
