/** Records what a comparison needs from a run beyond the standard metrics. */

import type { Leadership } from "../../properties/comparison-result.ts";
import type { Recorder, SystemUnderTest } from "../../properties/system-checks.ts";
import { underTest } from "../../properties/system-checks.ts";
import type { History } from "../../sim/client/history.ts";
import type { RoleView } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";

export interface RunMonitor {
  readonly recorder: Recorder;
  /** Returns the observations. They are complete only after the run has ended. */
  seen(): RunObservations;
}

export interface RunObservations {
  readonly history: History;
  /** Total size of the items in all messages during the workload, as reported by the senders. */
  readonly bytes: number;
  /** Number of messages during the workload. */
  readonly messages?: number;
  /** Absent for a leaderless system. */
  readonly leadership?: Leadership;
  /**
   * Number of items on which replicas disagree at the end of the run. Undefined if the system does
   * not expose its replicas.
   */
  readonly unequal: number | undefined;
}

/** The times that divide a run, in µs. */
interface RunTimes {
  /** A machine that leads before this time is an initial leader. */
  readonly startupEnds: number;
  readonly loadEnds: number;
}

/** @param roles every role that sends messages */
export function createRunMonitor(
  system: SystemUnderTest,
  roles: readonly AnyRole[],
  { startupEnds, loadEnds }: RunTimes = { startupEnds: 0, loadEnds: Number.POSITIVE_INFINITY },
): RunMonitor {
  let seen: RunObservations = { history: { operations: [] }, bytes: 0, unequal: undefined };
  let [bytes, messages] = [0, 0];
  const leaders = trackLeaders(system, startupEnds);
  return {
    recorder: {
      observer: {
        onStep(step, { now }) {
          for (const role of roles) {
            const move = step.by(role);
            if (move === undefined) continue;
            leaders.observe(role, move.who, now);
            if (now >= loadEnds) return;
            for (const effect of move.effects) {
              if (effect.kind !== "send") continue;
              bytes += effect.bytes;
              messages += 1;
            }
            return;
          }
        },
      },
      measures({ history, world }) {
        const copies = system.checks.copies?.(world);
        const leadership = leaders.result();
        const unequal = copies && countDivergentItems(copies);
        seen = { history, bytes, messages, unequal, ...(leadership && { leadership }) };
        return {};
      },
    },
    seen: () => seen,
  };
}

/** Notes each time that a role starts to serve in a new epoch. Leaderless systems have no epochs. */
function trackLeaders({ checks }: SystemUnderTest, startupEnds: number) {
  const servedEpochs = new Map<string, number>();
  const first = new Set<string>();
  const takeovers: { machine: string; at: number }[] = [];
  let title: string | undefined;
  return {
    observe(role: AnyRole, { address, machine, state }: RoleView<unknown, unknown>, now: number) {
      const status = checks.status?.(role, state);
      if (status?.state !== "serving" || status.epoch === undefined) return;
      if (servedEpochs.get(address) === status.epoch.number) return;
      servedEpochs.set(address, status.epoch.number);
      if (now < startupEnds || title === undefined) first.add(machine);
      else takeovers.push({ machine, at: now });
      title = status.text;
    },
    result: (): Leadership | undefined =>
      title === undefined ? undefined : { title, first: [...first], takeovers },
  };
}

const countDivergentItems = (copies: ReadonlyMap<string, readonly string[]>): number =>
  [...copies.values()].filter((texts) => new Set(texts).size > 1).length;

export const withRunMonitor = (
  system: SystemUnderTest,
  { recorder }: RunMonitor,
): SystemUnderTest => {
  const { checks, driver } = system;
  const recorders = (loadEnds: Parameters<NonNullable<typeof checks.recorders>>[0]) => [
    ...(checks.recorders?.(loadEnds) ?? []),
    recorder,
  ];
  return underTest(system, { ...checks, recorders }, driver);
};
