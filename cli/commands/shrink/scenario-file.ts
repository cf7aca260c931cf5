/**
 * The file format of a shrunk scenario. It lists every operation and fault needed to fail a check,
 * and is meant both for reading and for `quorate replay`.
 */

import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type { Draw } from "../../../scenarios/engine/shrinking/draw.ts";
import { formatScriptOperation } from "../../../scenarios/engine/shrinking/operation-text.ts";
import type {
  Script,
  ScriptOperation,
  ScriptStep,
} from "../../../scenarios/engine/shrinking/script.ts";
import { describeDraw } from "../../../scenarios/engine/shrinking/script-text.ts";
import type { RunSize, ShrinkResult } from "../../../scenarios/engine/shrinking/shrink.ts";
import type { WorkloadFlagValues } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { describeFault } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { assertFileWritable } from "../../files/check-writable.ts";
import type { StoredInputs } from "../../formats/stored-inputs.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { readVersion } from "../../process/version.ts";
import { replaceOutputFile } from "../../run-store/existing-files.ts";
import { displayPath } from "../../run-store/store.ts";
import type { UserTable } from "../../tables/stored-table.ts";
import type { Io } from "../../terminal/io.ts";

/** All times are simulated times in microseconds. */
export interface ScenarioFile {
  readonly tool: "quorate";
  /** Distinguishes this file from a run file. */
  readonly is: "scenario";
  readonly version: string;
  /** The commit of that version, if it is a known one. It is not stored. */
  readonly commit?: string;
  /** The scenario that provides the system and the network. */
  readonly scenario: string;
  readonly case: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  /** The table and workload flags that replaced the scenario's own, if any. */
  readonly table?: UserTable;
  readonly load?: WorkloadFlagValues;
  readonly inputs?: StoredInputs;
  readonly breaks: {
    readonly property: string;
    /** Absent if the check has no label. */
    readonly label?: string;
    readonly at: number | null;
    readonly reason: string;
  };
  readonly fingerprint: string;
  /** See `RunFile`. */
  readonly hasStateFingerprint?: true;
  readonly events: number;
  readonly shrunkFrom: RunSize;
  /** What happens in the run, for readers. `replay` derives it again, if it can. */
  readonly timeline?: readonly string[];
  /** The client requests. `says` is a human-readable description. */
  readonly operations: readonly (ScriptOperation & { readonly says: string })[];
  readonly faults: readonly FaultLine[];
  /** The joins, Region switches and other steps of the scenario that happen. If omitted, all do. */
  readonly steps?: readonly (ScriptStep & Pick<FaultLine, "necessary">)[];
  readonly zones: Script["zones"];
  readonly tenants: Script["tenants"];
  readonly omitsUnusedItems?: true;
  /** The duration of the workload. */
  readonly length: number;
  /** The idle time between the workload and the final reads. */
  readonly settle: number;
  /** Shrinking ran out of budget or was interrupted. */
  readonly isUnfinished?: true;
  /** Set if a bug was injected but the check also fails without it. */
  readonly failsWithoutBug?: true;
  /** The seed of all unpinned random draws. Without it, the run uses sequential streams. */
  readonly drawSeed?: number;
  /** Random draws whose values are fixed, so that the failure reproduces. */
  readonly pinnedDraws?: readonly (Draw & { readonly says?: string })[];
}

export interface FaultLine {
  /** A human-readable description of the fault. */
  readonly says: string;
  /** True if the check passes without this fault. False if shrinking stopped too early. */
  readonly necessary: boolean;
  /** Pinned draws refer to the fault by this ID. */
  readonly id?: number;
  readonly fault: FaultSpec;
}

export interface ShrinkOrigin {
  readonly scenario: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  readonly table?: UserTable;
  readonly load?: WorkloadFlagValues;
}

