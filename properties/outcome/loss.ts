/** Whether acknowledged writes survived. */

import { countOf, countText } from "../number-text.ts";
import type { PropertyResult } from "../result.ts";
import {
  bad,
  degraded,
  type Harm,
  hasPassed,
  type MeasuredCase,
  readMetric,
  summarizeHarms,
} from "./findings.ts";
import type { OutcomeEntry } from "./outcome-types.ts";
import type { Violation } from "./violations.ts";

type Metrics = Pick<MeasuredCase, "measures">;

const survivalCheck = "acknowledged-writes-survive";

/** Final reads cover only some items, but a rollback counts every write that it removes. */
export const countRolledBack = (result: Metrics): number =>
  Math.max(
    readMetric(result, "acknowledgedThrownAway"),
    readMetric(result, "acknowledgedRolledBack"),
  );

/** True if `lost` and the survival check understate the loss, and must say what they count. */
export const hasHiddenLosses = (result: Metrics): boolean =>
  Math.max(countRolledBack(result), readMetric(result, "lostUpdates")) > readMetric(result, "lost");

/** The label of the `lost` metric if a case has hidden losses. */
export const visibleLossLabel = "writes missing in final reads";

/** Returns a check's reason, with its scope if the case lost more than the check can see. */
export function qualifyReason(
  { name, reason }: Pick<PropertyResult, "name" | "reason">,
  result: Metrics,
): string {
  if (name !== survivalCheck || !hasHiddenLosses(result)) return reason;
  const hidden =
    countRolledBack(result) > readMetric(result, "lost")
      ? "all that were rolled back"
      : "updates that a later put overwrote";
  return `${reason}; this counts only writes missing in the final reads, not ${hidden}`;
}

/** Explains the count if it exceeds that of the check, which sees only the final reads. */
export function summarizeLosses(
  result: MeasuredCase,
  losses: readonly Harm[],
): OutcomeEntry | undefined {
  const entry = summarizeHarms(losses);
  const missing = readMetric(result, "lost");
  if (entry === undefined || countRolledBack(result) <= missing) return entry;
  const note = `rolled back; the final reads revealed ${missing === 0 ? "none" : countText(missing)}`;
  return { ...entry, detail: entry.detail === undefined ? note : `${note}; ${entry.detail}` };
}

/** Lists what was lost, the largest count first. */
export function listLosses(result: MeasuredCase, violations: readonly Violation[]): Harm[] {
  const read = (name: string): number => readMetric(result, name);
  const rolledBack = countRolledBack(result);
  const missing = hasUnrecordedWrites(result) ? 0 : read("lost");
  const deletes = rolledBack > missing ? 0 : Math.min(missing, read("lostDeletes"));
  const increments = countsIncrements(result) ? read("lostIncrements") : read("lostUpdates");
  const writes = Math.max(rolledBack, missing) - deletes;
  const counts = [
    [writes, "write", "lost"],
    [deletes, "delete", "undone"],
    [increments > writes + read("overwrittenUpdates") ? increments : 0, "update", "lost"],
    [read("overwrittenUpdates"), "update", "overwritten"],
    [Math.round(read("additions") * read("lostAdditions")), "added item", "lost"],
  ] as const;
  const counted = counts
    .filter(([count]) => count > 0)
    .sort(([one], [other]) => other - one)
    .map(([count, noun, verb]) => bad(`${countOf(count, noun)} ${verb}`));
  const failedChecks = violations.filter(
    ({ aspect, check }) => aspect === "loss" && (check.name !== survivalCheck || missing === 0),
  );
  // The serializability check can find a lost update that no metric counts.
  const uncounted =
    counted.length === 0 ? violations.filter(({ text }) => text === "lost update") : [];
  const setAside = read("streamDiscarded");
  const skipped = setAside > 0 ? [degraded(`${countOf(setAside, "stream record")} set aside`)] : [];
  return [...counted, ...failedChecks, ...uncounted, ...skipped];
}

/** A server-side job changes rows without appearing in the history, which looks like a loss. */
const hasUnrecordedWrites = (result: MeasuredCase): boolean =>
  readMetric(result, "rowsDeletedByJobs") > 0;

/** `lostIncrements` is meaningful only if the workload does nothing else to its counters. */
const countsIncrements = ({ properties }: MeasuredCase): boolean =>
  properties.some(({ name }) => name === "no-lost-updates" || name.includes("lostIncrements"));

/** For a case without losses. Returns undefined if no acknowledged write was read back. */
export function describeSurvival(result: MeasuredCase): OutcomeEntry | undefined {
  const { measures, evidence, properties } = result;
  const check = properties.find(({ name }) => name === survivalCheck);
  if (check?.verdict === "unknown" || hasUnrecordedWrites(result)) return undefined;
  const wasUncheckable = evidence?.skipped.some(
    ({ name, reason }) => name === survivalCheck && reason.startsWith("no acknowledged write"),
  );
  if (wasUncheckable && !hasPassed(result, "no-lost-updates")) return undefined;
  const acknowledged = evidence?.writesAcknowledged ?? readMetric(result, "acknowledged");
  const readBack = measures.writesReadBack?.value ?? evidence?.writesReadBack ?? check?.checked;
  if (readBack === undefined || readBack === 0 || acknowledged === 0) return undefined;
  const detail =
    readBack >= acknowledged
      ? `of ${countOf(acknowledged, "write")}`
      : `of ${countText(readBack)} read back`;
  return { tone: "good", text: "None lost", detail };
}

/** Words the result of `describeSurvival` for a headline, which may claim only what was checked. */
export const formatSurvival = ({ detail = "" }: OutcomeEntry): string =>
  detail.endsWith("read back") ? `no writes lost ${detail}` : "no acknowledged writes lost";
