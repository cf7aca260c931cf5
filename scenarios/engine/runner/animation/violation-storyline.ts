/**
 * Plans the animation of a failed check: the operations that show the violation, and the events
 * that preceded them.
 */

import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import { createFaultStep } from "./fault-step.ts";
import { buildElectionSteps, findLeaderChange, narrowToGroups } from "./leader-change.ts";
import { planLostWriteSteps } from "./lost-write-storyline.ts";
import { isMessage } from "./request-path.ts";
import { buildRequestStep, describeMissedWrite } from "./request-step.ts";
import { findMissedWrite } from "./routine-storyline.ts";
import {
  getOperationItem,
  type ObservedRun,
  type PlannedStep,
  type Storyline,
} from "./storyline.ts";
import { findCausalPath, readTraceSlice } from "./trace-slice.ts";

/** More operations would be hard to follow, and more steps would not fit on one line. */
const limits = { operations: 4, steps: 8 };

/** Titles by the name of the check. For any other check, the last step quotes its statement. */
const titles = new Map([
  ["acknowledged-writes-survive", "How an acknowledged write was lost"],
  ["linearizable", "How clients saw results that fit no single order"],
  ["log-order-is-linearizable", "How the log came to disagree with what clients saw"],
  ["no-stale-reads", "How a read missed an acknowledged write"],
  ["no-stale-rows-in-queries", "How an index query returned an outdated item"],
  ["eventual-reads-are-monotonic", "How a client read an older value than it had already seen"],
  ["index-reads-are-monotonic", "How a client read an older index entry than it had already seen"],
  ["eventual-reads-are-causal", "How a client saw an effect without its cause"],
  ["set-removals-survive", "How a removed item came back"],
  ["set-additions-survive", "How an added item disappeared"],
  ["transactions-serializable", "How transactions produced a result that no serial order explains"],
  ["total-balance-is-constant", "How a read saw only part of a transfer"],
  ["timed-out-writes-are-absent", "How a write took effect without an acknowledgment"],
  ["timed-out-writes-do-nothing", "How a write that timed out took effect"],
  ["all-served", "Why a request was not served"],
]);

/**
 * Prefers an unexpected failure to an expected one. Returns undefined if no failed check names any
 * operations.
 */
export function planViolationStoryline(
  run: ObservedRun,
  properties: readonly PropertyResult[],
): Storyline | undefined {
  const failures = properties.filter(
    ({ verdict, operations }) => verdict === "broken" && operations.length > 0,
  );
  const failure = failures.find(({ expected }) => expected === "holds") ?? failures[0];
  if (failure === undefined) return undefined;
  const byRequest = new Map(run.load.map((operation) => [operation.request as number, operation]));
  const namedOperations = failure.operations.flatMap((request) => byRequest.get(request) ?? []);
  const subject = failure.expected === "holds" ? "violation" : "expected violation";
  const title = titles.get(failure.name) ?? "The requests that made a check fail";
  const [first] = namedOperations;
  const lostWrite =
    failure.name === "acknowledged-writes-survive" && first && planLostWriteSteps(first, run);
  if (lostWrite) return { about: subject, title, ...lostWrite };
  const rule = titles.has(failure.name) ? "" : ` Expected: ${failure.statement}`;
  const visibleOperations = withMissedWrite(namedOperations, run)
    .sort((one, other) => one.invoked - other.invoked)
    .slice(-limits.operations);
  const last = visibleOperations.at(-1);
  const steps = visibleOperations.flatMap(
    (operation) =>
      buildRequestStep(
        operation,
        run,
        operation === last
          ? {
              isWrong: true,
              isKey: true,
              text:
                describeMissedWrite(
                  operation,
                  operation.kind === "get" ? findMissedWrite(operation, run.load) : undefined,
                ) || rule,
            }
          : {},
      ) ?? [],
  );
  if (last === undefined || steps.length === 0) return undefined;
  const item =
    getOperationItem(last) ?? visibleOperations.flatMap((each) => getOperationItem(each) ?? [])[0];
  const context = buildContextSteps(narrowToGroups(run, steps), last).slice(
    steps.length - limits.steps,
  );
  return {
    about: subject,
    title,
    ...(item && { item }),
    steps: [...context, ...steps].sort((one, other) => one.from - other.from),
  };
}

/** Shows the messages that led to the failure of an invariant. */
export function planInvariantStoryline(
  run: ObservedRun,
  check: PropertyResult | undefined,
  title: string,
): Storyline | undefined {
  if (check?.kind !== "invariant" || check.at === undefined) return undefined;
  const { at, reason = title } = check;
  const slice = readTraceSlice(run.trace, Math.max(0, at - 15_000), at);
  const event = slice.records.findLast(({ time, event }) => time === at && event !== undefined);
  if (event === undefined) return undefined;
  const path = findCausalPath(event, slice).toReversed();
  const shown = {
    from: path[0]!.time,
    at,
    until: at + 1,
    messages: path.slice(1).filter(isMessage),
  };
  const text = `The check fails: ${reason}.`;
  const step = {
    name: "violation",
    text,
    ...shown,
    requests: [],
    isWrong: true,
    isKey: true,
  } as const;
  const context = buildContextSteps(narrowToGroups(run, [step]), { invoked: step.from });
  return { about: "violation", title, steps: [...context, step] };
}

/** If the check names only reads, shows the first read and the write that it missed. */
function withMissedWrite(
  namedOperations: readonly Operation[],
  { load }: ObservedRun,
): Operation[] {
  const [read] = namedOperations;
  if (read === undefined || namedOperations.some(({ kind }) => kind !== "get"))
    return [...namedOperations];
  const missed = findMissedWrite(read, load);
  return missed === undefined ? [...namedOperations] : [missed, read];
}

/** Builds steps for the faults that were active and for any change of leader. */
export function buildContextSteps(
  run: ObservedRun,
  last: { readonly invoked: number; readonly completed?: number | undefined },
): readonly PlannedStep[] {
  const cutoff = last.completed ?? last.invoked;
  const past = {
    ...run,
    faults: run.faults.filter(({ from }) => from < cutoff),
    statuses: run.statuses.filter(({ from }) => from < cutoff),
  };
  const activeFaults = past.faults.filter(({ until }) => until > last.invoked);
  const leaderChange = findLeaderChange(past, (successors) => successors.at(-1));
  const faults = new Set([...activeFaults, ...(leaderChange?.faults ?? [])]);
  return [
    ...[...faults].map((fault) => createFaultStep(fault, run)),
    ...(leaderChange === undefined ? [] : buildElectionSteps(run, leaderChange)),
  ];
}
