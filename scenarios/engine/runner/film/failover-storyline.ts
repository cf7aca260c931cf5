/**
 * Plans the animation of a failover: a write, the fault, each state of the new leader, and the
 * first write afterward. In a `LeaderChange`, `former` and `successor` are the old and new leaders'
 * serving intervals, and `standing` lists the new leader's states before it serves.
 */

import { lengthText } from "../../../../properties/number-text.ts";
import type { StatusInterval } from "../../../../properties/result.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { createFaultStep } from "./fault-step.ts";
import { buildElectionSteps, findLeaderChange, type LeaderChange } from "./leader-change.ts";
import { type RequestPath, traceLostRequestPath, traceRequestPath } from "./request-path.ts";
import { createStepFromPath } from "./request-step.ts";
import {
  getOperationItem,
  type ObservedRun,
  type PlannedStep,
  type Storyline,
  targetsItem,
} from "./storyline.ts";

/** Returns undefined if there was no failover. */
export function planFailoverStoryline(run: ObservedRun): Storyline | undefined {
  const leaderChange = findLeaderChange(run);
  if (leaderChange === undefined) return undefined;
  const { former, successor } = leaderChange;
  const resumedWrite = findFirstWriteAfter(run, successor);
  const before = findLastWriteBefore(run, leaderChange, resumedWrite?.operation);
  const item = getOperationItem((resumedWrite ?? before)?.operation);
  const from = former === undefined || former.role === successor.role ? "" : ` from ${former.role}`;
  return {
    about: "fail-over",
    title: `How ${successor.role} took over${from}`,
    ...(item && { item }),
    steps: [
      ...(before === undefined ? [] : [createStepFromPath(before.operation, before)]),
      ...buildFaultSteps(run, leaderChange),
      ...buildElectionSteps(run, leaderChange),
      ...(resumedWrite === undefined
        ? []
        : [
            createStepFromPath(resumedWrite.operation, resumedWrite, {
              name: "writes resume",
              text: describeTimeSinceFault(leaderChange, resumedWrite),
            }),
          ]),
    ],
  };
}

interface TracedWrite extends RequestPath {
  readonly operation: Operation;
}

/** Maximum number of writes to examine when looking for one that passed through the leader. */
const maxCandidates = 100;

function findWriteThrough(
  run: ObservedRun,
  role: string,
  writes: readonly Operation[],
): TracedWrite | undefined {
  for (const operation of writes.slice(0, maxCandidates)) {
    const path = traceRequestPath(operation, run);
    if (path?.through.has(role) === true) return { ...path, operation };
  }
  return undefined;
}

const isAcknowledgedWrite = (operation: Operation): boolean =>
  isWrite(operation) && operation.outcome === "ok";

function findFirstWriteAfter(
  run: ObservedRun,
  { from, role }: StatusInterval,
): TracedWrite | undefined {
  const later = run.load
    .filter((each) => isAcknowledgedWrite(each) && each.completed! > from)
    .slice(0, 10 * maxCandidates)
    .sort((one, other) => one.completed! - other.completed!);
  // Writes that waited for the new leader finish first, but their paths start long before, so
  // prefer newer ones.
  const startedAfter = later.filter(({ invoked }) => invoked >= from);
  return findWriteThrough(run, role, startedAfter) ?? findWriteThrough(run, role, later);
}

/**
 * Finds the last write before the fault, preferably to the same item as the first write after it.
 */
function findLastWriteBefore(
  run: ObservedRun,
  { former, fault }: LeaderChange,
  resumedWrite: Operation | undefined,
): TracedWrite | undefined {
  if (former === undefined || fault === undefined) return undefined;
  const earlier = run.load
    .filter((each) => isAcknowledgedWrite(each) && each.completed! < fault.from)
    .reverse();
  const same = earlier.filter(targetsItem(getOperationItem(resumedWrite)));
  return findWriteThrough(run, former.role, same) ?? findWriteThrough(run, former.role, earlier);
}

const describeTimeSinceFault = ({ fault }: LeaderChange, { operation }: TracedWrite): string =>
  fault === undefined
    ? ""
    : ` This is ${lengthText(operation.completed! - fault.from)} after the fault began.`;

/** Builds the step for the fault, including the first request that it causes to be lost. */
function buildFaultSteps(
  run: ObservedRun,
  { fault, standing, successor }: LeaderChange,
): readonly PlannedStep[] {
  if (fault === undefined) return [];
  const end = standing[0]?.from ?? successor.from;
  const duringOutage = run.load.filter(({ invoked }) => invoked >= fault.from && invoked < end);
  for (const operation of duringOutage.slice(0, maxCandidates)) {
    if (operation.outcome === "ok") continue;
    const path = traceLostRequestPath(operation, run);
    if (path?.messages.some(({ kind }) => kind === "dropped") !== true) continue;
    const step = createFaultStep(fault);
    const text = `${step.text} ${operation.process} sends a request for ${operation.key} and gets no response.`;
    return [{ ...step, ...path, text, requests: [operation.request] }];
  }
  return [createFaultStep(fault)];
}
