/** Summarizes the result of a case in one sentence. */

import type { Headline } from "../../../../properties/contracts/system-checks.ts";
import {
  describeLoss,
  describeOutages,
  describeRepeats,
  describeRequests,
  describeSurvivors,
} from "../../../../properties/outcome/fact-text.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import { isAllowedFailure, quoteCheckLabel } from "../../../../properties/results/lead.ts";
import type { Measure } from "../../../../properties/results/measure.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import { countOf } from "../../../../sim/parts/text/number-text.ts";
import { withPlainSpaces } from "./answer.ts";
import type { CaseVerdict } from "./case-verdict.ts";
import { expectationVerdict } from "./case-verdict.ts";
import { finishesWithinEventLimit } from "./early-stop.ts";

/** Some reasons already end in a period. */
const endSentence = (text: string): string => (text.endsWith(".") ? text : `${text}.`);

const nameCheck = ({ name, label }: PropertyResult): string => quoteCheckLabel(name, label);

export const summarizeCase = (
  checked: CaseVerdict,
  measures: Readonly<Record<string, Measure>>,
  headline: Headline | undefined,
  facts: CaseFacts,
): string =>
  summarizeChecks(checked) ??
  withPlainSpaces(summarizeFacts(facts, measures, headline?.sentence?.(measures) ?? []));

/** Returns undefined if every check passed and was expected to. */
export function summarizeChecks({ verdict, properties }: CaseVerdict): string | undefined {
  const unmet = properties.find(
    (row) => expectationVerdict(row) === verdict && verdict !== "holds",
  );
  if (unmet !== undefined && verdict === "broken")
    return endSentence(
      `${nameCheck(unmet)}${nameCheck(unmet) === unmet.name ? "" : " fails"}: ${unmet.reason}`,
    );
  if (unmet?.name === finishesWithinEventLimit.name) {
    return endSentence(`The run stopped early, so its result is unknown: ${unmet.reason}`);
  }
  const expectedFailures = properties.filter(({ expected }) => expected === "broken");
  if (unmet !== undefined) {
    return unmet.expected === "broken" && unmet.verdict === "holds"
      ? endSentence(`${nameCheck(unmet)} was expected to fail but did not: ${unmet.reason}`)
      : endSentence(`The result of ${nameCheck(unmet)} is unknown: ${unmet.reason}`);
  }
  const [failure] = expectedFailures;
  if (failure !== undefined && isAllowedFailure(failure))
    return `The database allows ${nameCheck(failure)} to fail, because ${failure.notGuaranteed}.`;
  if (failure !== undefined)
    return endSentence(`As expected, ${nameCheck(failure)} fails: ${failure.reason}`);
  return undefined;
}

function summarizeFacts(
  facts: CaseFacts,
  measures: Readonly<Record<string, Measure>>,
  systemParts: readonly string[],
): string {
  const { requests, writes, leadership } = facts;
  const hasWrites = measures.writeAttempts !== undefined || writes.acknowledged > 0;
  const isAboutRequests =
    requests !== undefined && (requests.failures.length > 0 || requests.notSent || !hasWrites);
  const parts = [
    isAboutRequests && describeRequests(requests, " requests"),
    hasWrites && describeWrites(facts),
    hasWrites && (describeOutages(facts) ?? "no write outage"),
    leadership?.failovers && countOf(leadership.failovers, "failover"),
    ...systemParts,
  ].filter(Boolean);
  return `${parts.join("; ") || "The workload sent no request"}.`;
}

function describeWrites(facts: CaseFacts): string {
  const { writes } = facts;
  const { acknowledged, losses } = writes;
  return [
    `${countOf(acknowledged, "write")} acknowledged`,
    ...losses.map(describeLoss),
    losses.length === 0 && acknowledged > 0 && describeSurvivors(facts, "none lost"),
    describeRepeats(writes),
  ]
    .filter(Boolean)
    .join(", ");
}
