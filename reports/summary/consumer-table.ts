/** The lag, repeats and discards of each stream consumer. */

import { examineCase } from "../../properties/outcome/case-outcome.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../../properties/outcome/scorecard.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import type { ConsumerFacts } from "../../properties/results/table-facts.ts";
import { countText, lengthText } from "../../sim/parts/text/number-text.ts";

/** Matches the names of the metrics and checks of a stream and its consumers. */
const isStreamName = (name: string): boolean => /^(stream|consumers-)/.test(name);

function isCaseAboutStream(result: CaseResult): boolean {
  const { lags = [], consumers = [] } = result.facts;
  if (consumers.length === 0) return false;
  const isChecked = result.properties.some(
    ({ name, metric, expectation, verdict }) =>
      (expectation || verdict === "broken") && isStreamName(metric ?? name),
  );
  const [stated] = examineCase(result).stated;
  const isSlowest = lags.every(
    ({ kind, max }) =>
      kind === "stream" || lags.some((it) => it.kind === "stream" && it.max >= max),
  );
  return (
    isChecked ||
    consumers.some(({ mismatch, discarded, lag }) => mismatch || discarded > 0 || lag?.pending) ||
    result.facts.failsOnlyConsumer === true ||
    stated?.aspect === "stream" ||
    (stated?.aspect === "lag" && isSlowest)
  );
}

/** True if the scenario asks about its stream's consumers, or if a consumer decides an outcome. */
export const isAboutStream = ({ cases, lead }: RunResult): boolean =>
  cases.some(({ facts }) => facts.consumers) &&
  (lead?.metrics?.some(isStreamName) === true || cases.some(isCaseAboutStream));

function listCells(consumer: ConsumerFacts): readonly (ScorecardCell | undefined)[] {
  const { lag, processed, redelivered, appliedTwice, outOfOrder, discarded } = consumer;
  const format = (length: number, isOpen?: boolean) => ({
    text: (isOpen ? "at least " : "") + lengthText(length),
  });
  const count = (value: number, tone?: "bad" | "degraded"): ScorecardCell =>
    value === 0 ? { text: "none", tone: "good" } : { text: countText(value), tone };
  return [
    lag && lag.count > 0 ? format(lag.p50, lag.atLeast?.includes("p50")) : undefined,
    lag && format(lag.max, Boolean(lag.pending) || lag.isLowerBound),
    { text: countText(processed) },
    count(lag?.pending ?? 0, "degraded"),
    count(redelivered),
    count(appliedTwice, "degraded"),
    count(outOfOrder, "degraded"),
    count(discarded, "degraded"),
  ];
}

const columns = [
  ...["Median lag", "Max lag", "Processed", "Waiting"],
  ...["Delivered again", "Applied twice", "Out of order", "Discarded"],
];

export function createConsumerTable(run: RunResult): Scorecard {
  const hasOneEach = run.cases.every(({ facts }) => (facts.consumers?.length ?? 0) <= 1);
  const rows = run.cases.flatMap((each) =>
    (each.facts.consumers ?? []).map((consumer): ScorecardRow => {
      const { name, route, isIdempotent } = consumer;
      const traits = [route && `behind ${route}`, !isIdempotent && "not idempotent"];
      return {
        name:
          run.cases.length === 1 ? name : getCaseLabel(run, each) + (hasOneEach ? "" : `: ${name}`),
        detail: traits.filter(Boolean).join(", "),
        cells: listCells(consumer),
      };
    }),
  );
  // Waiting records are an exception, so their column appears only if there are any.
  const isShown = (_: unknown, at: number) =>
    columns[at] !== "Waiting" || rows.some(({ cells }) => cells[at]!.text !== "none");
  return {
    subject: "Stream consumer",
    columns: columns.filter(isShown),
    rows: rows.map((row) => ({ ...row, cells: row.cells.filter(isShown) })),
    notes: [],
  };
}
