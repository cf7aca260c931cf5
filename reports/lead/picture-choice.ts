/** Ranks the pictures that could open a report. The first one that has data is drawn. */

import { getCaseFacts } from "../../properties/facts/stored-facts.ts";
import type { LeadPicture } from "../../properties/lead.ts";
import { describeCaseOutcome, findHeadlineAnswer } from "../../properties/outcome/outcome.ts";
import type { CaseRecording, RunResult } from "../../properties/result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { isThrottled } from "../../sim/client/request-classes.ts";
import { hasChangingLag } from "./lag-timeline.ts";

/** An animation follows one fault, so it would misrepresent a run with more than this many. */
const maxAnimatedFaults = 3;
/** During faults, a smaller share of throttled attempts is a side effect. */
const minThrottledShare = 0.01;

/** `main` is the case that the headline describes. */
export function rankPictures(result: RunResult, main: CaseRecording): readonly LeadPicture[] {
  // A user's table asks for the throttling picture only because that is its usual subject.
  const ignoresRequest = findHeadlineAnswer(result) !== undefined && hasOtherSubject(main);
  const requestedPicture = ignoresRequest ? undefined : result.lead?.picture;
  return [
    ...new Set<LeadPicture>([
      ...listViolationPictures(main, "holds"),
      ...(requestedPicture === undefined ? [] : [requestedPicture]),
      ...inferPictures(result, main),
      "animation",
      "availability",
      "metrics",
    ]),
  ];
}

/** True if requests were served as usual, so that a fault or a backlog shows only in the lag. */
const isAboutLag = (main: CaseRecording): boolean =>
  hasChangingLag(main) && describeCaseOutcome(main.result).availability?.tone === "good";

/** True if nothing was throttled, and the run shows a network partition or a changing lag. */
function hasOtherSubject(main: CaseRecording): boolean {
  const { throttling, sides } = getCaseFacts(main.result);
  return throttling === undefined && (sides !== undefined || isAboutLag(main));
}

const isTransaction = ({ kind }: Operation): boolean => kind.startsWith("trans");

/** Returns the pictures that show the requests of a failed check with this expected verdict. */
function listViolationPictures(
  { result, operations }: CaseRecording,
  expected: "holds" | "broken",
): readonly LeadPicture[] {
  const check = result.properties.find(
    (each) => each.verdict === "broken" && each.expected === expected && each.operations.length > 0,
  );
  if (check === undefined) return [];
  const requests = new Set(check.operations);
  const involved = operations.filter(({ request }) => requests.has(request));
  if (involved.some(isThrottled)) return ["throttling", "animation"];
  const isAnomaly = check.name !== "acknowledged-writes-survive" && involved.some(isTransaction);
  return isAnomaly ? ["transactions", "animation"] : ["animation"];
}

function inferPictures(run: RunResult, main: CaseRecording): readonly LeadPicture[] {
  const { result, operations, film: animation, impact, lags } = main;
  const faultCount = result.faults.length;
  const throttled = operations.filter(isThrottled).length;
  const isAboutCapacity =
    ((findHeadlineAnswer(run) ?? result.facts?.failsCapacity) !== undefined &&
      !hasOtherSubject(main)) ||
    throttled > (faultCount === 0 ? 0 : operations.length * minThrottledShare);
  const sidesWithClients = impact?.sides.filter(({ clients }) => clients.length > 0) ?? [];
  const { examples } = main;
  const hasFailedCheck = result.properties.some(({ verdict }) => verdict === "broken");
  const isUnexpected = result.verdict === "broken";
  const hasWeakReads = operations.some(
    ({ kind, consistency, range }) =>
      range?.index !== undefined || (kind === "get" && consistency === "eventual"),
  );
  // In order of preference. A picture can appear several times, for different reasons.
  const candidates: readonly (readonly [LeadPicture, boolean])[] = [
    ["transactions", listViolationPictures(main, "broken").includes("transactions")],
    ["transactions", hasFailedCheck && examples?.transactions[0]?.isAnomaly === true],
    ["versions", hasFailedCheck && faultCount === 0 && examples?.versions?.isAnomaly === true],
    ["throttling", isAboutCapacity],
    // A broken invariant names no requests, but its animation shows the failover before it.
    ["animation", isUnexpected && animation?.about === "fail-over"],
    ["availability", faultCount > maxAnimatedFaults],
    ["partition", sidesWithClients.length > 1],
    ["lag", isAboutLag(main)],
    // A failover after the workload has ended does not explain the outage.
    ["availability", result.measures.unfinishedOutages !== undefined && faultCount > 0],
    ["animation", animation?.about === "fail-over"],
    [
      "availability",
      faultCount > 0 && describeCaseOutcome(result).availability?.tone === "degraded",
    ],
    ["versions", operations.some(({ siblings = [] }) => siblings.length > 1)],
    ["animation", animation?.about === "expected violation"],
    ["availability", faultCount > 0],
    ["transactions", operations.some(({ kind }) => kind === "transaction")],
    ["lag", lags !== undefined && (hasWeakReads || main.indexes !== undefined)],
    ["metrics", run.cases.length > 1],
  ];
  return candidates.flatMap(([picture, applies]) => (applies ? [picture] : []));
}
