/**
 * Records the leaders of each replication group, and the phases of each failover. An epoch is a
 * ballot or term. A takeover is a leader starting to serve in a new epoch, and it is a failover if
 * the machine differs from that of the previous leader.
 */

import type { Observer } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import { getStepSelection } from "../../sim/kernel/subscription.ts";
import type { RoleStatus, SystemChecks } from "../contracts/system-checks.ts";
import type { LeadershipFacts } from "../results/case-facts.ts";
import type { FailoverPhases } from "../results/incident.ts";

export interface LeadershipRecorder {
  readonly observer: Observer;
  /** Returns undefined if no role served in an epoch, as in a leaderless system. */
  summarize(): LeadershipFacts | undefined;
  /**
   * Divides an outage into phases, or returns undefined if no failover ended it.
   *
   * @param group the replication group that was unavailable, if it was only one
   * @param resumedAt when a write was next served. The last failed write can precede the takeover.
   */
  explain(
    from: number,
    until: number,
    group?: string,
    resumedAt?: number,
  ): FailoverPhases | undefined;
}

type SeparationTest = (one: string, other: string, time: number) => boolean;

type Leader = { readonly machine: string; readonly epoch: number; steppedDownAt?: number };

interface Group {
  readonly name: string;
  /** The epoch in which the group was first seen. It is above 0 if the run started with a leader. */
  readonly firstEpoch: number;
  leader?: Leader;
  /** The times at which replicas began an election since the last takeover. */
  electionStarts: number[];
  readonly machines: Set<string>;
  /** When a fault last ended while no running machine could reach a majority of the group. */
  majorityReturned?: number;
}

interface Replica {
  readonly role: AnyRole | undefined;
  status?: RoleStatus;
  elected?: { readonly at: number; readonly activity: string };
}

interface Takeover {
  readonly group: string;
  readonly machine: string;
  readonly at: number;
  readonly isFailover: boolean;
  readonly electionStarts: readonly number[];
  readonly majorityReturned: number | undefined;
  readonly steppedDownAt: number | undefined;
  readonly elected: Replica["elected"];
  /** The times at which the leader stopped waiting for other replicas. */
  readonly replicatedAt: number[];
}

interface LeaderLog {
  /** The machines that led at the start. */
  readonly first: Set<string>;
  readonly takeovers: Takeover[];
  readonly faultStarts: number[];
}

/**
 * @param roles the roles that may have a status
 * @param loadEnds the run heals all faults at this time, so later elections are not reported
 * @param areSeparated true if a network partition lies between two machines at that time
 */
export function recordLeadership(
  { status: readStatus, member }: SystemChecks,
  roles: readonly AnyRole[],
  loadEnds = Number.POSITIVE_INFINITY,
  areSeparated: SeparationTest = () => false,
): LeadershipRecorder {
  const watches = member === undefined ? roles : [member.role];
  const replicas = new WeakMap<object, Replica>();
  const groups = new Map<string, Group>();
  const log: LeaderLog = { first: new Set(), takeovers: [], faultStarts: [] };
  const { first, takeovers, faultStarts } = log;
  const { onMachine, onRepair } = watchMajorities(groups, areSeparated);
  let title: string | undefined;

  const onStep: Observer["onStep"] = (step, { now }) => {
    const { actor } = step;
    let replica = replicas.get(actor);
    if (replica === undefined) {
      replica = { role: watches.find((role) => step.by(role) !== undefined) };
      replicas.set(actor, replica);
    }
    const before = replica.status;
    const status = replica.role && readStatus?.(replica.role, actor.state);
    if (status?.epoch === undefined || isSameStatus(before, status)) return;
    replica.status = status;
    const name = member?.group(actor.state) ?? status.group ?? "";
    const group = groups.get(name) ?? createGroup(name, status.epoch.number);
    groups.set(name, group);
    group.machines.add(actor.machine);
    if (actor.machine === group.leader?.machine) {
      if (status.state === "serving") delete group.leader.steppedDownAt;
      else group.leader.steppedDownAt ??= now;
    }
    if (status.state === "serving") {
      title = status.text;
      recordLeader(
        log,
        group,
        { machine: actor.machine, epoch: status.epoch.number },
        now,
        replica,
      );
      const takeover = before?.awaitsReplicas && takeovers.findLast((each) => each.group === name);
      if (takeover?.machine === actor.machine) takeover.replicatedAt.push(now);
    } else if (status.state === "electing" && actor.machine !== group.leader?.machine) {
      group.electionStarts.push(now);
    }
    if (status.afterElection === undefined) delete replica.elected;
    else replica.elected ??= { at: now, activity: status.afterElection };
  };

  return {
    observer: {
      watches,
      ...(readStatus && {
        onStep,
        subscriptions: getStepSelection(readStatus).subscriptions ?? [],
      }),
      onMachine,
      onFault(_fault, phase, now) {
        if (phase === "begin") faultStarts.push(now);
        else onRepair(now);
      },
    },
    summarize: () =>
      title === undefined
        ? undefined
        : {
            title,
            first: [...first],
            takeovers: takeovers
              .filter(({ at }) => at < loadEnds)
              .map(({ machine, at }) => ({ machine, at })),
            failovers: takeovers.filter(({ isFailover, at }) => isFailover && at < loadEnds).length,
          },
    explain: (from, until, group, resumedAt = until) =>
      explainOutage(takeovers, from, until, group) ??
      explainOutage(takeovers, from, until, group, resumedAt),
  };
}

