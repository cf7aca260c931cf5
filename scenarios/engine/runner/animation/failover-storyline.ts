/**
 * Plans the animation of a failover: a write, the fault, each state of the new leader, and the
 * first write afterward. In a status, `as` is the system's name for it, such as "primary", and
 * `look` is its general kind.
 */

import type { StatusInterval } from "../../../../properties/results/diagram-data.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import { createFaultStep } from "./fault-step.ts";
import { buildElectionSteps, findLeaderChange, type LeaderChange } from "./leader-change.ts";
import { type RequestPath, traceLostRequestPaths, traceRequestPath } from "./request-path.ts";
import { createStepFromPath } from "./request-step.ts";
import {
  getOperationItem,
  type ObservedRun,
  type PlannedStep,
  type Storyline,
  targetsItem,
} from "./storyline.ts";

/**
 * Shows the last failover before `violationAt`, or else the first one. Returns undefined if there
 * was no failover.
 */
export function planFailoverStoryline(run: ObservedRun, violationAt = 0): Storyline | undefined {
  const leaderChange = findLeaderChange(
    run,
    (successors) => successors.findLast(({ from }) => from <= violationAt) ?? successors[0],
  );
  return leaderChange && planLeaderChange(run, leaderChange);
}

/**
 * @param affected the candidates for the request that the fault interrupts, best first
 * @param label states the outage if no write shows its end
 */
export function planLeaderChange(
  wholeRun: ObservedRun,
  leaderChange: LeaderChange,
  affected = wholeRun.load,
  label?: string,
): Storyline {
  const statuses = wholeRun.statuses.filter(({ group }) => group === leaderChange.successor.group);
  const run = { ...wholeRun, statuses };
  const resumedWrite = findFirstWriteAfter(run, leaderChange.successor);
  const lastWrite = findLastWriteBefore(run, leaderChange, resumedWrite?.operation);
  const item = getOperationItem((lastWrite ?? resumedWrite)?.operation);
  const outage = [
    ...buildFaultSteps({ ...run, load: affected }, leaderChange),
    ...buildElectionSteps(run, leaderChange),
  ].map((step, index, all) =>
    label && !resumedWrite && index === all.length - 1
      ? { ...step, text: `${step.text} Result: ${label}.` }
      : step,
  );
  // The key step is the new leader's last state if that lasts over a tenth of the outage. Otherwise
  // it is the fault, because detecting it took most of the time.
  const [first, last] = [outage[0], outage.at(-1)];
  const isWaitLong = last && first && (last.until - last.from) * 10 > last.until - first.from;
  const keyStep = isWaitLong ? last : first;
  return {
    about: "fail-over",
    title: formatTitle(run, leaderChange),
    ...(item && { item }),
    steps: [
      ...(lastWrite === undefined ? [] : [createStepFromPath(lastWrite.operation, lastWrite)]),
      ...outage.map((step) => (step === keyStep ? { ...step, isKey: true as const } : step)),
      ...(resumedWrite === undefined ? [] : [buildResumeStep(leaderChange, resumedWrite)]),
    ],
  };
}

function formatTitle(
  run: ObservedRun,
  { former, faults: [fault, other], standing, successor }: LeaderChange,
): string {
  const { role, as: leader } = successor;
  const earlierStatus = run.statuses.findLast(
    ({ role: other, from, look }) =>
      other === role && from < successor.from && (look === "standby" || look === "serving"),
  );
  const isSameNode = former?.role === role || earlierStatus?.look === "serving";
  const subject = isSameNode
    ? `the ${leader} resumed`
    : `a ${earlierStatus?.as ?? "replica"} took over`;
  if (fault === undefined || other !== undefined) return `How ${subject}`;
  // A takeover that had to wait for the end of the fault is not a response to it.
  if (!isSameNode && (standing[0] ?? successor).from >= fault.until)
    return `How writes resumed after the ${fault.label} ended`;
  const isLeaderHit = former !== undefined && fault.about === run.getMachine(former.role);
  const cause =
    isLeaderHit && fault.name === "crash" && !isSameNode
      ? `the ${leader} crashed`
      : `a ${fault.label}`;
  return `How ${subject} after ${cause}`;
}

