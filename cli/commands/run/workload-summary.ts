import { countOf, countText, measureText, shareText } from "../../../properties/number-text.ts";
import type { CaseResult, RunResult } from "../../../properties/result.ts";
import { renderFields } from "../../terminal/terminal.ts";
import type { RunRequest } from "./run-request.ts";
import { requestKinds } from "./verdict-block.ts";

type Measures = CaseResult["measures"];
type Line = readonly [name: string, value: string];

/**
 * Summarizes a user-supplied workload: served and rejected requests, latency and cost. The summary
 * is printed above the checks. It is empty if the scenario runs its own workload.
 */
export function renderWorkloadSummary(
  { scenario, asked, input }: RunRequest,
  { cases, figures = [] }: RunResult,
  width: number,
): string {
  // `scenario.about` exists only on a scenario that is built around the user's table. `asked.load`
  // holds the workload flags.
  const isUserWorkload =
    scenario.about !== undefined || asked.load !== undefined || input !== undefined;
  const [firstCase] = cases;
  if (!isUserWorkload || firstCase === undefined || cases.length > 1) return "";
  // The on-demand price is a key metric of the user's table only if that table is on-demand.
  const showsPrice = scenario.about === undefined || figures.includes("onDemandCostPerMillion");
  const lines = workloadSummaryLines(firstCase.measures).filter(
    ([name]) => showsPrice || name !== "cost",
  );
  return lines.length === 0 ? "" : `${renderFields(lines, width)}\n`;
}

export function workloadSummaryLines(measures: Measures): readonly Line[] {
  const { requests, requestsServed, onDemandCostPerMillion: price } = measures;
  if (requests === undefined || requestsServed === undefined) return [];
  const totalRequests = requests.value;
  const served = Math.round(totalRequests * requestsServed.value);
  return [
    [
      "served",
      `${countText(served)} of ${countText(totalRequests)} requests, ${shareText(served / totalRequests)}`,
    ],
    ...listUnserved(measures, "refused"),
    ...listUnserved(measures, "unanswered"),
    ...listLatencies(measures),
    ...listLostWrites(measures),
    ...listStreamProgress(measures),
    ...(price === undefined
      ? []
      : [["cost", `${measureText(price)} per million requests in on-demand mode`] as const]),
  ];
}

/**
 * Groups unserved requests by the failure reason of their last attempt, using DynamoDB's names for
 * errors and limits. Each reason is a metric whose name is `kind` followed by the reason.
 */
function listUnserved(measures: Measures, kind: "refused" | "unanswered"): readonly Line[] {
  const count = measures[`requests${kind[0]!.toUpperCase()}${kind.slice(1)}`]?.value ?? 0;
  if (count === 0) return [];
  const reasons = Object.entries(measures)
    .filter(([name]) => name.startsWith(kind) && name !== "refusedByIndex")
    .sort(([, one], [, other]) => other.value - one.value)
    .map(([name, { value }]) => `${countText(value)} ${name.slice(kind.length)}`);
  return [[kind === "refused" ? "rejected" : kind, `${countText(count)}: ${reasons.join(", ")}`]];
}

/** Acknowledged writes that are missing or were overwritten. */
function listLostWrites({ lost, overwrittenUpdates }: Measures): readonly Line[] {
  const writes = lost?.value ? [countOf(lost.value, "acknowledged write")] : [];
  const updates = overwrittenUpdates?.value
    ? [`${countOf(overwrittenUpdates.value, "update")}, overwritten by another Region`]
    : [];
  return [...writes, ...updates].map((text) => ["lost", text]);
}

/** The lag covers only processed records, so any others are listed with it. */
function listStreamProgress(measures: Measures): readonly Line[] {
  const { streamLagP99: lag, streamBacklog, streamBacklogAge, streamDiscarded } = measures;
  const processed = (measures.streamApplied?.value ?? 0) - (measures.streamReplayed?.value ?? 0);
  const total = processed + (streamBacklog?.value ?? 0) + (streamDiscarded?.value ?? 0);
  const within = lag && `within ${measureText(lag)} of being written`;
  if (total === processed) return within ? [["stream", `99 % of records were read ${within}`]] : [];
  const texts = [
    `${countText(processed)} of ${countOf(total, "record")} processed${within ? `, 99 % of them ${within}` : ""}`,
    streamBacklog &&
      streamBacklogAge &&
      `${countText(streamBacklog.value)} still waiting when the run ended, the oldest for ${measureText(streamBacklogAge)}`,
    streamDiscarded && `${countText(streamDiscarded.value)} discarded after the last retry failed`,
  ];
  return texts
    .filter((text) => text !== undefined)
    .map((text, index) => [index === 0 ? "stream" : "", text]);
}

/** The latency of a query or scan is that of one page. */
const latencyKinds = {
  ...requestKinds,
  query: "query pages",
  scan: "scan pages",
  transactWrite: "write transactions",
  transactGet: "read transactions",
};

/** Latency of the requests that were served, retries included. */
function listLatencies(measures: Measures): readonly Line[] {
  return Object.entries(latencyKinds)
    .flatMap(([kind, text]) => {
      const [median, p99, longest] = ["P50", "P99", "Max"].map(
        (statistic) => measures[`${kind}Latency${statistic}`],
      );
      if (median === undefined || p99 === undefined || longest === undefined) return [];
      return [
        `${text}: median ${measureText(median)}, p99 ${measureText(p99)}, max ${measureText(longest)}`,
      ];
    })
    .map((text, index) => [index === 0 ? "latency" : "", text]);
}
