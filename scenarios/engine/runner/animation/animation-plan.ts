/**
 * Chooses a storyline for a run and turns its steps into the animation that a report
 * draws. Its details come from a replay.
 *
 * In the recorded data, `copies` lists the changes to each replica's value of the item, and
 * `carried` lists the messages that propagate a write after it is acknowledged. A role's `part` is
 * "client", "keeper" (a replica) or "between" (an intermediary).
 */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import {
  type AnimationRecorder,
  getMessageId,
  recordAnimation,
} from "../../../../properties/recorders/animation-recorder.ts";
import type {
  Animation,
  AnimationRole,
  AnimationStep,
  PartitionInterval,
  ReplicaValueChange,
} from "../../../../properties/results/animation.ts";
import { toDisplayName } from "../../../../properties/results/display-names.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import { describeFault } from "../../../../sim/faults/schedule.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import { describeFaultBands, groupByBand } from "../evaluate/fault-bands.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { mergeHosts, selectAnimatedRoles } from "./animated-roles.ts";
import { planFailoverStoryline } from "./failover-storyline.ts";
import { addOperatorSteps } from "./fault-step.ts";
import { maxLogChanges, maxStateChanges, thinCopies, thinSamples, thinStatuses } from "./frames.ts";
import { type AnimationSubject, planIncidentStoryline } from "./incident-storyline.ts";
import { applyTime, buildPropagationSteps } from "./propagation-steps.ts";
import { planRoutineStoryline } from "./routine-storyline.ts";
import { addEvents, describeQuorumLoss } from "./step-events.ts";
import type { DescribedFault, ObservedRun, PlannedStep, Storyline } from "./storyline.ts";
import { planViolationStoryline } from "./violation-storyline.ts";

export interface AnimationPlan {
  readonly recorder: AnimationRecorder;
  /** The run must be repeated up to this time. */
  readonly until: number;
  film(): Animation;
}

/**
 * Recording starts this long before the first step, so that replica contents are known by then, in
 * µs.
 */
const leadTime = 100_000;

/** Returns undefined if the subject, or without one the whole run, has nothing to animate. */
export function planAnimation(
  observed: Omit<ObservedRun, "faults" | "allFaults" | "operatorSteps" | "getMachine">,
  properties: readonly PropertyResult[],
  assembled: Assembled,
  subject?: AnimationSubject,
): AnimationPlan | undefined {
  const machines = new Map<string, string>(
    assembled.placements.map(({ address, machine }) => [address, machine]),
  );
  const getMachine = (role: string): string => machines.get(role) ?? role;
  const operatorSteps = (assembled.steps ?? []).filter(({ isDisabled }) => !isDisabled);
  const [bands, test] = [groupByBand(assembled), subject?.incident.cause.test];
  const allFaults = describeFaults(bands, assembled);
  const causes = bands.length > 1 && test?.faults.map((band) => bands[band]!);
  const faults = causes ? describeFaults(causes, assembled) : allFaults;
  const isCauseOpen = test === undefined && bands.length > 1;
  const run = { ...observed, faults, allFaults, isCauseOpen, operatorSteps, getMachine };
  const violationAt = properties.find(({ verdict, at }) => verdict === "broken" && at)?.at;
  const chosen = subject
    ? planIncidentStoryline(run, properties, subject)
    : (planViolationStoryline(run, properties) ??
      planFailoverStoryline(run, violationAt) ??
      planRoutineStoryline(run));
  if (chosen === undefined || chosen.steps.length === 0) return undefined;
  const storyline = addOperatorSteps(chosen, run);
  const { steps, item, propagation } = storyline;
  const from = Math.min(...steps.map((step) => step.from)) - leadTime;
  const ends = steps.flatMap((step) => [step.until, ...step.messages.map(({ time }) => time)]);
  const last = Math.max(...ends) + maxReplicaDelay;
  const until = Math.max(last, (propagation?.until ?? 0) + (propagation?.isKey ? applyTime : 0));
  const shown = steps.map((step) => ({ from: step.from, until: step.until + maxReplicaDelay }));
  const writes = propagation?.writes ?? [];
  const messages = new Set(steps.flatMap((step) => step.messages.map(getMessageKey)));
  const scope = {
    from,
    until,
    messages,
    ...(item && { item }),
    remoteItems: writes.flatMap((write) => (write.item?.table === item?.table ? [] : write.item!)),
    ...(propagation ? { after: Math.min(...writes.map(({ invoked }) => invoked)) } : { shown }),
  };
  const recorder = recordAnimation(scope, assembled.system, assembled.placements);
  return { recorder, until, film: () => buildAnimation(storyline, recorder, run, assembled) };
}

