/**
 * Chooses a storyline for a run and turns its steps into the animation (a `Film`) that a report
 * draws. The details are recorded by running the case again.
 *
 * In the recorded data, `copies` lists the changes to each replica's value of the item, and
 * `carried` lists the messages that propagate a write after it is acknowledged. A role's `part` is
 * "client", "keeper" (a replica) or "between" (an intermediary).
 */

import { lengthText } from "../../../../properties/number-text.ts";
import {
  type AnimationRecorder,
  getMessageId,
  recordAnimation,
} from "../../../../properties/recorders/animation-recorder.ts";
import type {
  Film,
  FilmRole,
  FilmStep,
  PartitionInterval,
  PropertyResult,
  ReplicaValueChange,
} from "../../../../properties/result.ts";
import { describeFault } from "../../../../sim/faults/describe-fault.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import type { Assembled } from "../assemble.ts";
import { toFaultBands } from "../fault-bands.ts";
import { planFailoverStoryline } from "./failover-storyline.ts";
import { planRoutineStoryline } from "./routine-storyline.ts";
import type { DescribedFault, ObservedRun, PlannedStep, Storyline } from "./storyline.ts";
import { planViolationStoryline } from "./violation-storyline.ts";

export interface AnimationPlan {
  readonly recorder: AnimationRecorder;
  /** The run must be repeated up to this time. */
  readonly until: number;
  film(): Film;
}

/**
 * Recording starts this long before the first step, so that replica contents are known by then, in
 * µs.
 */
const leadTime = 100_000;

/** Maximum index lag that the animation waits for, in µs. */
const maxPropagationWait = 1_000_000;

/** Returns undefined if the run has nothing to animate. */
export function planAnimation(
  seen: Omit<ObservedRun, "faults">,
  properties: readonly PropertyResult[],
  assembled: Assembled,
): AnimationPlan | undefined {
  const run = { ...seen, faults: listDescribedFaults(assembled) };
  const storyline =
    planViolationStoryline(run, properties) ??
    planFailoverStoryline(run) ??
    planRoutineStoryline(run);
  if (storyline === undefined) return undefined;
  const { steps, item } = storyline;
  const from = Math.min(...steps.map((step) => step.from)) - leadTime;
  const writeSentAt = storyline.about === "requests" ? steps[0]!.from : undefined;
  const last = Math.max(...steps.map((step) => step.until)) + maxReplicaDelay;
  const until = writeSentAt === undefined ? last : Math.max(last, writeSentAt + maxPropagationWait);
  const messages = new Set(steps.flatMap((step) => step.messages.map(getMessageKey)));
  const wanted = {
    from,
    until,
    messages,
    ...(item && { item }),
    ...(writeSentAt !== undefined && { after: writeSentAt }),
  };
  const recorder = recordAnimation(wanted, assembled.system, assembled.placements);
  return { recorder, until, film: () => buildAnimation(storyline, recorder, run, assembled) };
}

const getMessageKey = ({ event, time, peer = "", role = "", label }: TraceRecord): string =>
  getMessageId(event, time, peer, role, label);

function buildAnimation(
  { about, title, steps, item }: Storyline,
  { copies, leases, messages, carried }: AnimationRecorder,
  { statuses }: ObservedRun,
  assembled: Assembled,
): Film {
  const planned = steps.map(
    ({ messages: wanted, ...step }: PlannedStep, index): FilmStep => ({
      ...step,
      until: extendToReplicaUpdates(step.until, steps[index + 1]?.from, copies),
      messages: wanted.flatMap((each) => messages.get(getMessageKey(each)) ?? []),
    }),
  );
  const drawn = [...planned, ...buildPropagationStep(planned[0]!, carried)].sort(
    (one, other) => one.from - other.from,
  );
  const roles = selectAnimatedRoles(drawn, { copies, statuses }, assembled);
  const names = new Set(roles.map(({ role }) => role));
  const [first, last] = [drawn[0]!.from, drawn.at(-1)!.until];
  return {
    about,
    title,
    steps: drawn,
    roles,
    ...(item && { item: item.key }),
    statuses: statuses.filter(
      ({ role, from, until }) => names.has(role) && from <= last && until >= first,
    ),
    copies: keepSamplesInSteps(copies, drawn),
    leases: keepSamplesInSteps(leases, drawn),
    cuts: listPartitions(roles, assembled),
  };
}

