import { countOf, countText, measureText, shareText } from "../../../properties/number-text.ts";
import type { CaseResult, RunResult } from "../../../properties/result.ts";
import { fields } from "../../terminal/terminal.ts";
import type { RunRequest } from "./run-request.ts";
import { requestKinds } from "./verdict-block.ts";

type Measures = CaseResult["measures"];
type Line = readonly [name: string, value: string];

/**
 * How a user's own load fared: requests served and refused, latency, and cost. It is printed above the checks.
 * Empty for a scenario under its own load.
 */
export function loadAnswer(
  { scenario, asked, input }: RunRequest,
  { cases }: RunResult,
  width: number,
): string {
  const isBrought = scenario.about !== undefined || asked.load !== undefined || input !== undefined;
  const [first] = cases;
  if (!isBrought || first === undefined || cases.length > 1) return "";
  const lines = answerLines(first.measures);
  return lines.length === 0 ? "" : `${fields(lines, width)}\n`;
}

export function answerLines(measures: Measures): readonly Line[] {
  const { requests, requestsServed, streamLagP99: lag, onDemandCostPerMillion: price } = measures;
  if (requests === undefined || requestsServed === undefined) return [];
  const all = requests.value;
  const served = Math.round(all * requestsServed.value);
  return [
    ["served", `${countText(served)} of ${countText(all)} requests, ${shareText(served / all)}`],
    ...notServed(measures, "refused"),
    ...notServed(measures, "unanswered"),
    ...waits(measures),
    ...gone(measures),
    ...(lag === undefined
      ? []
      : [["stream", `99 % of records read within ${measureText(lag)} of their writes`] as const]),
    ...(price === undefined
      ? []
      : [["cost", `${measureText(price)} for a million requests on demand`] as const]),
  ];
}

/** By the reason of the last attempt: the names are those of DynamoDB's errors and limits. */
function notServed(measures: Measures, kind: "refused" | "unanswered"): readonly Line[] {
  const count = measures[`requests${kind[0]!.toUpperCase()}${kind.slice(1)}`]?.value ?? 0;
  if (count === 0) return [];
  const reasons = Object.entries(measures)
    .filter(([name]) => name.startsWith(kind) && name !== "refusedByIndex")
    .sort(([, one], [, other]) => other.value - one.value)
    .map(([name, { value }]) => `${countText(value)} ${name.slice(kind.length)}`);
  return [[kind, `${countText(count)}: ${reasons.join(", ")}`]];
}

/** Acknowledged writes that are missing or were overwritten. */
function gone({ lost, overwrittenUpdates }: Measures): readonly Line[] {
  const writes = lost?.value ? [countOf(lost.value, "acknowledged write")] : [];
  const updates = overwrittenUpdates?.value
    ? [`${countOf(overwrittenUpdates.value, "update")}, overwritten by another Region`]
    : [];
  return [...writes, ...updates].map((text) => ["lost", text]);
}

/** Latency of the requests that were served, retries included. */
function waits(measures: Measures): readonly Line[] {
  return Object.entries(requestKinds)
    .flatMap(([kind, text]) => {
      const [median, p99, longest] = ["P50", "P99", "Max"].map(
        (which) => measures[`${kind}Latency${which}`],
      );
      if (median === undefined || p99 === undefined || longest === undefined) return [];
      return [
        `${text} ${measureText(median)} at the median, ${measureText(p99)} at p99, ${measureText(longest)} at most`,
      ];
    })
    .map((text, index) => [index === 0 ? "waited" : "", text]);
}
