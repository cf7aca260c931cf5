/**
 * Records the leaders of each replication group, and the statuses that explain its outages. An epoch
 * is a ballot or term. A takeover is a leader starting to serve in a new epoch, and it is a failover
 * if the machine differs from that of the previous leader.
 */

import type { Fault } from "../../sim/kernel/fault.ts";
import type { MachineChange, Observer } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import { getStepSelection } from "../../sim/kernel/subscription.ts";
import type { RoleStatus, SystemChecks } from "../contracts/system-checks.ts";
import type { LeadershipFacts } from "../results/case-facts.ts";
import type {
  FailoverPhases,
  OutageCause,
  OutageFacts,
  OutageReason,
} from "../results/incident.ts";
import { listLeaderlessCauses } from "./leaderless-causes.ts";
import {
  detectorReasons,
  type FaultLog,
  type GroupLog,
  isLeading,
  listCauses,
  type ObservedOutage,
  type StatusChange,
  type Takeover,
} from "./outage-causes.ts";

export interface LeadershipRecorder {
  readonly observer: Observer;
  /** Returns undefined if no role served in an epoch, as in a leaderless system. */
  summarize(): LeadershipFacts | undefined;
  /** Returns nothing if the system records no reasons. */
  explain(outage: ObservedOutage): Pick<OutageFacts, "causes" | "phases">;
}

interface Group extends GroupLog {
  /** The epoch in which the group was first seen. It is above 0 if the run started with a leader. */
  readonly firstEpoch: number;
  leader?: { readonly machine: string; readonly epoch: number };
}

interface Replica {
  readonly role: AnyRole | undefined;
  status?: RoleStatus;
}

interface Network {
  /** True if a network partition lies between two machines at that time. */
  readonly areSeparated?: FaultLog["areSeparated"];
  /** Returns the machine of a client, or of a role that has taken no step. */
  readonly locate?: (address: string) => string | undefined;
  /** The machines of a leaderless system's coordinators. */
  readonly servers?: readonly string[];
}

/**
 * @param roles the roles that may have a status
 * @param loadEnds the run heals all faults at this time, so later elections are not reported
 */
