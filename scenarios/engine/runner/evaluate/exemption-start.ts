/** A fault cannot excuse a violation that clients had already seen when it began. */

import {
  dropLaterFaults,
  type Guarantee,
  type RunConditions,
} from "../../../../properties/contracts/guarantee.ts";
import type { Finding } from "../../../../properties/contracts/property.ts";
import type { Operation } from "../../../../sim/client/history.ts";

/** A lost write is dated by its acknowledgment, not by its loss, and divergence has no date. */
const datedKinds: readonly Guarantee["kind"][] = ["linearizability", "isolation", "consistency"];

/** Returns when the exemption of an exempt guarantee begins, or undefined if it covers the whole run. */
export function findExemptionStart(guarantee: Guarantee, run: RunConditions): number | undefined {
  const isDated = datedKinds.includes(guarantee.kind) && guarantee.property.kind === "history";
  if (!isDated) return undefined;
  const isExemptAt = (time: number) => Boolean(guarantee.exemption!(dropLaterFaults(run, time)));
  if (isExemptAt(-1)) return undefined;
  const times = [
    ...run.faults.map(({ from }) => from),
    ...(run.falseFlushes ?? []).flatMap(({ from, until = from }) => [from, until]),
  ].sort((one, other) => one - other);
  // An exemption may scan the history, and a long run has hundreds of faults, so this bisects.
  let [low, high] = [0, times.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isExemptAt(times[middle]!)) high = middle;
    else low = middle + 1;
  }
  return times[low];
}

/**
 * Whether all requests that show a violation had ended before `time`. `at` alone can be earlier,
 * such as the start of an anomaly's first transaction.
 */
export function isViolatedBefore(
  time: number | undefined,
  finding: Finding | undefined,
  operations: readonly Operation[],
): boolean {
  if (time === undefined || finding?.verdict !== "broken") return false;
  const shown = new Set(finding.operations);
  return (
    shown.size > 0 &&
    (finding.at ?? time) < time &&
    operations.every(
      ({ request, invoked, completed = invoked }) => completed < time || !shown.has(request),
    )
  );
}
