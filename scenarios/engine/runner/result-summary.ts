/** Summarizes the result of a case in one sentence. */

import { countOf, countText } from "../../../properties/number-text.ts";
import {
  countRolledBack,
  hasHiddenLosses,
  qualifyReason,
} from "../../../properties/outcome/loss.ts";
import type { Measure } from "../../../properties/result.ts";
import type { Headline } from "../../../properties/system-checks.ts";
import { formatRoundedDuration } from "../../../sim/kernel/time.ts";
import type { CaseVerdict } from "./case-verdict.ts";
import { expectationVerdict, finishesWithinEventLimit } from "./case-verdict.ts";

/** Some reasons already end in a period. */
const endSentence = (text: string): string => (text.endsWith(".") ? text : `${text}.`);

export function summarizeCase(
  { verdict, properties }: CaseVerdict,
  measures: Readonly<Record<string, Measure>>,
  headline?: Headline,
): string {
  const unmet = properties.find(
    (row) => expectationVerdict(row) === verdict && verdict !== "holds",
  );
  if (unmet !== undefined && verdict === "broken")
    return endSentence(`${unmet.name}: ${unmet.reason}`);
  if (unmet?.name === finishesWithinEventLimit.name) {
    return endSentence(`The run stopped early, so its result is unknown: ${unmet.reason}`);
  }
  const expectedFailures = properties.filter(({ expected }) => expected === "broken");
  if (unmet !== undefined) {
    return unmet.expected === "broken"
      ? endSentence(`${unmet.name} was expected to fail but did not: ${unmet.reason}`)
      : endSentence(`The result of ${unmet.name} is unknown: ${unmet.reason}`);
  }
  const [failure] = expectedFailures;
  if (failure !== undefined)
    return endSentence(
      `As expected, ${failure.name} fails: ${qualifyReason(failure, { measures })}`,
    );
  return summarizeMetrics(measures, headline?.sentence(measures) ?? []);
}

function summarizeMetrics(
  measures: Readonly<Record<string, Measure>>,
  systemParts: readonly string[],
): string {
  const value = (name: string): number => measures[name]?.value ?? 0;
  const acknowledged = value("acknowledged");
  const readBack = measures.writesReadBack?.value ?? acknowledged;
  const lossText = hasHiddenLosses({ measures })
    ? describeHiddenLosses(measures)
    : readBack >= acknowledged || value("lost") + value("overwrittenUpdates") > 0
      ? describeLostWrites(value("lost"), value("overwrittenUpdates"))
      : readBack === 0
        ? "none read back"
        : `${countText(readBack)} of them read back and none of those lost`;
  const writes = `${countText(acknowledged)} ${acknowledged === 1 ? "write" : "writes"} acknowledged, ${lossText}`;
  const bound = value("unfinishedOutages") > 0 ? "at least " : "";
  const outage = `longest write outage ${bound}${formatRoundedDuration(value("longestOutage") * 1_000)}`;
  const answered = value("strongReadOk") + value("eventualReadOk");
  // Omit the write summary if the workload had no writes and there is something else to
  // report.
  const counts = {
    read: answered,
    "query page": value("queryPages"),
    "scan page": value("scanPages"),
  };
  const reads = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => `${countOf(count, noun)} answered`);
  const served = describeServedRequests(measures);
  const isAboutWrites =
    measures.writeAttempts !== undefined ||
    acknowledged > 0 ||
    systemParts.length + reads.length + served.length === 0;
  const parts = isAboutWrites ? [writes, outage, ...systemParts] : [...reads, ...systemParts];
  return `${[...served, ...parts].join("; ")}.`;
}

function describeHiddenLosses(measures: Readonly<Record<string, Measure>>): string {
  const missing = measures.lost?.value ?? 0;
  const updates = measures.lostUpdates?.value ?? 0;
  const rolledBack = countRolledBack({ measures });
  if (updates > rolledBack) return `${countOf(updates, "update")} lost`;
  return `${countText(rolledBack)} lost (the final reads revealed ${missing === 0 ? "none" : countText(missing)})`;
}

/**
 * Describes lost writes. If updates were only overwritten, it prints "1 update overwritten by
 * another Region" instead of "none lost".
 */
function describeLostWrites(lostCount: number, overwritten: number): string {
  if (overwritten === 0) return formatLostCount(lostCount);
  const updates = `${countText(overwritten)} ${overwritten === 1 ? "update" : "updates"}`;
  const text = `${updates} overwritten by another Region`;
  return lostCount === 0 ? text : `${formatLostCount(lostCount)}, ${text}`;
}

/**
 * Example: "8,132 of 9,000 requests served, 868 rejected (TableWriteKeyRangeThroughputExceeded)".
 * Empty if all requests were served.
 */
function describeServedRequests(measures: Readonly<Record<string, Measure>>): readonly string[] {
  const kinds = ["refused", "unanswered"].flatMap((kind) => {
    const count = measures[`requests${kind[0]!.toUpperCase()}${kind.slice(1)}`]?.value;
    return count === undefined ? [] : [{ kind, count }];
  });
  const total = measures.requests?.value;
  if (kinds.length === 0 || total === undefined) return [];
  const served = kinds.reduce((rest, { count }) => rest - count, total);
  const failureTexts = kinds.map(
    ({ kind, count }) =>
      `${countText(count)} ${kind === "refused" ? "rejected" : kind} (${formatReasons(kind, count, measures)})`,
  );
  return [
    [`${countText(served)} of ${countText(total)} requests served`, ...failureTexts].join(", "),
  ];
}

/**
 * Lists the failure reasons, with counts if there are several. AWS's throttling reasons keep their
 * names, and others are converted to kebab-case.
 */
function formatReasons(
  kind: string,
  total: number,
  measures: Readonly<Record<string, Measure>>,
): string {
  return (
    Object.entries(measures)
      // `refusedByIndex` is a separate metric whose attempts are already counted under the other
      // reasons.
      .filter(([name]) => name.startsWith(kind) && name !== "refusedByIndex")
      .map(([name, { value }]) => {
        const reason = name.slice(kind.length);
        const isPublished = reason.endsWith("Exceeded");
        const kebabCase = reason.replace(/(?!^)([A-Z])/g, "-$1").toLowerCase();
        return `${value === total ? "" : `${countText(value)} `}${isPublished ? reason : kebabCase}`;
      })
      .join(", ")
  );
}

const formatLostCount = (count: number): string =>
  count === 0 ? "none lost" : `${countText(count)} lost`;
