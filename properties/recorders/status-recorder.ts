/**
 * Records each replica's status over time, and the times of notable coverage marks, which are named
 * events that roles report.
 */

import type { Observer, RoleView, Step, World } from "../../sim/kernel/observer.ts";
import {
  findSubscription,
  getStepSelection,
  listenPerInstance,
} from "../../sim/kernel/subscription.ts";
import type { Deployment, System } from "../../sim/kernel/system.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import { getSystemChecks } from "../contracts/system-checks.ts";
import type { StatusInterval } from "../results/diagram-data.ts";
import { createStatusReader, type Status } from "./role-status.ts";
import { UnstartedRoles } from "./unstarted-roles.ts";

export interface StatusRecorder {
  readonly observer: Observer;
  /** Ends the statuses of removed roles. Call it at the end, while the others are still running. */
  stop?(): void;
  /**
   * By default, a system with many replication groups reports only the affected ones. "all" also
   * covers the time before a role starts, because an animation draws each replica in every frame.
   */
  statuses(until: number, groups?: "affected" | "all"): readonly StatusInterval[];
  readonly marks: readonly { readonly name: string; readonly at: number; readonly role: string }[];
}

/** `as` is the status name, `look` its drawing style, and `ballot` the leader's term. */
type CurrentStatus = Omit<StatusInterval, "until">;

interface Host {
  readonly view: Step["actor"];
  lastStepAt: number;
  /** The recorded status, if it depends on no lease and no fault has replaced it. */
  settled: Status | undefined;
}

/** Marks that occur with every request are useless as highlights. */
const frequentMarks = new Set(["write-acknowledged", "request-refused", "records-sent-again"]);
/** The limit is per name, so that thousands of throttling marks cannot hide a split's mark. */
const maxMarksPerName = 500;
/** In a larger deployment, the leases of idle leaders are watched only from the first fault on. */
const maxWatchedRoles = 500;

export function recordStatuses(system: System, deployment: Deployment): StatusRecorder {
  const readStatus = createStatusReader(system);
  const selection = getStepSelection(getSystemChecks(system).status);
  const roles = [...new Set(deployment.placements.map(({ role }) => role))].filter(
    (role) => selection.watches?.includes(role) ?? true,
  );
  const hosts = new Map<string, Host>();
  const finished: StatusInterval[] = [];
  const current = new Map<string, CurrentStatus>();
  const marks: { name: string; at: number; role: string }[] = [];
  const unstarted = new UnstartedRoles();
  const markCounts = new Map<string, number>();
  const setStatus = (next: CurrentStatus): void => {
    const before = current.get(next.role);
    if (before !== undefined && before.as === next.as && before.ballot === next.ballot) return;
    if (before !== undefined && next.from > before.from)
      finished.push({ ...before, until: next.from });
    current.set(next.role, next);
  };
  const leases = watchLeases(
    system,
    current,
    setStatus,
    deployment.placements.length <= maxWatchedRoles,
  );
  const withoutStatus = [{ onStep: leases.update }];
  const setMachineStatus = (name: string, statusName: "down" | "paused", from: number): void => {
    for (const [role, host] of hosts) {
      host.settled = undefined;
      const before = current.get(role);
      if (host.view.machine === name && before !== undefined)
        setStatus({ ...withoutLegend(before), as: statusName, look: statusName, from });
    }
  };
  return {
    marks,
    observer: {
      onStep: listenPerInstance((firstStep) => {
        const role = roles.find((each) => firstStep.by(each) !== undefined);
        if (role === undefined) return withoutStatus;
        const host: Host = { view: firstStep.actor, lastStepAt: 0, settled: undefined };
        hosts.set(host.view.address, host);
        unstarted.onStart(host.view.address, readStatus(role, host.view.state));
        const subscription = findSubscription(selection.subscriptions, firstStep);
        let status: Status | undefined;
        const refresh = ({ actor }: Step): void => {
          status = readStatus(role, actor.state, status);
        };
        // A lease can change, and a pause can end, in any step.
        const record = (step: Step, world: World): void => {
          host.lastStepAt = world.now;
          leases.update(step, world);
          if (status === undefined || status === host.settled) return;
          leases.record(status, step.actor, world);
          host.settled = status.look === "serving" ? undefined : status;
        };
        return [{ subscription, onStep: refresh }, { onStep: record }];
      }),
      onFault: leases.onFault,
      onMark(from, name, now) {
        const markCount = markCounts.get(name) ?? 0;
        if (frequentMarks.has(name) || markCount >= maxMarksPerName) return;
        markCounts.set(name, markCount + 1);
        marks.push({ name, at: now, role: from });
      },
      onMachine(name, change, now) {
        unstarted.onMachine(name, change, now);
        // After a pause, the role's next step restores its status.
        if (change === "crash") setMachineStatus(name, "down", now);
        else if (change === "pause") setMachineStatus(name, "paused", now);
      },
    },
    stop() {
      for (const [role, open] of current) {
        const { view, lastStepAt } = hosts.get(role)!;
        if (view.up || open.look === "down") continue;
        if (lastStepAt > open.from) finished.push({ until: lastStepAt, ...open });
        current.delete(role);
      }
    },
    statuses(until, groups) {
      const all = [...finished, ...[...current.values()].map((open) => ({ until, ...open }))];
      if (groups === "all") return unstarted.complete(all, deployment);
      if (new Set(all.map(({ group }) => group)).size <= maxGroups.any) return all;
      const affected = selectAffectedGroups(finished);
      return all.filter(({ group }) => group === undefined || affected.has(group));
    },
  };
}