/** Builds the step that shows how a write propagates after it is acknowledged. */
function buildPropagationStep(
  { from: sentAt }: FilmStep,
  messages: AnimationRecorder["carried"],
): readonly FilmStep[] {
  const last = messages.at(-1);
  if (last === undefined) return [];
  const text = `The write propagates to ${last.to}, which receives it ${lengthText(last.arrivedAt - sentAt)} after the client sent it.`;
  const name = messages[0]!.kind.replaceAll("-", " ");
  return [{ name, text, from: messages[0]!.sentAt, until: last.arrivedAt, messages, requests: [] }];
}

/** Lists the run's faults with their descriptions, in order of start time. */
function listDescribedFaults({ faults, schedule, phases }: Assembled): readonly DescribedFault[] {
  const described = faults.map((fault, index) => [fault, describeFault(schedule[index]!)] as const);
  return described
    .flatMap(([fault, words]) =>
      toFaultBands([fault], phases.loadEnds).map((band) => ({ ...band, words })),
    )
    .sort((one, other) => one.from - other.from);
}

/** Keeps the samples taken during a step, plus each role's latest sample before the step. */
function keepSamplesInSteps<Sample extends { readonly at: number; readonly role: string }>(
  seen: readonly Sample[],
  steps: readonly FilmStep[],
): readonly Sample[] {
  const needed = new Set<Sample>();
  for (const { from, until } of steps) {
    const before = new Map<string, Sample>();
    for (const each of seen) {
      if (each.at <= from) before.set(each.role, each);
      else if (each.at <= until) needed.add(each);
    }
    for (const each of before.values()) needed.add(each);
  }
  return seen.filter((each) => needed.has(each));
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

/** If more roles than this have a status, those without a replica of the item are omitted. */
const maxRolesWithStatus = 6;
const maxReplicas = 9;

function listReplicaRoles(
  copies: readonly ReplicaValueChange[],
  rolesWithStatus: ReadonlySet<string>,
): ReadonlySet<string> {
  return new Set([
    ...copies.map(({ role }) => role),
    ...(rolesWithStatus.size > maxRolesWithStatus ? [] : rolesWithStatus),
  ]);
}

function selectAnimatedRoles(
  steps: readonly FilmStep[],
  { copies, statuses }: Pick<Film, "copies" | "statuses">,
  { placements, deployment, clientGroups }: Assembled,
): readonly FilmRole[] {
  const messageRoles = steps.flatMap(({ messages }) =>
    messages.flatMap(({ from, to }) => [from, to]),
  );
  const rolesWithStatus = new Set(statuses.map(({ role }) => role));
  const all = listReplicaRoles(copies, rolesWithStatus);
  const holdingItem = new Set(
    copies.flatMap(({ role, text }) => (text === "nothing" ? [] : [role])),
  );
  // If there are too many, keep only the roles that hold the item or take part in a message.
  const replicas =
    all.size <= maxReplicas
      ? all
      : new Set([...all].filter((role) => holdingItem.has(role) || messageRoles.includes(role)));
  const participants = new Set([...replicas, ...messageRoles]);
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const clients = new Set(
    clientGroups.flatMap((group) => group.clients.map(({ address }) => address as string)),
  );
  return placements
    .filter(({ address }) => participants.has(address))
    .map(({ address, machine }) => ({
      role: address,
      machine,
      zone: zones.get(machine) ?? "",
      part: clients.has(address)
        ? "client"
        : replicas.has(address) || rolesWithStatus.has(address)
          ? "keeper"
          : "between",
    }));
}

/**
 * A partition's groups list zones or machines. A machine that is listed by name overrides the group
 * of its zone.
 */
function listPartitions(
  roles: readonly FilmRole[],
  { schedule, phases }: Assembled,
): readonly PartitionInterval[] {
  return schedule.flatMap((spec) => {
    if (spec.kind !== "cut" || spec.from >= phases.loadEnds) return [];
    const { groups, from } = spec;
    const findSide = ({ machine, zone }: FilmRole): number => {
      const machineGroup = groups.findIndex((group) => group.includes(machine));
      return machineGroup === -1 ? groups.findIndex((group) => group.includes(zone)) : machineGroup;
    };
    const sides = groups.map((_, side) =>
      roles.filter((role) => findSide(role) === side).map(({ role }) => role),
    );
    return [{ from, until: Math.min(spec.until, phases.loadEnds), groups: sides }];
  });
}