export function createScenarioFile(
  { scenario, seed, changes, table, load }: ShrinkOrigin,
  shrunk: ShrinkResult,
): ScenarioFile {
  const { script, found: failedCheck, result, before: originalSize, isMinimal } = shrunk;
  const { zones, tenants, length, settle, draws, steps, omitsUnusedItems } = script;
  return {
    tool: "quorate",
    is: "scenario",
    version: readVersion().number,
    scenario,
    case: result.name,
    seed,
    changes,
    ...(table === undefined ? {} : { table }),
    ...(load === undefined ? {} : { load }),
    breaks: {
      property: failedCheck.name,
      ...(failedCheck.label !== undefined && { label: failedCheck.label }),
      at: failedCheck.at ?? null,
      reason: failedCheck.reason,
    },
    fingerprint: result.fingerprint,
    events: result.events,
    shrunkFrom: originalSize,
    operations: script.operations.map((operation) => ({
      says: formatScriptOperation(operation),
      ...operation,
    })),
    faults: script.faults.map(({ id, ...fault }) => ({
      says: describeFault(fault),
      necessary: isMinimal,
      ...(id !== undefined && { id }),
      fault,
    })),
    ...(steps && { steps: steps.map((step) => ({ ...step, necessary: isMinimal })) }),
    zones,
    tenants,
    ...(omitsUnusedItems && { omitsUnusedItems }),
    length,
    settle,
    ...(!isMinimal && { isUnfinished: true }),
    ...(shrunk.failsWithoutBug && { failsWithoutBug: true }),
    ...(draws && {
      drawSeed: draws.seed,
      pinnedDraws: draws.pinned.map((draw) => ({
        says: describeDraw(draw, script.faults),
        ...draw,
      })),
    }),
  };
}

/** Writes one operation or fault per line, so that diffs between files are readable. */
export function formatScenarioFile({
  operations,
  faults,
  pinnedDraws,
  ...rest
}: ScenarioFile): string {
  const lines = (items: readonly unknown[]): string =>
    items.length === 0
      ? "[]"
      : `[\n${items.map((each) => `    ${JSON.stringify(each)}`).join(",\n")}\n  ]`;
  const head = JSON.stringify(rest, undefined, 2).replace(/\n\}$/, "");
  const pins = pinnedDraws === undefined ? "" : `,\n  "pinnedDraws": ${lines(pinnedDraws)}`;
  return `${head},\n  "operations": ${lines(operations)},\n  "faults": ${lines(faults)}${pins}\n}\n`;
}

/**
 * Returns a name such as
 * "minority-cut-3-dynamodb-leader-in-the-majority-acknowledged-is-durable.json".
 */
export const scenarioFileName = ({ scenario, seed, case: inCase, breaks }: ScenarioFile): string =>
  `${toFileNamePart(scenario)}-${seed}-${`${inCase} ${breaks.property}`.replaceAll(/[^A-Za-z0-9]+/g, "-")}.json`;

/** @throws UsageError if the file cannot be written */
export const writeScenarioFile = (io: Io, path: string, file: ScenarioFile): void =>
  withWriteError(io, path, () => {
    mkdirSync(dirname(path), { recursive: true });
    replaceOutputFile(io, path, [formatScenarioFile(file)]);
  });

/** @throws UsageError if the path is not writable */
export const checkScenarioPath = (io: Io, path: string): void =>
  withWriteError(io, path, () => assertFileWritable(path));

function withWriteError(io: Io, path: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    throw new UsageError(`cannot write ${displayPath(io, path)}: ${describeSystemError(error)}`);
  }
}

export const toScript = ({
  zones,
  tenants,
  operations,
  faults,
  steps,
  omitsUnusedItems,
  length,
  settle,
  drawSeed,
  pinnedDraws = [],
}: ScenarioFile): Script => ({
  zones,
  tenants,
  operations: operations.map(({ says: _, ...operation }) => operation),
  faults: faults.map(({ id, fault }) => (id === undefined ? fault : { ...fault, id })),
  ...(steps && { steps }),
  ...(omitsUnusedItems && { omitsUnusedItems }),
  length: length as Duration,
  settle: settle as Duration,
  ...(drawSeed !== undefined && { draws: { seed: drawSeed, pinned: pinnedDraws } }),
});