function recordLeader(
  { first, takeovers, faultStarts }: LeaderLog,
  group: Group,
  leader: Leader,
  at: number,
  { elected }: Replica,
): void {
  const { leader: previous, name, firstEpoch, electionStarts, majorityReturned } = group;
  const { machine, epoch } = leader;
  if (previous !== undefined && epoch <= previous.epoch) return;
  group.leader = leader;
  group.electionStarts = [];
  // An idle leader takes no step, so it can fail without ever having been seen.
  const hadUnseenLeader = faultStarts.length > 0 && firstEpoch > 0 && epoch > firstEpoch;
  if (previous === undefined && !hadUnseenLeader) return void first.add(machine);
  const isFailover = previous?.machine !== machine;
  const election = {
    electionStarts,
    majorityReturned,
    elected,
    steppedDownAt: previous?.steppedDownAt,
  };
  takeovers.push({ group: name, machine, at, isFailover, ...election, replicatedAt: [] });
}

function explainOutage(
  takeovers: readonly Takeover[],
  from: number,
  until: number,
  group?: string,
  latest = until,
): FailoverPhases | undefined {
  const during = takeovers.filter(
    (each) => each.at > from && each.at <= latest && (group ?? each.group) === each.group,
  );
  const takeover = during.at(-1);
  // The phases of one failover do not explain an outage that outlasted an earlier one.
  if (during.some((each) => each !== takeover && each.group === takeover?.group)) return undefined;
  // If the old leader returned, the outage lasted as long as its fault.
  return takeover?.isFailover ? divideOutage(takeover, from, until) : undefined;
}

const createGroup = (name: string, firstEpoch: number): Group => ({
  name,
  firstEpoch,
  electionStarts: [],
  machines: new Set(),
});

function watchMajorities(groups: ReadonlyMap<string, Group>, areSeparated: SeparationTest) {
  const down = new Set<string>();
  const onRepair = (now: number): void => {
    for (const group of groups.values()) {
      const running = [...group.machines].filter((each) => !down.has(each));
      const reachesMajority = (one: string) =>
        2 * running.filter((other) => !areSeparated(one, other, now - 1)).length >
        group.machines.size;
      if (!running.some(reachesMajority)) group.majorityReturned = now;
    }
  };
  const onMachine: Observer["onMachine"] = (machine, change, now) => {
    if (change === "crash" || change === "pause") down.add(machine);
    if ((change !== "restart" && change !== "resume") || !down.has(machine)) return;
    onRepair(now);
    down.delete(machine);
  };
  return { onMachine, onRepair };
}

const isSameStatus = (one: RoleStatus | undefined, other: RoleStatus): boolean =>
  one === other ||
  (one?.text === other.text &&
    one.afterElection === other.afterElection &&
    one.awaitsReplicas === other.awaitsReplicas &&
    one.epoch?.number === other.epoch?.number);

function divideOutage(
  {
    at: servedAt,
    electionStarts,
    elected,
    majorityReturned = 0,
    replicatedAt,
    steppedDownAt,
  }: Takeover,
  from: number,
  until: number,
): FailoverPhases {
  const wonAt = Math.max(from, elected?.at ?? servedAt);
  const suspectedAt = electionStarts.find((time) => time >= from && time <= wonAt) ?? from;
  const clip = (time: number) => Math.min(time, until);
  const [detectedAt, electedAt, at] = [clip(suspectedAt), clip(wonAt), clip(servedAt)];
  const withoutMajority =
    majorityReturned > wonAt ? 0 : Math.max(0, clip(majorityReturned) - detectedAt);
  const replication = (replicatedAt.findLast((time) => time <= until) ?? at) - at;
  const leaderless = detectedAt - Math.max(from, steppedDownAt ?? detectedAt);
  return {
    detection: detectedAt - from,
    ...(leaderless > 0 && { leaderless }),
    ...(withoutMajority > 0 && { withoutMajority }),
    election: electedAt - detectedAt - withoutMajority,
    takeover: at - electedAt,
    takeoverActivity: elected?.activity ?? "taking over",
    ...(replication > 0 && { replication }),
    retries: until - at - replication,
    ...(servedAt > until && { remaining: servedAt - until }),
  };
}