/** More replication groups would crowd everything else out of a timeline. */
const maxGroups = { any: 6, interrupted: 24 };

/** Prefers the groups whose leader stopped serving to those in which only a follower changed. */
function selectAffectedGroups(ended: readonly StatusInterval[]): ReadonlySet<string | undefined> {
  const groups = new Set<string | undefined>();
  for (const { group, look } of ended)
    if (look === "serving" && groups.size < maxGroups.interrupted) groups.add(group);
  for (const { group, ballot } of ended)
    if (ballot > 0 && groups.size < maxGroups.any) groups.add(group);
  return groups;
}

/** Drops the legend entry, which described the previous status. */
const withoutLegend = ({ meaning: _, ...rest }: CurrentStatus): Omit<CurrentStatus, "meaning"> =>
  rest;

/** The status of a leader whose lease has expired or was released. */
export const leaseOver = {
  as: "lease over",
  look: "underlined",
  meaning: "leader whose lease has expired: must not serve requests",
} as const;

interface Leader {
  readonly status: Status;
  readonly actor: RoleView<unknown, unknown>;
  /** When its lease ends, on its own clock. */
  until: number;
}

/**
 * A lease can expire, or be renewed by another role on the leader's machine, while the leader takes
 * no step. The leases are therefore examined when the earliest one is due, after a fault that may
 * have changed a clock, and after any step on the machine of a leader whose lease is over.
 */
function watchLeases(
  system: System,
  current: ReadonlyMap<string, CurrentStatus>,
  setStatus: (next: CurrentStatus) => void,
  watchesFromStart: boolean,
) {
  let isWatching = watchesFromStart;
  const { servesUntil } = getSystemChecks(system);
  // Leases are examined one machine at a time, because a table can have thousands of leaders.
  const machines = new Map<string, { readonly leaders: Map<string, Leader>; due: number }>();
  const machinesWithoutLease = new Set<string>();
  let nextExpiry = Number.POSITIVE_INFINITY;
  let lastStepTime = 0;
  const showStatus = (role: string, status: Status, from: number, isLeaseOver = false): void => {
    const before = current.get(role);
    const statusName = isLeaseOver ? leaseOver.as : status.as;
    if (before?.as === statusName && before.ballot === status.ballot) return;
    setStatus({ role, ...status, from, ...(isLeaseOver && leaseOver) });
  };
  const scheduleExpiryCheck = ({ actor, until }: Leader, now: number): void => {
    if (until <= actor.clock) machinesWithoutLease.add(actor.machine);
    // A lease that no run can outlast needs no check.
    else if (isWatching && until < Number.MAX_SAFE_INTEGER) {
      const machine = machines.get(actor.machine)!;
      machine.due = Math.min(machine.due, actor.whenClockReads?.(until as LocalTime) ?? now);
      nextExpiry = Math.min(nextExpiry, machine.due);
    }
  };
  const refreshLease = (role: string, leader: Leader, world: World): void => {
    const before = current.get(role);
    const { actor } = leader;
    if (before?.look !== "serving" && before?.as !== leaseOver.as) return;
    if (before.look !== "serving" || actor.clock >= leader.until) {
      leader.until = servesUntil?.(actor, world) ?? Number.NEGATIVE_INFINITY;
      const timeSinceExpiry = actor.clock - leader.until;
      const from = Math.max(lastStepTime, world.now - timeSinceExpiry);
      if (timeSinceExpiry < 0) showStatus(role, leader.status, world.now);
      else if (before.as !== leaseOver.as) setStatus({ ...before, ...leaseOver, from });
    }
    scheduleExpiryCheck(leader, world.now);
  };
  return {
    record(status: Status, actor: Leader["actor"], world: World): void {
      if (status.look !== "serving" || servesUntil === undefined) {
        machines.get(actor.machine)?.leaders.delete(actor.address);
        return showStatus(actor.address, status, world.now);
      }
      const until = servesUntil(actor, world) ?? Number.NEGATIVE_INFINITY;
      const known = machines.get(actor.machine)?.leaders.get(actor.address);
      const isKnown = known?.until === until && known.status === status && known.actor === actor;
      if (isKnown && until > actor.clock && current.get(actor.address)?.as === status.as) return;
      const leader = { status, actor, until };
      if (!machines.has(actor.machine)) machines.set(actor.machine, { leaders: new Map(), due: 0 });
      machines.get(actor.machine)!.leaders.set(actor.address, leader);
      showStatus(actor.address, status, world.now, leader.until <= actor.clock);
      scheduleExpiryCheck(leader, world.now);
    },
    /** Updates the status of every leader whose lease has expired or been renewed. */
    update(step: Step, world: World): void {
      const { now } = world;
      const mayBeRenewed =
        machinesWithoutLease.size > 0 && machinesWithoutLease.has(step.actor.machine);
      if (now >= nextExpiry || mayBeRenewed) {
        nextExpiry = Number.POSITIVE_INFINITY;
        for (const [name, machine] of machines) {
          if (machinesWithoutLease.delete(name) || now >= machine.due) {
            machine.due = Number.POSITIVE_INFINITY;
            for (const [role, leader] of machine.leaders) refreshLease(role, leader, world);
          }
          nextExpiry = Math.min(nextExpiry, machine.due);
        }
      }
      lastStepTime = now;
    },
    onFault(): void {
      isWatching = true;
      nextExpiry = Number.NEGATIVE_INFINITY;
      for (const machine of machines.values()) machine.due = nextExpiry;
    },
  };
}
