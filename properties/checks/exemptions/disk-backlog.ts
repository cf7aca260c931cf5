/**
 * Tracks the writes queued on slow disks. A slow disk keeps working through its queue after the
 * fault has ended, which delays recovery.
 */

import type { Address, AnyRole } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import type { World } from "../../contracts/property.ts";
import type { Recorder } from "../../contracts/system-checks.ts";

interface Backlog {
  /** The last record that each role queued while a disk was slow, until it is flushed. */
  readonly waiting: Map<Address, unknown>;
  /** The last time at which a role's backlog was flushed, or was discarded by a restart. */
  drainedAt: number;
}

const backlogs = new WeakMap<World, Backlog>();

/**
 * A backlog may outlast the workload by this long, because recovery times include this much margin.
 */
const toleratedDelay = ms(100);

export function recordDiskBacklog(role: AnyRole): Recorder {
  const backlog: Backlog = { waiting: new Map(), drainedAt: 0 };
  const { waiting } = backlog;
  let slowDisks = 0;
  return {
    feedsChecks: true,
    measures: () => ({}),
    observer: {
      onFault({ name }, phase) {
        if (name === "slow-disk") slowDisks += phase === "begin" ? 1 : -1;
      },
      watches: [role],
      subscriptions: [subscribe(role, { events: ["persisted"], effects: ["persist"] })],
      onStep(step, world) {
        const move = slowDisks === 0 && waiting.size === 0 ? undefined : step.by(role);
        if (move === undefined) return;
        const {
          event,
          effects,
          actor: { address },
        } = move;
        if (
          (event === undefined && waiting.has(address)) ||
          (event?.kind === "persisted" && event.record === waiting.get(address))
        ) {
          waiting.delete(address);
          backlog.drainedAt = world.now;
        }
        if (slowDisks === 0) return;
        for (const effect of effects)
          if (effect.kind === "persist") waiting.set(address, effect.record);
        backlogs.set(world, backlog);
      },
    },
  };
}

/**
 * Returns the time from which the system can recover: `from`, or the later time at which the disks
 * had worked off their backlog. The system must use `recordDiskBacklog`.
 */
export function allowForDiskBacklog({ world }: RunConditions, from: number): number {
  const backlog = backlogs.get(world);
  if (backlog === undefined) return from;
  const drainedAt = backlog.waiting.size > 0 ? world.now : backlog.drainedAt;
  return drainedAt > from + toleratedDelay ? drainedAt : from;
}
