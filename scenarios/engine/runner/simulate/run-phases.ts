import { InvariantViolation } from "../../../../sim/kernel/assert.ts";
import type { Traffic } from "../../../../sim/kernel/observer.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { CaseSteps } from "./case-steps.ts";
import type { GuaranteeWatch } from "./guarantee-watch.ts";
import { type Ending, finishRun } from "./run-ending.ts";

export type OnProgress = (virtualTime: number, until: number, events: number) => void;

interface PhasesResult {
  readonly stopped: InvariantViolation | undefined;
  readonly workloadTraffic: Traffic | undefined;
  readonly ending: Ending;
}

/** How often the workload yields and calls `onProgress`, evenly spaced in virtual time. */
const progressSteps = 50;

/**
 * Runs the workload with its faults, then heals the faults, lets the system settle, and runs the
 * final reads.
 */
export function* runPhases(
  simulation: Simulation,
  { phases, lateTargets }: Assembled,
  watch: GuaranteeWatch,
  onProgress: OnProgress | undefined,
  begin: (phase: string, until: number) => void,
): CaseSteps<PhasesResult> {
  const { loadEnds, end } = phases;
  const ending: Omit<Ending, "end"> = {};
  let stopped: InvariantViolation | undefined;
  let workloadTraffic: Traffic | undefined;
  try {
    begin("workload", loadEnds);
    for (let slice = 1; slice <= progressSteps; slice += 1) {
      const until = at(Math.floor((loadEnds * slice) / progressSteps) as Duration);
      watch.runWorkload(simulation, until);
      onProgress?.(simulation.now, end, simulation.events);
      yield { workloadDone: slice / progressSteps };
    }
    workloadTraffic = simulation.world.traffic();
    watch.workloadQueues = simulation.world.queues!();
    begin("settling", end);
    simulation.endFaults();
    finishRun(simulation, phases, watch, ending);
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    stopped = error;
    lateTargets?.finish();
  }
  return { stopped, workloadTraffic, ending: { ...ending, end: simulation.now } };
}