const getMessageKey = ({ event, time, peer = "", role = "", label, cause }: TraceRecord): string =>
  getMessageId(event, time, peer, role, label, cause);

function buildAnimation(
  storyline: Storyline,
  details: AnimationRecorder,
  run: ObservedRun,
  assembled: Assembled,
): Animation {
  const { about, title, item } = storyline;
  const { copies, leases, logs = [] } = details;
  const { allSteps, groups } = buildSteps(storyline, details, run, assembled);
  const [first, last] = [allSteps[0]!.from, Math.max(...allSteps.map(({ until }) => until))];
  const statuses = run.statuses.filter(({ group }) => group === undefined || groups.has(group));
  const participants = selectAnimatedRoles(allSteps, { copies, statuses }, assembled);
  const { steps, roles } = mergeHosts(numberRepeatedNames(allSteps), participants);
  const names = new Set(roles.map(({ role }) => role));
  const isDrawn = ({ role }: { readonly role: string }): boolean => names.has(role);
  const drawnLogs = logs.filter(isDrawn).sort((one, other) => one.at - other.at);
  const film = {
    about,
    title,
    steps,
    roles,
    ...(item && { item: item.key }),
    statuses: thinStatuses(keepStatuses(run.statuses.filter(isDrawn), first, last), steps),
    copies: thinCopies(copies.filter(isDrawn), steps, run.load),
    leases: thinSamples(leases.filter(isDrawn), steps, maxStateChanges),
    ...(drawnLogs.length > 0 && { logs: thinSamples(drawnLogs, steps, maxLogChanges) }),
    cuts: listPartitions(roles, assembled),
  };
  const captioned = explainInitialValue(film, run).map((step) => {
    // In a global table, an item's name starts with the ID of its Region.
    const text = step.text.replace(/\w+(?=:\S)/g, (id) => toDisplayName(id, assembled.regions));
    const write = step.isKey && storyline.blockedWrite;
    const reason = write ? describeQuorumLoss(write, { ...film, statuses }) : "";
    return addEvents({ ...step, text: text + reason }, film);
  });
  return { ...film, steps: captioned };
}

/** Items that exist before the workload may have the value -1, which looks like an error. */
function explainInitialValue(
  { steps, copies }: Animation,
  { load }: ObservedRun,
): readonly AnimationStep[] {
  const isInitial =
    copies.some(({ text }) => text === "-1") &&
    !load.some(({ argument, parts }) => parts !== undefined || Number(argument) < 0);
  const text = `${steps[0]!.text} The value -1 stands for the item as it was before the run.`;
  return isInitial ? steps.with(0, { ...steps[0]!, text }) : steps;
}

