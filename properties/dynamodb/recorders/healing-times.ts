/**
 * Measures how long groups that lost a member ran without a spare log copy, and without a third
 * storage replica.
 */

import type { SimTime } from "../../../sim/kernel/time.ts";
import type { Measure, Measures } from "../../property.ts";
import type { Gauge } from "./gauge.ts";

/** A group that has started to build a replacement replica. */
interface Healing {
  /** The time of the last machine crash before the rebuild started. */
  readonly since: SimTime;
  /** When three disks held the recent log again. */
  slack: SimTime | undefined;
  /** When three storage replicas held all the data again. */
  whole: SimTime | undefined;
}

/**
 * Reports the seconds from a crash until the slowest healing group recovered. `slackRestoredAfter`
 * ends when the two-of-three quorum has a spare disk again, and `fullyReplicatedAfter` when the new
 * storage replica is complete. Each is omitted while any group is still waiting. `groupsHealed`
 * counts the finished groups among `groupsHealing`.
 */
export function createHealingGauge(): Gauge {
  const groups = new Map<string, Healing>();
  /**
   * Coverage marks (named signals that a code path was reached) are reported before the step that
   * emitted them. They are buffered here until that step identifies the group.
   */
  const pendingMarks: string[] = [];
  let lastCrashTime: SimTime | undefined;
  return {
    after(_move, group, now) {
      if (pendingMarks.length === 0 || lastCrashTime === undefined) return;
      for (const mark of pendingMarks) recordMark(groups, group, mark, lastCrashTime, now);
      pendingMarks.length = 0;
    },
    onMark(_from, mark) {
      if (lastCrashTime !== undefined && healingMarks.has(mark)) pendingMarks.push(mark);
    },
    onMachine(_machine, change, now) {
      if (change === "crash" || change === "wipe") lastCrashTime = now;
    },
    measures: () => computeMetrics([...groups.values()]),
  };
}

/** The coverage marks that a replica emits while it is being built. */
const healingMarks = new Set(["join-begun", "log-replica-joined", "replica-healed"]);

function recordMark(
  groups: Map<string, Healing>,
  group: string,
  mark: string,
  since: SimTime,
  now: SimTime,
): void {
  if (mark === "join-begun" && !groups.has(group)) {
    groups.set(group, { since, slack: undefined, whole: undefined });
  }
  const healing = groups.get(group);
  if (healing === undefined) return;
  if (mark === "log-replica-joined" || mark === "replica-healed") healing.slack ??= now;
  if (mark === "replica-healed") healing.whole ??= now;
}

function computeMetrics(groups: readonly Healing[]): Measures {
  if (groups.length === 0) return {};
  const whole = groups.filter((group) => group.whole !== undefined).length;
  return {
    ...measureSlowest(
      "slackRestoredAfter",
      groups.map(({ since, slack }) => (slack === undefined ? undefined : slack - since)),
    ),
    ...measureSlowest(
      "fullyReplicatedAfter",
      groups.map((group) => (group.whole === undefined ? undefined : group.whole - group.since)),
    ),
    groupsHealing: { value: groups.length, unit: "count" },
    groupsHealed: { value: whole, unit: "count" },
  };
}

function measureSlowest(
  name: string,
  waits: readonly (number | undefined)[],
): Record<string, Measure> {
  const known = waits.filter((wait) => wait !== undefined);
  if (known.length < waits.length) return {};
  return { [name]: { value: Math.max(...known) / 1_000_000, unit: "s" } };
}
