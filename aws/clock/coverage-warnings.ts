/** Finds the parts of a passing test that were not exercised. */

import { counted } from "../../sim/parts/counted.ts";
import { describeCallFault, isCallFault, type ProgramFault } from "../calls/call-fault.ts";
import { describeCall } from "../story/describe-call.ts";
import { escapeControls } from "../story/value-text.ts";
import { mainProcess } from "./program-processes.ts";
import type { ProgramRun } from "./run-program.ts";

/** A run ends when the program returns, so errors in work that it did not await are never seen. */
export function describeUnfinishedWork({ calls, unfinished }: ProgramRun): string[] {
  const pending = calls.filter(
    ({ process, response }) => response === undefined && !unfinished.includes(process),
  );
  const work = unfinished
    .filter((name) => name !== mainProcess)
    .map((name) => `the process "${escapeControls(name)}"`);
  if (pending.length > 0) {
    const { operation, source } = describeCall(pending[0]!, 1);
    const others = pending.length > 1 ? ` and ${counted(pending.length - 1, "other call")}` : "";
    work.push(`the ${operation} call${source === undefined ? "" : ` at ${source}`}${others}`);
  }
  return work.map(
    (each) =>
      `the program returned before ${each} finished, so later errors were not detected. Is an await missing?`,
  );
}

export const describeUnusedFaults = (
  listed: readonly ProgramFault[],
  applied: ReadonlySet<ProgramFault>,
): string[] =>
  listed.flatMap((fault, index) =>
    isCallFault(fault) && !applied.has(fault)
      ? `fault ${index + 1} (${escapeControls(describeCallFault(fault))}) was not injected on any seed. That call was not made, cannot have this fault, or already has another one.`
      : [],
  );