/** Returns the steps with their recorded messages, and the replication groups that take part. */
function buildSteps(
  { steps: unsorted, propagation }: Storyline,
  details: AnimationRecorder,
  run: ObservedRun,
  { placements, system }: Assembled,
) {
  const getStore = (role: string): string | undefined => {
    const placement = placements.find(({ address }) => address === role);
    return placement && (getSystemChecks(system).stores ?? (() => "table"))(placement);
  };
  const arrivals = propagation ? buildPropagationSteps(propagation, details, run, getStore) : [];
  const planned = unsorted
    .toSorted((one, other) => one.from - other.from)
    .map((step, index, all) => ({
      ...step,
      until: extendToReplicaUpdates(step.until, all[index + 1]?.from, details.copies),
      messages: step.messages.flatMap((each) => details.messages.get(getMessageKey(each)) ?? []),
    }));
  const steps: (AnimationStep & Pick<PlannedStep, "group">)[] = [...planned, ...arrivals];
  // Only the elections on the path of a propagated write concern it.
  const essential = steps.filter(({ group }) => !(propagation && group));
  const roles = new Set([
    ...essential.flatMap(({ messages }) => messages.flatMap(({ from, to }) => [from, to])),
    ...details.copies.flatMap(({ role, text }) => (text === "nothing" ? [] : role)),
  ]);
  const members = run.statuses.filter(({ role }) => roles.has(role));
  const groups = new Set([...members, ...essential].map(({ group }) => group));
  const keyStep = arrivals.findLast(({ isKey }) => isKey) ?? steps.find(({ isKey }) => isKey);
  const allSteps = steps
    .filter(({ group }) => groups.has(group))
    .map((step): AnimationStep => {
      const { group: _, isKey: __, ...rest } = step;
      // A connection reports a drop long after it happens, so end the message with its step.
      const messages = step.messages.map((each) =>
        each.fate === "dropped" && each.arrivedAt > step.until
          ? { ...each, arrivedAt: step.until }
          : each,
      );
      return { ...rest, messages, ...(step === keyStep && { isKey: true }) };
    });
  return { allSteps: allSteps.sort((one, other) => one.from - other.from), groups };
}

/** Keeps the statuses shown, plus each role's last stable one, which labels a role that is down. */
function keepStatuses(
  statuses: Animation["statuses"],
  first: number,
  last: number,
): Animation["statuses"] {
  const earlierStable = statuses.filter(
    ({ until, look }) => until < first && (look === "serving" || look === "standby"),
  );
  return [
    ...new Map(earlierStable.map((status) => [status.role, status])).values(),
    ...statuses.filter(({ from, until }) => from <= last && until >= first),
  ];
}

/** Turns "read, read" into "first read, second read". */
function numberRepeatedNames(steps: readonly AnimationStep[]): readonly AnimationStep[] {
  return steps.map((step) => {
    const sameName = steps.filter(({ name }) => name === step.name);
    const ordinal = ["first", "second", "third", "fourth"][sameName.indexOf(step)] ?? "next";
    if (sameName.length === 1) return step;
    return { ...step, name: `${ordinal} ${step.name}` };
  });
}

/** Lists the run's faults with their descriptions, in order of start time. */
/** A fault on several machines is one step, which its band describes. */
function describeFaults(
  groups: ReturnType<typeof groupByBand>,
  assembled: Assembled,
): readonly DescribedFault[] {
  return groups
    .flatMap((schedule) =>
      describeFaultBands({ ...assembled, schedule }).map((band) =>
        schedule.length > 1
          ? { ...band, words: band.summary!, isShared: true }
          : { ...band, words: describeFault(schedule[0]!) },
      ),
    )
    .sort((one, other) => one.from - other.from);
}

/** Other replicas may apply a write up to this long after it is acknowledged, in µs. */
const maxReplicaDelay = 3_000;

function extendToReplicaUpdates(
  until: number,
  next: number | undefined,
  copies: readonly ReplicaValueChange[],
): number {
  const end = Math.min(next ?? Number.POSITIVE_INFINITY, until + maxReplicaDelay);
  return Math.max(until, ...copies.flatMap(({ at }) => (at > until && at < end ? [at] : [])));
}

/**
 * A partition's groups list zones or machines. A machine that is listed by name overrides the group
 * of its zone.
 */
function listPartitions(
  roles: readonly AnimationRole[],
  { schedule, phases }: Assembled,
): readonly PartitionInterval[] {
  return schedule.flatMap((spec) => {
    if (spec.kind !== "cut" || spec.from >= phases.loadEnds) return [];
    const { groups, from } = spec;
    const findSide = ({ machine, zone }: AnimationRole): number => {
      const machineGroup = groups.findIndex((group) => group.includes(machine));
      return machineGroup === -1 ? groups.findIndex((group) => group.includes(zone)) : machineGroup;
    };
    const sides = groups.map((_, side) =>
      roles.filter((role) => findSide(role) === side).map(({ role }) => role),
    );
    return [{ from, until: Math.min(spec.until, phases.loadEnds), groups: sides }];
  });
}
