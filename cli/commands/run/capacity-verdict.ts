/** Decides for `my-table` or a scenario file whether the table serves the workload, both now and long-term. */

import {
  formatPlanAnswer,
  formatRunAnswer,
  type RunOutcome,
} from "../../../properties/capacity/capacity-answer.ts";
import type { CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import {
  describeReasons,
  groupFailures,
  sumFailures,
} from "../../../properties/outcome/fact-text.ts";
import type { CaseResult, RunCapacity, RunRecording } from "../../../properties/result.ts";
import { type PlanOptions, planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import { finishesWithinEventLimit } from "../../../scenarios/engine/runner/evaluate/early-stop.ts";
import { chooseLead } from "../../../scenarios/engine/runner/evaluate/lead.ts";
import type { Case } from "../../../scenarios/engine/scenario.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import { missesTargets } from "../../options/capacity-targets.ts";
import { toDemand } from "../../options/scenario-options.ts";
import { checkChanges } from "../../options/settings.ts";
import { addFileOptions, listFileTables, toEndlessLoad } from "../../options/workload/file-plan.ts";
import { UsageError } from "../../usage-error.ts";
import type { RunRequest } from "./run-request.ts";

type CapacityRequest = Pick<RunRequest, "scenario" | "prices" | "targets" | "isAboutTable"> & {
  readonly input: Pick<NonNullable<RunRequest["input"]>, "workload"> | undefined;
  readonly parameters: Pick<RunRequest["parameters"], "seed" | "changes" | "load" | "table">;
};

/** Adds the answer to a run of the user's table. Any other run is returned unchanged. */
export function withCapacityAnswer(
  request: CapacityRequest,
  recording: RunRecording,
): RunRecording {
  const { result } = recording;
  if (request.isAboutTable) {
    const capacity = answerCapacity(request, result.cases[0]!);
    return capacity ? { ...recording, result: { ...result, capacity } } : recording;
  }
  const positions = listFileTables(request.scenario);
  const answers = result.cases.map((each, position) => {
    const answer = positions.includes(position)
      ? answerCapacity(request, each, position)
      : undefined;
    return answer && { ...answer, caseName: each.name };
  });
  const capacity = answers.find((each) => each?.isYes === false) ?? answers.find(Boolean);
  if (capacity === undefined) return recording;
  const cases = result.cases.map(
    (each, position): CaseResult =>
      answers[position]?.isYes === false ? markCapacityFailure(each) : each,
  );
  const { lead: _, ...rest } = result;
  const lead = chooseLead(request.scenario, cases);
  return {
    ...recording,
    result: { ...rest, ...(lead && { lead }), cases, capacity },
    cases: recording.cases.map((each, position) => ({ ...each, result: cases[position]! })),
  };
}

function markCapacityFailure(result: CaseResult): CaseResult {
  const facts = getCaseFacts(result);
  const isVisible = facts.requests?.failures.some(
    ({ cause }) => (cause === "throttled" && isAtLimit(result)) || result.faults.length === 0,
  );
  return { ...result, facts: { ...facts, failsCapacity: isVisible ? "now" : "later" } };
}

/** @param position the position of the case in a scenario file */
function answerCapacity(
  request: CapacityRequest,
  mainCase: CaseResult,
  position?: number,
): RunCapacity | undefined {
  const { scenario, parameters, input, targets = {} } = request;
  const length = checkChanges(scenario, parameters.changes, input?.workload);
  const run = summarizeOutcome(mainCase, length);
  const planOrError = tryPlan(request, length, position);
  const plan = planOrError instanceof Error ? undefined : planOrError;
  // A stopped run counts its pending requests as timeouts, and omits the rest of the workload.
  const isStopped = mainCase.properties.some(({ name }) => name === finishesWithinEventLimit.name);
  const isDisturbed =
    position !== undefined && failedForOtherReasons(scenario.cases[position]!, mainCase, run);
  const isOverstated = run.mainLimit?.isSharedByRegions === true;
  const usesPlanOnly = isStopped || isOverstated || isDisturbed || run.requests === 0;
  if (usesPlanOnly && plan === undefined) return undefined;
  const longTermThrottledShare =
    plan !== undefined && (isStopped || isOverstated || plan.length > length)
      ? plan.throttledShare
      : 0;
  const throttledShare = run.requests === 0 ? 0 : run.throttled / run.requests;
  const { isYes, sentence } = usesPlanOnly
    ? formatPlanAnswer(plan!, targets, [], "planned request")
    : formatRunAnswer(run, plan, targets);
  const planNote = isStopped
    ? " The run stopped early, so this answer comes from a plan alone."
    : isOverstated
      ? " This answer comes from a plan without faults, because the run's Regions share one read capacity, while DynamoDB gives each its own."
      : isDisturbed
        ? " This answer comes from a plan, which uses average request rates and leaves out the timeline's faults and backfills."
        : usesPlanOnly
          ? " The run sent no requests, so this answer comes from a plan alone."
          : "";
  const caveats = usesPlanOnly ? plan!.caveats.map((text) => ` Caveat: ${text}`).join("") : "";
  return {
    isYes,
    sentence:
      planOrError instanceof Error
        ? `${sentence} The cost, and whether this load can last, were not checked: ${planOrError.message}.`
        : `${sentence}${planNote}${caveats}`,
    throttledShare,
    ...(plan && { monthlyCost: plan.monthlyCost }),
    missesTargets: missesTargets(
      targets,
      Math.max(isOverstated ? 0 : throttledShare, longTermThrottledShare),
      plan,
    ),
  };
}

/** True if a fault or a new GSI explains the failed requests, which then say nothing about capacity. */
function failedForOtherReasons({ table }: Case, result: CaseResult, run: RunOutcome): boolean {
  const hasTimeline = result.faults.length > 0 || table!.indexes.some(({ addedAt }) => addedAt);
  return hasTimeline && (run.throttled > 0 ? !isAtLimit(result) : run.failed > 0);
}

const isAtLimit = (result: CaseResult): boolean => listCapacityLimits(result).length > 0;

function listCapacityLimits(result: CaseResult) {
  const { throttling = [] } = getCaseFacts(result);
  return throttling.filter(
    ({ limit, affects }) =>
      affects !== "index-updates" && limit !== "fallback" && limit !== "backlog",
  );
}

function summarizeOutcome(result: CaseResult, length: number): RunOutcome {
  const { total = 0, failures = [] } = getCaseFacts(result).requests ?? {};
  const throttled = failures.filter(({ cause }) => cause === "throttled");
  const failed = failures.filter(({ cause }) => cause !== "throttled");
  const starts = listCapacityLimits(result).map(({ from }) => from);
  return {
    length,
    requests: total,
    throttled: sumFailures(throttled),
    failed: sumFailures(failed),
    firstThrottledAfter: starts.length > 0 ? Math.min(...starts) : undefined,
    throttlingReason: groupFailures(throttled, "reason")[0]?.name,
    isThrottledBothWays: new Set(throttled.map(({ access }) => access)).size > 1,
    mainLimit: listCapacityLimits(result)[0],
    failureReason: describeReasons(failed),
  };
}

const oneDayMicros = 86_400e6;

/** Computes a capacity plan for the run's workload. A constant rate is continued for a day, because burst capacity and
 * queues hide an overload in a short run. Returns the error if a plan does not support the options.
 */
function tryPlan(
  { scenario, parameters, input, prices, targets }: CapacityRequest,
  length: number,
  position: number | undefined,
): CapacityPlan | Error {
  const given: PlanOptions = {
    ...toDemand(parameters.load, input?.workload),
    changes: parameters.changes,
    seed: parameters.seed,
    ...(parameters.table && { table: parameters.table.described }),
    ...(prices && { prices }),
  };
  const options = position === undefined ? given : addFileOptions(given, scenario, position);
  const endless = toEndlessLoad(options.load!);
  const load = {
    ...(endless ?? options.load),
    length: `${Math.max(endless ? oneDayMicros : 0, length)}us`,
  };
  try {
    return planCapacity(input ? options : { ...options, load });
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof InputError)) throw error;
    if ((targets?.maxCost ?? targets?.maxThrottled) === undefined) return error;
    throw new UsageError(`--max-throttled and --max-cost cannot be checked: ${error.message}`);
  }
}
