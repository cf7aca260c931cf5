/** The answer of a run from a scenario file: availability, outage and lost writes. */

import type { Figures, ScenarioAnswer } from "../../engine/runner/answer.ts";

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
  "writeLatencyP50",
  "writeLatencyP99",
];

/** @param duration the length of the workload, in µs */
export const createAnswer =
  (cases: readonly AnsweredCase[], duration: number) =>
  (figures: Figures): ScenarioAnswer => [
    cases.map((each) => describeCase(each, figures, duration)).join(" "),
    "A request counts as served if it succeeded in the end, after its driver's waits and retries.",
  ];

function describeCase({ name, heading }: AnsweredCase, figures: Figures, duration: number): string {
  const value = (metric: string) => figures.value(metric, name);
  const served = `${heading} served ${figures.figure("requestsServed", name)} of requests`;
  if (value("writeAttempts") === undefined) return `${served}.`;
  if (value("acknowledged") === 0) return `${served} and acknowledged no write.`;
  const outageEnds = (value("outageBegins") ?? 0) * 1e6 + (value("longestOutage") ?? 0) * 1e3;
  const bound = outageEnds >= duration - 1 ? "at least " : "";
  const outage = `${bound}${figures.figure("longestOutage", name)}`;
  // The final reads cannot show a lost write that a later write replaced.
  const rollback = rollbackMetrics.find((metric) => (value(metric) ?? 0) > (value("lost") ?? 0));
  const loss = figures.counted(rollback ?? "lost", "acknowledged write", name);
  const verb = rollback === undefined ? "lost" : "rolled back";
  return `${served} and ${verb} ${loss}; its longest write outage was ${outage}.`;
}
