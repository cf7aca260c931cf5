/**
 * What a run has reached, as a set of features that can be compared between runs. While it goes on,
 * little is done at each event; names are made in the end.
 */

import type { Observer, RoleView, Step } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { GroupMember } from "../system-checks.ts";
import { feature, inOrder } from "./features.ts";
import { recordMarks } from "./marks-under-faults.ts";
import { recordMoves, type Way } from "./moves.ts";

export interface CoverageRecorder {
  readonly observer: Observer;
  /** Moves of roles, statuses in replication groups, coverage points under faults: each once, in order. */
  features(): readonly string[];
}

/** A role whose moves count. */
interface TrackedRole {
  readonly role: AnyRole;
  /** Its partition, if it is a replica of one of several. */
  readonly group: string;
  /** Of a replica "leader", "follower" … or "down"; of all others "". */
  status: string;
  /** What it does while it stays what it is. */
  staying: Way;
}

/**
 * @param roles whose moves count: the protocol's, not its clients'
 * @param member which of them form replication groups
 */
export function recordCoverage(
  roles: readonly AnyRole[],
  member: GroupMember | undefined,
): CoverageRecorder {
  const [moves, groups, marks] = [recordMoves(), recordGroupStatuses(), recordMarks()];
  const tracked = new Map<RoleView<unknown, unknown>, TrackedRole | undefined>();
  const track = (step: Step): TrackedRole | undefined => {
    const role = roles.find((each) => step.by(each) !== undefined);
    const group = role === member?.role ? (member?.group(step.who.state) ?? "") : "";
    const watched = role && { role, group, status: "", staying: moves.way(role.name, "", "") };
    tracked.set(step.who, watched);
    return watched;
  };
  const become = (who: RoleView<unknown, unknown>, watched: TrackedRole, status: string): void => {
    watched.status = status;
    watched.staying = moves.way(watched.role.name, status, status);
    groups.change(watched.group, who.address, status);
  };
  return {
    observer: {
      onStep(step) {
        const { who } = step;
        const watched = tracked.has(who) ? tracked.get(who) : track(step);
        if (watched === undefined) return;
        const { event } = step.by(watched.role)!;
        const status = watched.role === member?.role ? (member?.status(who.state) ?? "") : "";
        if (status === watched.status) {
          watched.staying.add(event);
          return;
        }
        moves.way(watched.role.name, watched.status, status).add(event);
        become(who, watched, status);
      },
      onMark: (_, name) => marks.left(name),
      onFault: (fault, phase) => marks.fault(fault.name, phase === "begin"),
      onMachine(machine, change) {
        if (change !== "crash") return;
        for (const [who, watched] of tracked) {
          if (watched === undefined || watched.role !== member?.role) continue;
          if (who.machine === machine) become(who, watched, "down");
        }
      },
    },
    features: () => inOrder([...moves.features(), ...groups.features(), ...marks.features()]),
  };
}

/** What the replicas of a group are together, and what they become: "follower leader > leader leader". */
export interface GroupStatuses {
  change(group: string, member: string, status: string): void;
  features(): readonly string[];
}

export function recordGroupStatuses(): GroupStatuses {
  const groups = new Map<string, { readonly members: Map<string, string>; together: string }>();
  const seen = new Set<string>();
  return {
    change(name, member, status) {
      const group = groups.get(name) ?? { members: new Map<string, string>(), together: "" };
      groups.set(name, group);
      group.members.set(member, status);
      // In the order of their names: who is who makes no other state.
      const statuses = [...group.members.values()];
      const together = statuses.sort((one, other) => (one < other ? -1 : 1)).join(" ");
      if (together === group.together) return;
      seen.add(feature("group", `${group.together} > ${together}`));
      group.together = together;
    },
    features: () => [...seen],
  };
}
