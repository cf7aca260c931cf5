/** The answer of a run from a scenario file: availability, outage and lost writes. */

import { minOutage } from "../../../properties/outcome/availability.ts";
import type { Figures, ScenarioAnswer } from "../../engine/runner/answer.ts";
import { describeCommonestError, failureMetrics } from "./unserved.ts";

interface AnsweredCase {
  /** The case's name in the run's result. */
  readonly name: string;
  readonly heading: string;
}

const rollbackMetrics = ["acknowledgedRolledBack", "acknowledgedThrownAway"];

/** The metrics in the table of cases, most important first. */
export const answerMetrics = [
  "requestsServed",
  "longestOutage",
  "lost",
  ...rollbackMetrics,
  "lostUpdates",
  "writeLatencyP50",
  "writeLatencyP99",
];

/** @param duration the length of the workload, in µs */
export const createAnswer =
  (cases: readonly AnsweredCase[], duration: number) =>
  (figures: Figures): ScenarioAnswer => [
    cases
      .map((each) => describeCase(each, figures, duration) + describeFailures(each, figures))
      .join(" "),
    "A request counts as served if it succeeded in the end, after its driver's waits and retries.",
  ];

/** Names the most common error if fewer than half of the requests were served. */
function describeFailures({ name }: AnsweredCase, figures: Figures): string {
  const value = (metric: string) => figures.value(metric, name);
  if ((value("requestsServed") ?? 1) >= 0.5) return "";
  const counts = failureMetrics.map((metric) => value(metric) ?? 0);
  const failed = (value("requestsRefused") ?? 0) + (value("requestsUnanswered") ?? 0);
  const unlisted = counts.reduce((rest, count) => rest - count, failed);
  const error = describeCommonestError(failureMetrics, value);
  return error === undefined || unlisted > Math.max(...counts)
    ? ""
    : ` Its failed requests were ${error}.`;
}

function describeCase({ name, heading }: AnsweredCase, figures: Figures, duration: number): string {
  const value = (metric: string) => figures.value(metric, name);
  const share = value("requestsServed");
  const amount = share === 0 ? "no" : `${figures.figure("requestsServed", name)} of`;
  const served = `${heading} served ${amount} requests`;
  if (value("writeAttempts") === undefined && !value("acknowledged")) return `${served}.`;
  if (value("acknowledged") === 0) return `${served} and acknowledged no write.`;
  const outageEnds = (value("outageBegins") ?? 0) * 1e6 + (value("longestOutage") ?? 0) * 1e3;
  const bound = outageEnds >= duration - 1 ? "at least " : "";
  const outage =
    (value("longestOutage") ?? 0) < minOutage
      ? ""
      : `; its longest write outage was ${bound}${figures.figure("longestOutage", name)}`;
  // The final reads cannot show a lost write that a later write replaced.
  const rollback = rollbackMetrics.find((metric) => (value(metric) ?? 0) > (value("lost") ?? 0));
  if ((value("lostUpdates") ?? 0) > (value(rollback ?? "lost") ?? 0)) {
    const updates = figures.counted("lostUpdates", "acknowledged update", name);
    return `${served} and lost ${updates}${outage}.`;
  }
  const loss = figures.counted(rollback ?? "lost", "acknowledged write", name);
  const verb = rollback === undefined ? "lost" : "rolled back";
  return `${served} and ${verb} ${loss}${outage}.`;
}
