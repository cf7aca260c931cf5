/** Measures split brain: how long two replicas of a group could both have served, in true time. */

import type { RoleView } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { LocalTime, SimTime } from "../../../../sim/kernel/time.ts";
import { getServingDeadline } from "../../../../sim/systems/dynamodb/replication-group/lease.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { leaveOpenIf } from "../../../metrics/bounds.ts";
import type { Gauge } from "./gauge.ts";

/** A replica that considered itself the leader at its last step. */
interface Leader {
  /** A live view of the replica, including its current clock. */
  readonly actor: RoleView<ReplicaState, unknown>;
  readonly ballot: number;
  leaseEnd: LocalTime;
  /** Its machine's clock when the group was last observed. */
  clock: LocalTime;
}

interface Group {
  readonly leaders: Map<Address, Leader>;
  observedAt: SimTime;
}

/**
 * Reports `leaderTerms`, the number of times a replica started serving, and `splitBrainDuration`, the
 * µs in which a second leader could also have served. A leader serves from its first step under a
 * lease until the lease ends on its own, possibly inaccurate, clock.
 */
export function createServingOverlapGauge(healedAt = Number.POSITIVE_INFINITY): Gauge {
  const groups = new Map<string, Group>();
  let leaderTerms = 0;
  let overlap = 0;
  let isOpen = false;
  const accumulateOverlap = (group: Group, now: SimTime): void => {
    const added = computeOverlap(group, now);
    overlap += added;
    isOpen ||= added > 0 && now >= healedAt;
    group.observedAt = now;
    if (group.leaders.size < 2) return;
    for (const leader of group.leaders.values()) leader.clock = leader.actor.clock;
  };
  return {
    after({ actor }, groupName, now) {
      const { address, state } = actor;
      let group = groups.get(groupName);
      if (group === undefined) {
        group = { leaders: new Map(), observedAt: now };
        groups.set(groupName, group);
      }
      accumulateOverlap(group, now);
      if (state.role !== "leader") {
        group.leaders.delete(address);
        return;
      }
      const { promised: ballot } = state;
      const leaseEnd = getServingDeadline(state) ?? (0 as LocalTime);
      const known = group.leaders.get(address);
      if (known?.ballot !== ballot) leaderTerms += 1;
      else if (known.actor === actor) {
        // `clock` matters only while there are two leaders, and is then already up to date.
        known.leaseEnd = leaseEnd;
        return;
      }
      group.leaders.set(address, { actor, ballot, leaseEnd, clock: actor.clock });
      for (const leader of group.leaders.values()) leader.clock = leader.actor.clock;
    },
    onMachine(machine, change, now) {
      if (change !== "crash" && change !== "wipe") return;
      for (const group of groups.values()) {
        accumulateOverlap(group, now);
        for (const [address, { actor }] of group.leaders) {
          if (actor.machine === machine) group.leaders.delete(address);
        }
      }
    },
    measures: () =>
      groups.size === 0
        ? {}
        : {
            leaderTerms: { value: leaderTerms, unit: "count" },
            splitBrainDuration: leaveOpenIf(isOpen, { value: Math.round(overlap), unit: "µs" }),
          },
  };
}

/**
 * Returns the overlap in µs since the last observation. Each leader served from that observation
 * until its lease ended, so the overlap is the second longest of those serving times.
 */
function computeOverlap({ leaders, observedAt }: Group, now: SimTime): number {
  if (leaders.size < 2 || now === observedAt) return 0;
  const served = [...leaders.values()].map((leader) => computeServedTime(leader, now - observedAt));
  served.sort((one, other) => other - one);
  return served[1] ?? 0;
}

/**
 * Returns how much of `elapsed` the leader's lease covered. Assumes that the leader's clock runs at
 * a constant rate between two observations.
 */
function computeServedTime({ actor, leaseEnd, clock }: Leader, elapsed: number): number {
  const clockElapsed = actor.clock - clock;
  const leaseRemaining = leaseEnd - clock;
  if (leaseRemaining <= 0) return 0;
  if (clockElapsed <= 0) return elapsed;
  return elapsed * Math.min(1, leaseRemaining / clockElapsed);
}
