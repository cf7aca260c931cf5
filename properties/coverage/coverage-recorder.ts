/**
 * Records a run's coverage as a set of features that can be compared between runs. To keep each
 * event cheap, feature names are built only at the end.
 */

import type { Observer, RoleView, Step } from "../../sim/kernel/observer.ts";
import type { AnyEvent, AnyRole } from "../../sim/kernel/role.ts";
import type { GroupMember } from "../contracts/system-checks.ts";
import { formatFeature, sortFeatures } from "./features.ts";
import { recordMarks } from "./marks-under-faults.ts";

export interface CoverageRecorder {
  readonly observer: Observer;
  /**
   * Returns the sorted, distinct features: role transitions, replication group statuses, and
   * coverage marks (named events that the simulated code reports) with the faults that were active.
   */
  features(): readonly string[];
}

interface TrackedRole {
  readonly role: AnyRole;
  /** The replica's partition, if the system has several. */
  readonly group: string;
  /** For a replica, a status such as "leader", "follower" or "down". For other roles, "". */
  status: string;
  /** Records the events that leave the status unchanged. */
  selfTransition: Transition;
}

/**
 * @param roles the protocol roles whose transitions are recorded, excluding clients
 * @param member the role that forms replication groups
 */
export function recordCoverage(
  roles: readonly AnyRole[],
  member: GroupMember | undefined,
): CoverageRecorder {
  const [transitions, groups, marks] = [recordTransitions(), recordGroupStatuses(), recordMarks()];
  const tracked = new Map<RoleView<unknown, unknown>, TrackedRole | undefined>();
  const track = (step: Step): TrackedRole | undefined => {
    const role = roles.find((each) => step.by(each) !== undefined);
    const group = role === member?.role ? (member?.group(step.actor.state) ?? "") : "";
    const trackedRole = role && {
      role,
      group,
      status: "",
      selfTransition: transitions.way(role.name, "", ""),
    };
    tracked.set(step.actor, trackedRole);
    return trackedRole;
  };
  const setStatus = (
    actor: RoleView<unknown, unknown>,
    trackedRole: TrackedRole,
    status: string,
  ): void => {
    trackedRole.status = status;
    trackedRole.selfTransition = transitions.way(trackedRole.role.name, status, status);
    groups.change(trackedRole.group, actor.address, status);
  };
  return {
    observer: {
      onStep(step) {
        const { actor } = step;
        const trackedRole = tracked.has(actor) ? tracked.get(actor) : track(step);
        if (trackedRole === undefined) return;
        const { event } = step.by(trackedRole.role)!;
        const status = trackedRole.role === member?.role ? (member?.status(actor.state) ?? "") : "";
        if (status === trackedRole.status) {
          trackedRole.selfTransition.add(event);
          return;
        }
        transitions.way(trackedRole.role.name, trackedRole.status, status).add(event);
        setStatus(actor, trackedRole, status);
      },
      onMark: (_, name) => marks.left(name),
      onFault: (fault, phase) => marks.fault(fault.name, phase === "begin"),
      onMachine(machine, change) {
        if (change !== "crash") return;
        for (const [actor, trackedRole] of tracked) {
          if (trackedRole === undefined || trackedRole.role !== member?.role) continue;
          if (actor.machine === machine) setStatus(actor, trackedRole, "down");
        }
      },
    },
    features: () =>
      sortFeatures([...transitions.features(), ...groups.features(), ...marks.features()]),
  };
}

/**
 * Records changes in the combined status of a replication group, such as "follower leader > leader
 * leader".
 */
interface GroupStatuses {
  change(group: string, member: string, status: string): void;
  features(): readonly string[];
}

function recordGroupStatuses(): GroupStatuses {
  const groups = new Map<string, { readonly members: Map<string, string>; combined: string }>();
  const seen = new Set<string>();
  return {
    change(name, member, status) {
      const group = groups.get(name) ?? { members: new Map<string, string>(), combined: "" };
      groups.set(name, group);
      group.members.set(member, status);
      // Sort the statuses, so that it does not matter which member has which status.
      const statuses = [...group.members.values()];
      const combined = statuses.sort((one, other) => (one < other ? -1 : 1)).join(" ");
      if (combined === group.combined) return;
      seen.add(formatFeature("group", `${group.combined} > ${combined}`));
      group.combined = combined;
    },
    features: () => [...seen],
  };
}

/**
 * Records role transitions and the events that caused them, such as "move replica follower on timer
 * election > candidate".
 */
interface TransitionRecorder {
  /**
   * Returns the record of a role's transition between two statuses. Both are "" for a role that has
   * no status.
   */
  way(role: string, from: string, to: string): Transition;
  features(): readonly string[];
}

/** Collects the events that caused one transition, or that left the status unchanged. */
interface Transition {
  add(event: AnyEvent | undefined): void;
}

function recordTransitions(): TransitionRecorder {
  const transitions = new Map<string, TransitionCauses>();
  return {
    way(role, from, to) {
      const name = `${role}${from === "" ? "" : ` ${from}`} on … ${to === "" ? "" : `> ${to}`}`;
      const transition = transitions.get(name) ?? new TransitionCauses();
      transitions.set(name, transition);
      return transition;
    },
    features: () =>
      [...transitions].flatMap(([name, { names }]) =>
        [...names()].map((cause) => formatFeature("move", name.replace("…", cause).trimEnd())),
      ),
  };
}

class TransitionCauses implements Transition {
  private readonly messages = new Set<string>();
  private readonly timers = new Set<string>();
  private readonly others = new Set<string>();

  add(event: AnyEvent | undefined): void {
    if (event === undefined) this.others.add("start");
    else if (event.kind === "message") this.messages.add(event.message.kind);
    else if (event.kind === "timer") this.timers.add(event.timer);
    else this.others.add(event.kind);
  }

  /** Numbered timers such as "pass-17" count as a single cause. */
  readonly names = (): ReadonlySet<string> =>
    new Set([
      ...this.messages,
      ...[...this.timers].map((timer) => `timer ${timer.replaceAll(/\d+/g, "N")}`),
      ...this.others,
    ]);
}
