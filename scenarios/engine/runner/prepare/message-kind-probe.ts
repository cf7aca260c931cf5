import { clog } from "../../../../sim/faults/clog.ts";
import { createFault } from "../../../../sim/faults/schedule.ts";
import { runActivity } from "../../../../sim/kernel/activity.ts";
import type { Endpoint, Fault } from "../../../../sim/kernel/fault.ts";
import { createSimulation } from "../../../../sim/kernel/simulation.ts";
import { us } from "../../../../sim/kernel/time.ts";
import type { FaultContext } from "./fault-roles.ts";

/**
 * Runs the workload without checks, and reports the kind of each message between two machines until
 * `onMessage` returns true.
 */
export function probeMessageKinds(
  {
    simulation: inputs,
    seed,
    loadEnds,
    maxEvents = 1_000_000,
  }: Pick<FaultContext, "simulation" | "seed" | "loadEnds" | "maxEvents">,
  onMessage: (kind: string, from: Endpoint, to: Endpoint) => boolean,
): void {
  let isDone = false;
  const listener: Fault = {
    ...createFault(clog({ from: us(0), until: loadEnds })),
    filter(from, to, _verdict, _random, _now, kind) {
      if (kind !== undefined) isDone ||= onMessage(kind, from, to);
    },
  };
  const faults = [...inputs.faults, listener];
  const simulation = createSimulation({ ...inputs, seed, mode: "fast", faults, maxEvents });
  try {
    runActivity({ phase: "listing message kinds", until: loadEnds }, () => {
      while (!isDone && simulation.now < loadEnds && simulation.step());
    });
  } catch {
    // A role has thrown an error. The real run reports it.
  }
}
