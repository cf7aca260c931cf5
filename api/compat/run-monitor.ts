/** A released recorder of traffic and divergence, which every run now measures itself. */

import type { Recorder, SystemUnderTest } from "../../properties/contracts/system-checks.ts";
import { underTest } from "../../properties/contracts/system-checks.ts";
import { measureFinalCopies } from "../../scenarios/engine/runner/evaluate/run-metrics.ts";
import type { History } from "../../sim/client/history.ts";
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
  /**
   * Number of items on which replicas disagree at the end of the run. Undefined if the system does
   * not expose its replicas.
   */
  readonly unequal: number | undefined;
}

/** @param roles every role that sends messages */
export function createRunMonitor(
  system: SystemUnderTest,
  roles: readonly AnyRole[],
  { loadEnds } = { loadEnds: Number.POSITIVE_INFINITY },
): RunMonitor {
  let seen: RunObservations = { history: { operations: [] }, bytes: 0, unequal: undefined };
  let [bytes, messages] = [0, 0];
  return {
    recorder: {
      observer: {
        onStep(step, { now }) {
          for (const role of roles) {
            const move = step.by(role);
            if (move === undefined) continue;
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
        const unequal = measureFinalCopies(copies).divergentKeysAtEnd?.value;
        seen = { history, bytes, messages, unequal };
        return {};
      },
    },
    seen: () => seen,
  };
}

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
