/**
 * A shrunk scenario as a file: every operation and every fault that it takes to fail a check, for
 * people to read and for `quorate replay` to run again.
 */

import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type { Draw } from "../../../scenarios/engine/shrinking/draw.ts";
import { operationText } from "../../../scenarios/engine/shrinking/operation-text.ts";
import type { Script, ScriptOperation } from "../../../scenarios/engine/shrinking/script.ts";
import { describeDraw } from "../../../scenarios/engine/shrinking/script-text.ts";
import type { Shrunk, Size } from "../../../scenarios/engine/shrinking/shrink.ts";
import type { LoadTexts } from "../../../scenarios/inputs/workload/told-load.ts";
import { describeFault } from "../../../sim/faults/describe-fault.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { inFileNames } from "../../catalog/user-scenario/path.ts";
import type { Io } from "../../io.ts";
import { tryFile } from "../../run-store/check-writable.ts";
import { shown } from "../../run-store/store.ts";
import type { GivenTable } from "../../run-store/stored-table.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { readVersion } from "../../version.ts";

/** Times are virtual, in µs. */
export interface ScenarioFile {
  readonly tool: "quorate";
  readonly is: "scenario";
  readonly version: string;
  /** Whose system and network it is. */
  readonly scenario: string;
  readonly case: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  /** What was asked for in place of the scenario's own: its requests are of that table. */
  readonly table?: GivenTable;
  readonly load?: LoadTexts;
  /** The check that breaks. */
  readonly breaks: {
    readonly property: string;
    readonly at: number | null;
    readonly reason: string;
  };
  /** Of the run that broke it. */
  readonly fingerprint: string;
  readonly events: number;
  readonly shrunkFrom: Size;
  readonly operations: readonly (ScriptOperation & { readonly says: string })[];
  readonly faults: readonly FaultLine[];
  readonly zones: Script["zones"];
  readonly tenants: Script["tenants"];
  readonly length: number;
  readonly settle: number;
  /** Shrinking ran out of budget. */
  readonly isUnfinished?: true;
  readonly failsWithoutBug?: true;
  /** The seed of all draws that are not pinned. Absent: the run uses sequential random streams. */
  readonly drawSeed?: number;
  readonly pinnedDraws?: readonly (Draw & { readonly says?: string })[];
}

export interface FaultLine {
  readonly says: string;
  /** Without it the check holds; false: the budget did not last to see. */
  readonly necessary: boolean;
  /** Pinned draws refer to the fault by this ID. */
  readonly id?: number;
  readonly fault: FaultSpec;
}

/** What is known of a shrunk run beside the run itself. */
export interface Origin {
  readonly scenario: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  readonly table?: GivenTable;
  readonly load?: LoadTexts;
}

export function scenarioFile(
  { scenario, seed, changes, table, load }: Origin,
  shrunk: Shrunk,
): ScenarioFile {
  const { script, found, result, before, isMinimal } = shrunk;
  const { zones, tenants, length, settle, draws } = script;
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
    breaks: { property: found.name, at: found.at ?? null, reason: found.reason },
    fingerprint: result.fingerprint,
    events: result.events,
    shrunkFrom: before,
    operations: script.operations.map((operation) => ({
      says: operationText(operation),
      ...operation,
    })),
    faults: script.faults.map(({ id, ...fault }) => ({
      says: describeFault(fault),
      necessary: isMinimal,
      ...(id !== undefined && { id }),
      fault,
    })),
    zones,
    tenants,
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

/** One operation and one fault a line: a diff of two files says something. */
export function formatScenarioFile({
  operations,
  faults,
  pinnedDraws,
  ...rest
}: ScenarioFile): string {
  const lines = (things: readonly unknown[]): string =>
    things.length === 0
      ? "[]"
      : `[\n${things.map((each) => `    ${JSON.stringify(each)}`).join(",\n")}\n  ]`;
  const head = JSON.stringify(rest, undefined, 2).replace(/\n\}$/, "");
  const pins = pinnedDraws === undefined ? "" : `,\n  "pinnedDraws": ${lines(pinnedDraws)}`;
  return `${head},\n  "operations": ${lines(operations)},\n  "faults": ${lines(faults)}${pins}\n}\n`;
}

/** "minority-cut-3-dynamodb-leader-in-the-majority-acknowledged-is-durable.json" */
export const fileNameOf = ({ scenario, seed, case: inCase, breaks }: ScenarioFile): string =>
  `${inFileNames(scenario)}-${seed}-${`${inCase} ${breaks.property}`.replaceAll(/[^A-Za-z0-9]+/g, "-")}.json`;

/** @throws UsageError when the disk refuses */
export const writeScenarioFile = (io: Io, path: string, file: ScenarioFile): void =>
  writingTo(io, path, () => {
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, [formatScenarioFile(file)]);
  });

/** @throws UsageError when the disk would refuse */
export const checkScenarioPath = (io: Io, path: string): void =>
  writingTo(io, path, () => tryFile(path));

function writingTo(io: Io, path: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    throw new UsageError(`cannot write ${shown(io, path)}: ${systemReason(error)}`);
  }
}

export const scriptOf = ({
  zones,
  tenants,
  operations,
  faults,
  length,
  settle,
  drawSeed,
  pinnedDraws = [],
}: ScenarioFile): Script => ({
  zones,
  tenants,
  operations: operations.map(({ says: _, ...operation }) => operation),
  faults: faults.map(({ id, fault }) => (id === undefined ? fault : { ...fault, id })),
  length: length as Duration,
  settle: settle as Duration,
  ...(drawSeed !== undefined && { draws: { seed: drawSeed, pinned: pinnedDraws } }),
});