/** A write that waited for the new leader is shown only from the end of its wait. */
function buildResumeStep(leaderChange: LeaderChange, write: TracedWrite): PlannedStep {
  const text = describeTimeSinceFault(leaderChange, write);
  const step = createStepFromPath(write.operation, write, { name: "writes resume", text });
  const from = Math.max(step.from, leaderChange.successor.from);
  return { ...step, from, messages: step.messages.filter(({ time }) => time >= from) };
}

interface TracedWrite extends RequestPath {
  readonly operation: Operation;
}

/** Maximum number of writes to examine when looking for one that passed through the leader. */
const maxCandidates = 100;
const maxSortedWrites = 1_000;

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
    .slice(0, maxSortedWrites)
    .sort((one, other) => one.completed! - other.completed!);
  // Writes that waited for the new leader finish first, but their paths start long before, so
  // prefer newer ones.
  const startedAfter = later.filter(({ invoked }) => invoked >= from);
  // In a large table, few writes go to this partition, but most retries do.
  const retries = later.filter(({ attempt }) => attempt > 0);
  const first = findWriteThrough(run, role, later);
  const preferred =
    findWriteThrough(run, role, startedAfter) ?? findWriteThrough(run, role, retries);
  // A much later write would overstate the outage.
  return preferred && !(first && preferred.until > first.until + 100_000) ? preferred : first;
}

/**
 * Finds the last write before the fault, preferably to the same item as the first write after it.
 */
function findLastWriteBefore(
  run: ObservedRun,
  { former, faults: [fault] }: LeaderChange,
  resumedWrite: Operation | undefined,
): TracedWrite | undefined {
  if (former === undefined || fault === undefined) return undefined;
  const earlier = run.load
    .filter((each) => isAcknowledgedWrite(each) && each.completed! < fault.from)
    .reverse();
  const sameItem = earlier.filter(targetsItem(getOperationItem(resumedWrite)));
  return (
    findWriteThrough(run, former.role, sameItem) ?? findWriteThrough(run, former.role, earlier)
  );
}

const describeTimeSinceFault = (
  { faults: [fault, other] }: LeaderChange,
  { operation }: TracedWrite,
): string =>
  fault === undefined || other !== undefined
    ? ""
    : ` This is ${lengthText(operation.completed! - fault.from)} after the fault began.`;

/** Builds the step for the fault, including the first request that it causes to be lost. */
function buildFaultSteps(
  run: ObservedRun,
  { former, faults, standing: candidateStatuses, successor }: LeaderChange,
): readonly PlannedStep[] {
  const [fault, other] = faults;
  if (fault === undefined || other !== undefined)
    return faults.map((each) => createFaultStep(each, run));
  const end = candidateStatuses[0]?.from ?? successor.from;
  const step = createFaultStep(fault, run);
  // An outage's election phase begins with the first suspicion, whichever replica has it.
  const early = run.statuses.find(
    ({ from, look }) => from > fault.from && from < end && ["dashed", "electing"].includes(look),
  );
  const attempt =
    early &&
    ` A first election attempt by ${run.getMachine(early.role)} after ${lengthText(early.from - fault.from)} does not restore service.`;
  const delay = `${attempt ?? ""} It takes ${lengthText(end - fault.from)} until ${run.getMachine(successor.role)} ${former?.role === successor.role ? "is back and starts to resume" : "starts to take over"}.`;
  const duringOutage = run.load.filter(({ invoked }) => invoked >= fault.from && invoked < end);
  const failed = duringOutage.slice(0, maxCandidates).filter(({ outcome }) => outcome !== "ok");
  for (const [index, path] of traceLostRequestPaths(failed, run).entries()) {
    if (!path.messages.some(({ kind }) => kind === "dropped")) continue;
    const operation = failed[index]!;
    const text = `${step.text} ${operation.process} sends a request${operation.key && ` for ${operation.key}`}, but this attempt is not served.${delay}`;
    return [{ ...step, ...path, text, client: operation.process, requests: [operation.request] }];
  }
  return [{ ...step, text: `${step.text}${delay}` }];
}
