/** What came out, in one plain sentence. */

import { countText } from "../../../properties/number-text.ts";
import type { Measure } from "../../../properties/result.ts";
import type { Headline } from "../../../properties/system-checks.ts";
import { lengthText } from "../../../sim/kernel/time.ts";
import type { Judged } from "./judge.ts";
import { met } from "./judge.ts";

export function sentenceOf(
  { verdict, properties }: Judged,
  measures: Readonly<Record<string, Measure>>,
  headline?: Headline,
): string {
  const wrong = properties.find((row) => met(row) === verdict && verdict !== "holds");
  if (wrong !== undefined && verdict === "broken") return `${wrong.name}: ${wrong.reason}.`;
  const shown = properties.filter(({ expected }) => expected === "broken");
  if (wrong !== undefined) {
    return wrong.expected === "broken"
      ? `${wrong.name} was expected to fail, and did not: ${wrong.reason}.`
      : `${wrong.name} is unknown: ${wrong.reason}.`;
  }
  if (shown.length > 0) return `As expected, ${shown[0]!.name} fails: ${shown[0]!.reason}.`;
  return numbers(measures, headline?.sentence(measures) ?? []);
}

function numbers(measures: Readonly<Record<string, Measure>>, own: readonly string[]): string {
  const value = (name: string): number => measures[name]?.value ?? 0;
  const kept = keptText(value("lost"), value("overwrittenUpdates"));
  const acknowledged = value("acknowledged");
  const writes = `${countText(acknowledged)} ${acknowledged === 1 ? "write" : "writes"} acknowledged, ${kept}`;
  const outage = `longest time without one ${lengthText(value("longestOutage") * 1_000)}`;
  const answered = value("strongReadOk") + value("eventualReadOk");
  // Who asked for other things alone need not hear that no single write was lost.
  const isAboutWrites = measures.writeAttempts !== undefined || own.length + answered === 0;
  const reads =
    answered === 0 ? [] : [`${countText(answered)} ${answered === 1 ? "read" : "reads"} answered`];
  const parts = isAboutWrites ? [writes, outage, ...own] : [...reads, ...own];
  return `${[...servedText(measures), ...parts].join("; ")}.`;
}

/** "1 update overwritten by another Region" in place of "none lost", where that is all there was. */
function keptText(gone: number, overwritten: number): string {
  if (overwritten === 0) return lost(gone);
  const updates = `${countText(overwritten)} ${overwritten === 1 ? "update" : "updates"}`;
  const text = `${updates} overwritten by another Region`;
  return gone === 0 ? text : `${lost(gone)}, ${text}`;
}

/** "8,132 of 9,000 requests served, 868 refused (TableWriteKeyRangeThroughputExceeded)"; if not all were. */
function servedText(measures: Readonly<Record<string, Measure>>): readonly string[] {
  const kinds = ["refused", "unanswered"].flatMap((kind) => {
    const count = measures[`requests${kind[0]!.toUpperCase()}${kind.slice(1)}`]?.value;
    return count === undefined ? [] : [{ kind, count }];
  });
  const all = measures.requests?.value;
  if (kinds.length === 0 || all === undefined) return [];
  const served = kinds.reduce((rest, { count }) => rest - count, all);
  const others = kinds.map(
    ({ kind, count }) => `${countText(count)} ${kind} (${reasonsText(kind, count, measures)})`,
  );
  return [[`${countText(served)} of ${countText(all)} requests served`, ...others].join(", ")];
}

/** Published names as they are, others in plain letters; with their counts where there are several. */
function reasonsText(
  kind: string,
  all: number,
  measures: Readonly<Record<string, Measure>>,
): string {
  return (
    Object.entries(measures)
      // Attempts that an index refused are a figure of their own: their reasons are among the others.
      .filter(([name]) => name.startsWith(kind) && name !== "refusedByIndex")
      .map(([name, { value }]) => {
        const reason = name.slice(kind.length);
        const isPublished = reason.endsWith("Exceeded");
        const words = reason.replace(/(?!^)([A-Z])/g, "-$1").toLowerCase();
        return `${value === all ? "" : `${countText(value)} `}${isPublished ? reason : words}`;
      })
      .join(", ")
  );
}

const lost = (count: number): string => (count === 0 ? "none lost" : `${countText(count)} lost`);
