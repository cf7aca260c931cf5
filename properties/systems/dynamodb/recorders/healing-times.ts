/**
 * Measures how long groups that lost a member ran without a spare log copy, and without a third
 * storage replica.
 */

import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { getHostAddress } from "../../../../sim/systems/dynamodb/tables.ts";
import { leaveOpenIf } from "../../../metrics/bounds.ts";
import type { Measure, Measures } from "../../../results/measure.ts";
import type { RepairFacts } from "../../../results/table-facts.ts";
import type { Gauge, ReplicaStep } from "./gauge.ts";

/** The crash or disk loss of a machine. */
interface Failure {
  readonly machine: string;
  readonly at: SimTime;
}

/** A group that has started to build a replacement replica. */
interface Healing {
  readonly group: string;
  readonly failure: Failure;
  /** When three disks held the recent log again. */
  logRestoredAt?: SimTime;
  /** When three storage replicas held all the data again. */
  dataRestoredAt?: SimTime;
}

/**
 * Reports the seconds from a crash until the slowest healing group recovered. `faultToleranceRestoredAfter`
 * ends when the two-of-three quorum has a spare disk again, and `fullyReplicatedAfter` when the new
 * storage replica is complete. `groupsRepaired` counts the finished groups among `groupsNeedingRepair`.
 * A member that returns in time needs no healing, unless only the run's final healing brought it back.
 */
export function createHealingGauge(
  healedAt = Number.POSITIVE_INFINITY,
): Gauge & { facts(): readonly RepairFacts[] } {
  let observedUntil = 0;
  const healings: Healing[] = [];
  /** The unfinished healings of each group, the oldest first. */
  const unfinished = new Map<string, Healing[]>();
  /** The latest failure of each machine, until it returns with its data. */
  const failures = new Map<string, Failure>();
  const wiped = new Set<string>();
  /** The failure behind each group's latest request for a replica. */
  const causeByGroup = new Map<string, Failure | undefined>();
  /**
   * Coverage marks (named signals that a code path was reached) are reported before the step that
   * emitted them. They are buffered here until that step identifies the group.
   */
  const pendingMarks: string[] = [];
  const beginHealing = (group: string): void => {
    const failure = causeByGroup.get(group);
    if (failure === undefined) return;
    if (healings.some((each) => each.group === group && each.failure === failure)) return;
    healings.push({ group, failure });
    unfinished.set(group, [...(unfinished.get(group) ?? []), healings.at(-1)!]);
  };
  const cancelIfMemberReturned = (step: ReplicaStep, group: string): void => {
    const groupHealings = unfinished.get(group);
    const healing = groupHealings?.find(
      ({ failure: { machine } }) => !failures.has(machine) && hasRejoined(step, machine),
    );
    if (groupHealings === undefined || healing === undefined) return;
    groupHealings.splice(groupHealings.indexOf(healing), 1);
    healings.splice(healings.indexOf(healing), 1);
    causeByGroup.delete(group);
  };
  return {
    subscription: subscribe(replica, {
      sends: ["ask-replica"],
      marks: [...healingMarks],
      during: { role: ["leader"] },
    }),
    after(step, group, now) {
      const replaced = failures.size > 0 ? findReplacedMachine(step) : undefined;
      if (replaced !== undefined) causeByGroup.set(group, failures.get(replaced));
      observedUntil = Math.min(now, healedAt);
      if (now < healedAt) cancelIfMemberReturned(step, group);
      if (pendingMarks.length === 0) return;
      for (const mark of pendingMarks.splice(0)) {
        if (mark === "join-begun") beginHealing(group);
        else recordNewMember(unfinished.get(group) ?? [], mark, now);
      }
    },
    onMark(_from, mark) {
      if (healingMarks.has(mark)) pendingMarks.push(mark);
    },
    onMachine(machine, change, at) {
      if (change === "wipe") wiped.add(machine);
      if (change === "crash" || change === "wipe") failures.set(machine, { machine, at });
      else if (change === "restart" && !wiped.delete(machine)) failures.delete(machine);
    },
    measures: () => computeMetrics(healings, observedUntil),
    facts: () => listRepairFacts(healings),
  };
}

/** Returns the machine of the member for which a leader requested a replacement in this step. */
function findReplacedMachine({ effects }: ReplicaStep): string | undefined {
  for (const effect of effects) {
    if (effect.kind === "send" && effect.message.kind === "ask-replica")
      return getHostAddress(effect.message.inPlaceOf);
  }
  return undefined;
}

const groupSize = 3;

/** True if the leader heard from a member on the machine, and has added none in its place. */
const hasRejoined = ({ actor: { state }, event }: ReplicaStep, machine: string): boolean =>
  state.role === "leader" &&
  state.members.length <= groupSize &&
  event?.kind === "message" &&
  state.members.includes(event.from) &&
  getHostAddress(event.from) === machine;

/** Credits a new member to the oldest healing that lacks one of its kind. */
function recordNewMember(unfinished: Healing[], mark: string, now: SimTime): void {
  const isFullyReplicated = mark === "replica-healed";
  const healing = isFullyReplicated
    ? unfinished.shift()
    : unfinished.find(({ logRestoredAt }) => logRestoredAt === undefined);
  if (healing === undefined) return;
  healing.logRestoredAt ??= now;
  if (isFullyReplicated) healing.dataRestoredAt = now;
}

/** The coverage marks that a replica emits while it is being built. */
const healingMarks = new Set(["join-begun", "log-replica-joined", "replica-healed"]);

/** Returns undefined if a group has not reached the stage. */
function findSlowest(
  healings: readonly Healing[],
  stage: "logRestoredAt" | "dataRestoredAt",
): number | undefined {
  if (healings.some((each) => each[stage] === undefined)) return undefined;
  return healings.reduce((max, each) => Math.max(max, each[stage]! - each.failure.at), 0);
}

function listRepairFacts(healings: readonly Healing[]): readonly RepairFacts[] {
  return [...new Set(healings.map(({ failure }) => failure))].map((failure) => {
    const failureHealings = healings.filter((each) => each.failure === failure);
    const toleranceAfter = findSlowest(failureHealings, "logRestoredAt");
    const completeAfter = findSlowest(failureHealings, "dataRestoredAt");
    return {
      machine: failure.machine,
      failedAt: failure.at,
      groups: failureHealings.length,
      ...(toleranceAfter !== undefined && { toleranceAfter }),
      ...(completeAfter !== undefined && { completeAfter }),
    };
  });
}

function computeMetrics(healings: readonly Healing[], observedUntil: number): Measures {
  if (healings.length === 0) return {};
  const measure = (stage: "logRestoredAt" | "dataRestoredAt"): Measure => {
    const longest = healings.reduce(
      (max, each) => Math.max(max, (each[stage] ?? observedUntil) - each.failure.at),
      0,
    );
    const isOpen = healings.some((each) => (each[stage] ?? Infinity) > observedUntil);
    return leaveOpenIf(isOpen, { value: longest / 1e6, unit: "s" });
  };
  const groups = new Set(healings.map(({ group }) => group)).size;
  const unfinished = healings.filter((each) => each.dataRestoredAt === undefined).length;
  return {
    faultToleranceRestoredAfter: measure("logRestoredAt"),
    fullyReplicatedAfter: measure("dataRestoredAt"),
    groupsNeedingRepair: { value: groups, unit: "count" },
    groupsRepaired: { value: groups - unfinished, unit: "count" },
  };
}
