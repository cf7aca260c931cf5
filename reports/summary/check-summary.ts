/** Shows in full the checks of a run that did not end as expected. */

import { survivalCheck } from "../../properties/facts/losses.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { describeStanding, qualifyCheck } from "../../properties/outcome/standing-text.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import type { FailedCheck } from "./layout.ts";

/** Names the guarantee that held longest after its estimated deadline, if any was late. */
export function describeLateRecovery(result: RunResult): string | undefined {
  const [latest] = result.cases
    .flatMap((each) => each.properties.map((check) => ({ each, check, delay: check.lateBy ?? 0 })))
    .sort((one, other) => other.delay - one.delay);
  if (!latest?.delay) return undefined;
  const { each, check, delay } = latest;
  return `Late recovery: "${getCheckLabel(check)}" held ${lengthText(delay)} later than estimated${describeScope(result, [each])}.`;
}

function describeScope(
  result: Pick<RunResult, "cases" | "lead">,
  cases: readonly CaseResult[],
): string {
  if (result.cases.length === 1) return "";
  if (cases.length === result.cases.length) return ", in every case";
  const labels = cases.map((each) => `"${getCaseLabel(result, each)}"`);
  return `, in the case${labels.length > 1 ? "s" : ""} ${labels.join(", ")}`;
}

/**
 * Cases with the same finding share an entry. A run that stops early leaves most checks unknown,
 * which needs no list.
 */
export function listFailedChecks(
  result: Pick<RunResult, "cases" | "lead">,
  isOmitted?: (check: PropertyResult, result: CaseResult) => boolean,
): readonly FailedCheck[] {
  const findings = result.cases.flatMap((each) => {
    const unexpected = each.properties.filter(({ expected, verdict }) => verdict !== expected);
    const failed = unexpected.filter(({ verdict }) => verdict === "broken");
    const shown = (failed.length > 0 ? failed : unexpected.slice(0, 1)).filter(
      (check) => !isOmitted?.(check, each),
    );
    return shown.map((check) => {
      const verdict = check.verdict === "broken" ? "broken" : "unknown";
      const label = getCheckLabel(check, result.lead);
      const name = label === check.name ? label : `${label} (${check.name})`;
      const heading = `${describeStatus(check)}: ${name}`;
      const reason = formatReason(check);
      const texts =
        verdict === "broken" ? [`Expected: ${check.statement}`, `Found: ${reason}`] : [reason];
      const qualifier = describeStanding(check) ?? qualifyCheck(check, each);
      if (qualifier !== undefined) texts.push(`${capitalize(qualifier)}.`);
      return { each, entry: { verdict, heading, texts } satisfies FailedCheck };
    });
  });
  return [...groupBy(findings, ({ entry }) => JSON.stringify(entry)).values()].map((same) => {
    const { entry } = same[0]!;
    const cases = [...new Set(same.map(({ each }) => each))];
    return { ...entry, heading: entry.heading + describeScope(result, cases) };
  });
}

function describeStatus({ verdict }: PropertyResult): string {
  return { broken: "Failed", unknown: "Unknown", holds: "Expected to fail, but passed" }[verdict];
}

/** Formats the reason, with the time and the operations involved if they are known. */
export function formatReason({ name, at, reason, operations, verdict }: PropertyResult): string {
  // A lost write is dated by its acknowledgment, when it was not lost yet.
  const when = at === undefined || name === survivalCheck ? "" : `at ${instantText(at, 6)}: `;
  // No client sent a write with a negative ID, such as that of an initial value.
  const requests = operations.filter((request) => request >= 0);
  const shown = requests.slice(0, 4).map((request) => `r${request}`);
  // A check cites only a sample, so the number of the others says nothing.
  const more = requests.length > shown.length ? " and others" : "";
  const requestList =
    verdict === "holds" || shown.length === 0 ? "" : ` (${shown.join(", ")}${more})`;
  return `${when}${reason}${requestList}`;
}
