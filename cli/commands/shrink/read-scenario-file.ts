import * as v from "valibot";
import { clientName, indexClients } from "../../../scenarios/engine/shrinking/script.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { readSchedule } from "../../../sim/faults/read-schedule.ts";
import { describeFault } from "../../../sim/faults/schedule.ts";
import {
  count,
  listOf,
  looseObjectSchema,
  parseJson,
  parseWithSchema,
  text,
  texts,
} from "../../files/file-schemas.ts";
import { storedInputsSchema } from "../../formats/stored-inputs.ts";
import { migrateShrunkFile } from "../../migrations/run-files.ts";
import { UsageError } from "../../process/usage-error.ts";
import { readVersion } from "../../process/version.ts";
import { userTableSchema } from "../../tables/stored-table.ts";
import type { FaultLine, ScenarioFile } from "./scenario-file.ts";
import { operation, pinnedDraw, tenant, zone } from "./script-schemas.ts";

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * 31 days in microseconds. The duration is capped because even idle time is slow to simulate: a
 * year takes more than an hour.
 */
const maxDuration = 31 * 86_400_000_000;

const scenarioFileSchema = looseObjectSchema({
  version: v.optional(text, () => readVersion().number),
  scenario: text,
  case: text,
  seed: count,
  changes: texts,
  table: v.exactOptional(userTableSchema),
  inputs: v.exactOptional(storedInputsSchema),
  load: v.exactOptional(texts),
  breaks: looseObjectSchema({ property: text, label: v.exactOptional(text), reason: text }),
  fingerprint: text,
  timeline: v.exactOptional(listOf(text)),
  shrunkFrom: looseObjectSchema({
    operations: count,
    faults: count,
    steps: v.exactOptional(count),
    clients: count,
    length: count,
  }),
  zones: listOf(zone),
  tenants: listOf(tenant),
  omitsUnusedItems: v.exactOptional(v.literal(true, "true")),
  length: v.pipe(count, v.maxValue(maxDuration, `at most 31 days (${maxDuration})`)),
  settle: v.pipe(count, v.maxValue(maxDuration, `at most 31 days (${maxDuration})`)),
  operations: listOf(operation),
  faults: listOf(
    v.pipe(
      v.custom<JsonObject>(isObject, "an object with a fault"),
      looseObjectSchema({ id: v.optional(count) }),
    ),
  ),
  steps: v.exactOptional(listOf(looseObjectSchema({ position: count, at: count, says: text }))),
  drawSeed: v.exactOptional(count),
  pinnedDraws: v.exactOptional(listOf(pinnedDraw)),
});

/** Distinguishes a shrunk scenario from a run file, because `replay` accepts both. */
export function isScenarioFile(content: string): boolean {
  const file = tryParseJson(content);
  return isObject(file) && file.tool === "quorate" && file.is === "scenario";
}

/**
 * @param name the file name, for error messages
 * @throws UsageError that names the invalid field
 */
export function parseScenarioFile(content: string, name: string): ScenarioFile {
  const parsed = parseWithSchema(scenarioFileSchema, parseJson(content, name), name);
  // The cast is needed because JSON omits undefined fields, such as the condition of an
  // unconditional call.
  const file = { ...parsed, faults: parseFaults(parsed.faults, name) } as unknown as ScenarioFile;
  validateOperations(file, name);
  validateDraws(file, name);
  // An edited file may list requests out of order.
  const operations = [...file.operations].sort((one, other) => one.at - other.at);
  return migrateShrunkFile({ ...file, operations });
}

/** Also accepts a bare fault in the format of docs/faults.md, without the descriptive wrapper. */
function parseFaults(lines: readonly JsonObject[], name: string): FaultLine[] {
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
    throw new UsageError(`${name} is invalid: ${error.message}`);
  }
}

/**
 * Rejects requests from unknown clients and requests scheduled after the end of the workload. A
 * client is identified by its tenant, its zone and its 1-based number in that zone.
 */
function validateOperations(file: ScenarioFile, name: string): void {
  const { operations, length } = file;
  const tenants = [undefined, ...file.tenants.map((each) => each.name)];
  const clients = new Set(tenants.flatMap((each) => [...indexClients(file, each).keys()]));
  for (const [index, operation] of operations.entries()) {
    const where = `${name} is invalid: "operations[${index}]`;
    if (!clients.has(clientName(operation))) {
      const { seat: clientNumber, zone } = operation;
      throw new UsageError(
        `${where}.seat" is ${clientNumber}, but zone "${zone}" has no such client: expected a client defined in "zones" or "tenants"`,
      );
    }
    if (operation.at >= length) {
      throw new UsageError(
        `${where}.at" is ${operation.at}: expected a time before the workload ends at ${length}`,
      );
    }
  }
}

/**
 * Validates the IDs that pinned draws (recorded random values) refer to. IDs must be unique,
 * because a line that was copied with its ID would make two requests, or two faults, look like one.
 */
function validateDraws(
  { operations, faults, drawSeed, pinnedDraws = [] }: ScenarioFile,
  name: string,
): void {
  const lists = {
    request: operations.flatMap(({ ids = [] }) => ids),
    fault: faults.flatMap(({ id = [] }) => id),
  };
  if (drawSeed === undefined && pinnedDraws.length + lists.request.length > 0) {
    throw new UsageError(`${name} is invalid: "pinnedDraws" and "ids" require a "drawSeed"`);
  }
  for (const [owner, ids] of Object.entries(lists)) {
    const repeated = ids
      .sort((one, other) => one - other)
      .find((id, index) => id === ids[index + 1]);
    if (repeated === undefined) continue;
    throw new UsageError(
      `${name} is invalid: ${owner} ID ${repeated} is used twice; a new ${owner} needs no ID`,
    );
  }
}
