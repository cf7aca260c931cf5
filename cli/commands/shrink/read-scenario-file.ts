import * as v from "valibot";
import { clientName, peersOf } from "../../../scenarios/engine/shrinking/script.ts";
import { isObject, jsonIn } from "../../../scenarios/inputs/parsing.ts";
import { describeFault } from "../../../sim/faults/describe-fault.ts";
import { readSchedule } from "../../../sim/faults/read-schedule.ts";
import {
  count,
  listOf,
  objectOf,
  parseJson,
  partsOf,
  text,
  texts,
} from "../../reading/stored-parts.ts";
import { givenTable } from "../../run-store/stored-table.ts";
import { UsageError } from "../../usage-error.ts";
import type { FaultLine, ScenarioFile } from "./scenario-file.ts";
import { operation, pinnedDraw, tenant, zone } from "./script-parts.ts";

type Part = Readonly<Record<string, unknown>>;

/** Idle time costs time, too: a year takes more than an hour. */
const longest = 31 * 86_400_000_000;

const parts = objectOf({
  scenario: text,
  case: text,
  seed: count,
  changes: texts,
  table: v.exactOptional(givenTable),
  load: v.exactOptional(texts),
  breaks: objectOf({ property: text, reason: text }),
  fingerprint: text,
  shrunkFrom: objectOf({ operations: count, faults: count, clients: count, length: count }),
  zones: listOf(zone),
  tenants: listOf(tenant),
  length: v.pipe(count, v.maxValue(longest, `at most 31 days (${longest})`)),
  settle: v.pipe(count, v.maxValue(longest, `at most 31 days (${longest})`)),
  operations: listOf(operation),
  faults: listOf(
    v.pipe(v.custom<Part>(isObject, "an object with a fault"), objectOf({ id: v.optional(count) })),
  ),
  drawSeed: v.exactOptional(count),
  pinnedDraws: v.exactOptional(listOf(pinnedDraw)),
});

/** Whether a text is such a file: `replay` takes those of runs too. */
export function isScenarioFile(content: string): boolean {
  const file = jsonIn(content);
  return isObject(file) && file.tool === "quorate" && file.is === "scenario";
}

/**
 * @param name the file's, for messages
 * @throws UsageError for a file that cannot be run, saying which part of it is wrong
 */
export function parseScenarioFile(content: string, name: string): ScenarioFile {
  const read = partsOf(parts, parseJson(content, name), name);
  // JSON has no undefined: a call without a condition lacks the part.
  const file = { ...read, faults: faultsIn(read.faults, name) } as unknown as ScenarioFile;
  refuseOthers(file, name);
  validateDraws(file, name);
  // An edited file may list requests out of order.
  const operations = [...file.operations].sort((one, other) => one.at - other.at);
  return { ...file, operations };
}

/** A fault may stand as docs/faults.md has it, too, without words about it. */
function faultsIn(lines: readonly Part[], name: string): FaultLine[] {
  try {
    const faults = readSchedule(lines.map((line) => ("fault" in line ? line.fault : line)));
    return faults.map((fault, index) => ({
      says: describeFault(fault),
      necessary: lines[index]?.necessary === true,
      ...(lines[index]?.id !== undefined && { id: Number(lines[index].id) }),
      fault,
    }));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new UsageError(`${name} is damaged: ${error.message}`);
  }
}

/** Requests of clients that there are not, and of a time that never comes. */
function refuseOthers(file: ScenarioFile, name: string): void {
  const { operations, length } = file;
  const tenants = [undefined, ...file.tenants.map((each) => each.name)];
  const clients = new Set(tenants.flatMap((each) => [...peersOf(file, each).keys()]));
  for (const [index, operation] of operations.entries()) {
    const where = `${name} is damaged: "operations[${index}]`;
    if (!clients.has(clientName(operation))) {
      const { seat, zone } = operation;
      throw new UsageError(
        `${where}.seat" is ${seat}, and zone "${zone}" has no such client: expected one of "zones" or "tenants"`,
      );
    }
    if (operation.at >= length) {
      throw new UsageError(
        `${where}.at" is ${operation.at}: expected a time before the load ends, at ${length}`,
      );
    }
  }
}

/** A line that was copied with its ID would make two requests, or two faults, look like one. */
function validateDraws(
  { operations, faults, drawSeed, pinnedDraws = [] }: ScenarioFile,
  name: string,
): void {
  const lists = {
    request: operations.flatMap(({ ids = [] }) => ids),
    fault: faults.flatMap(({ id = [] }) => id),
  };
  if (drawSeed === undefined && pinnedDraws.length + lists.request.length > 0) {
    throw new UsageError(`${name} is damaged: "pinnedDraws" and "ids" require a "drawSeed"`);
  }
  for (const [owner, ids] of Object.entries(lists)) {
    const repeated = ids
      .sort((one, other) => one - other)
      .find((id, index) => id === ids[index + 1]);
    if (repeated === undefined) continue;
    throw new UsageError(
      `${name} is damaged: ${owner} ID ${repeated} is used twice; a new ${owner} needs no ID`,
    );
  }
}
