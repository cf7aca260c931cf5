/** The same requests at one consistency level of a system. */

import type { AnyCall } from "../../sim/client/call.ts";
import type { Driver } from "../../sim/client/driver.ts";
import type { Script } from "../engine/shrinking/script.ts";

/** What reads and writes ask for; absent: as the scenario has it. */
export interface Level {
  readonly reads?: string;
  readonly writes?: string;
}

/** Names that reads or writes may ask for. */
export const levelsOf = ({ reads, writes = {} }: Driver): readonly string[] => [
  ...new Set([...Object.keys(writes), ...Object.keys(reads)]),
];

/**
 * "QUORUM" is of reads and writes alike where both have it; "w:1+local" names one for each.
 *
 * @returns the name that there is not, in place of a level
 */
export function levelNamed(text: string, { reads, writes = {} }: Driver): Level | string {
  const level: { reads?: string; writes?: string } = {};
  for (const part of text.split("+")) {
    const read = nameIn(reads, part);
    const write = nameIn(writes, part);
    if (read === undefined && write === undefined) return part;
    if (read !== undefined) level.reads = read;
    if (write !== undefined) level.writes = write;
  }
  return level;
}

const nameIn = (levels: Readonly<Record<string, unknown>>, given: string): string | undefined =>
  Object.keys(levels).find((name) => name.toLowerCase() === given.toLowerCase());

export const atLevel = (script: Script, level: Level): Script => ({
  ...script,
  operations: script.operations.map((operation) => ({
    ...operation,
    call: callAt(operation.call, level),
  })),
});

function callAt(call: AnyCall, { reads, writes }: Level): AnyCall {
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