export function recordLeadership(
  { status: readStatus, member, outageReasons }: SystemChecks,
  roles: readonly AnyRole[],
  loadEnds = Number.POSITIVE_INFINITY,
  { areSeparated = () => false, locate, servers = [] }: Network = {},
): LeadershipRecorder {
  const watches = member === undefined ? roles : [member.role];
  const replicas = new WeakMap<object, Replica>();
  const machines = new Map<string, string>();
  const groups = new Map<string, Group>();
  /** The machines that led at the start. */
  const first = new Set<string>();
  const takeovers: (Takeover & { readonly group: Group })[] = [];
  const { onMachine, onFault, ...faultLog } = recordFaults();
  const faults: FaultLog = {
    ...faultLog,
    areSeparated,
    locate: (address) => machines.get(address) ?? locate?.(address) ?? address,
  };
  const marks: { readonly at: number; readonly reason: OutageReason }[] = [];
  let title: string | undefined;

  const recordLeader = (group: Group, machine: string, epoch: number, at: number): void => {
    const { leader: previous, firstEpoch } = group;
    if (previous !== undefined && epoch <= previous.epoch) return;
    group.leader = { machine, epoch };
    // An idle leader takes no step, so it can fail without ever having been seen.
    const hadUnseenLeader = faults.changes.length > 0 && firstEpoch > 0 && epoch > firstEpoch;
    if (previous === undefined && !hadUnseenLeader) return void first.add(machine);
    const takeover = { group, machine, at, isFailover: previous?.machine !== machine };
    takeovers.push(takeover);
    group.takeovers.push(takeover);
  };

  const onStep: Observer["onStep"] = (step, { now }) => {
    const { actor } = step;
    let replica = replicas.get(actor);
    if (replica === undefined) {
      replica = { role: watches.find((role) => step.by(role) !== undefined) };
      replicas.set(actor, replica);
      machines.set(actor.address, actor.machine);
    }
    const status = replica.role && readStatus?.(replica.role, actor.state, actor.clock);
    if (status?.epoch === undefined || isSameStatus(replica.status, status)) return;
    replica.status = status;
    const [{ machine }, epoch] = [actor, status.epoch.number];
    const name = member?.group(actor.state) ?? status.group ?? "";
    if (!groups.has(name))
      groups.set(name, { firstEpoch: epoch, statuses: new Map(), tenures: [], takeovers: [] });
    const group = groups.get(name)!;
    if (!group.statuses.has(machine)) group.statuses.set(machine, []);
    appendStatus(group.statuses.get(machine)!, status, now);
    if (isLeading(status) && epoch > (group.tenures.at(-1)?.epoch ?? -1))
      group.tenures.push({ at: now, machine, epoch });
    if (status.state !== "serving") return;
    title = status.text;
    recordLeader(group, machine, epoch, now);
  };

  return {
    observer: {
      watches,
      ...(readStatus && {
        onStep,
        subscriptions: getStepSelection(readStatus).subscriptions ?? [],
      }),
      ...(outageReasons && {
        onMark(_from: string, name: string, at: number): void {
          if (Object.hasOwn(outageReasons, name)) marks.push({ at, reason: outageReasons[name]! });
        },
      }),
      onMachine,
      onFault,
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
    explain(outage) {
      const { from, until, resumedBy } = outage;
      const listDuring = <Each extends Takeover>(all: readonly Each[]) => {
        const during = all.filter(({ at }) => at > from && at <= (resumedBy ?? until));
        return during.some(({ at }) => at <= until)
          ? during.filter(({ at }) => at <= until)
          : during;
      };
      const group =
        groups.get(outage.group ?? "") ??
        (groups.size === 1 ? [...groups.values()][0] : listDuring(takeovers).at(-1)?.group);
      if (group === undefined) {
        const coordinators = outageReasons && { machines: servers, marks, reasons: outageReasons };
        return coordinators ? { causes: listLeaderlessCauses(coordinators, faults, outage) } : {};
      }
      const causes = listCauses(group, faults, outage);
      // The phases of one failover do not describe an outage that outlasted an earlier one.
      const [takeover, second] = listDuring(group.takeovers);
      return takeover?.isFailover && second === undefined && resumedBy !== undefined
        ? { causes, phases: sumPhases(causes, takeover.at - until) }
        : { causes };
    },
  };
}

/** Every write waits for a disk and for replicas, so a shorter wait, in µs, is not recorded. */
const minWait = 50_000;

function appendStatus(changes: StatusChange[], status: RoleStatus, at: number): void {
  const last = changes.at(-1);
  const isWaiting =
    last?.status.state === "serving" && (last.status.obstacle ?? last.status.awaitsReplicas);
  if (isWaiting && at - last.at < minWait && changes.at(-2)?.status.state === "serving")
    changes.pop();
  if (!isSameStatus(changes.at(-1)?.status, status)) changes.push({ at, status });
}

const isSameStatus = (one: RoleStatus | undefined, other: RoleStatus): boolean =>
  one === other ||
  (one?.text === other.text &&
    one.afterElection === other.afterElection &&
    one.awaitsReplicas === other.awaitsReplicas &&
    one.obstacle === other.obstacle &&
    one.epoch?.number === other.epoch?.number &&
    one.quorum?.size === other.quorum?.size &&
    areEqual(one.quorum?.members, other.quorum?.members) &&
    areEqual(one.concerns, other.concerns) &&
    areEqual(one.rules?.voters, other.rules?.voters));

const areEqual = (one: readonly string[] | undefined, other: readonly string[] | undefined) =>
  one === other || one?.join() === other?.join();

function recordFaults() {
  const changes: number[] = [];
  const events = new Map<string, { readonly change: MachineChange; readonly at: number }[]>();
  return {
    changes,
    onFault: (_fault: Fault, _phase: "begin" | "end", now: number) => void changes.push(now),
    onMachine(machine: string, change: MachineChange, at: number): void {
      if (change === "wipe") return;
      changes.push(at);
      events.set(machine, [...(events.get(machine) ?? []), { change, at }]);
    },
    isDown(machine: string, time: number): boolean {
      const change = events.get(machine)?.findLast(({ at }) => at <= time)?.change;
      return change === "crash" || change === "pause";
    },
    hasCrashed: (machine: string, from: number, until: number): boolean =>
      (events.get(machine) ?? []).some(
        ({ change, at }) => change === "crash" && at >= from && at <= until,
      ),
  };
}

function sumPhases(causes: readonly OutageCause[], remaining: number): FailoverPhases {
  const sum = (...reasons: readonly OutageReason[]): number =>
    causes
      .filter(({ reason }) => reasons.includes(reason))
      .reduce((total, { from, until }) => total + until - from, 0);
  const required = {
    detection: sum(...detectorReasons),
    election: sum("election"),
    takeover: sum("takeover"),
    retries: sum("retries", "client-isolation"),
  };
  const optional = {
    withoutMajority: sum("no-majority", "lock-service", "all-down"),
    replication: sum("replication", "write-quorum", "synchronous-standby"),
  };
  const other = Object.values({ ...required, ...optional }).reduce(
    (rest, length) => rest - length,
    sum(...causes.map(({ reason }) => reason)),
  );
  const extras = { ...optional, leaderless: sum("leaderless"), other, remaining };
  return {
    ...required,
    takeoverActivity: causes.findLast(({ activity }) => activity)?.activity ?? "taking over",
    ...Object.fromEntries(Object.entries(extras).filter(([, length]) => length > 0)),
    ...(sum("client-isolation") > 0 && { areClientsIsolated: true }),
  };
}
