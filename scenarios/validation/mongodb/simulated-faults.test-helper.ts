/** The faults on which the model is compared with a real replica set, and their simulation. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { kill } from "../../../sim/faults/kill.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { restart } from "../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/mongodb/system.ts";
import { runScenario } from "../../engine/run.ts";
import { scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

export interface Experiment {
  readonly name: string;
  readonly fault: "kill" | "restart" | "step-down" | "pause-primary" | "pause-secondaries";
  /** How long the member stays paused, or the minimum time until it is started again. */
  readonly seconds: number;
  readonly writes: "majority" | "w:1";
}

export const experiments: readonly Experiment[] = [
  {
    name: "Both secondaries paused for 1.5 s",
    fault: "pause-secondaries",
    seconds: 1.5,
    writes: "majority",
  },
  {
    name: "Both secondaries paused for 3 s",
    fault: "pause-secondaries",
    seconds: 3,
    writes: "majority",
  },
  {
    name: "Primary paused for 15 s",
    fault: "pause-primary",
    seconds: 15,
    writes: "majority",
  },
  { name: "Primary killed, back after 5 s, w:1", fault: "kill", seconds: 5, writes: "w:1" },
  { name: "Primary killed, back after 15 s", fault: "kill", seconds: 15, writes: "majority" },
  { name: "replSetStepDown", fault: "step-down", seconds: 0, writes: "majority" },
  { name: "Primary restarted with SIGTERM", fault: "restart", seconds: 1, writes: "majority" },
];

/** Increments per second. A handover is short, so measuring it needs a higher rate. */
export const getRate = ({ fault }: Experiment): number =>
  fault === "step-down" || fault === "restart" ? 50 : 10;

export interface Outcome {
  readonly sent: number;
  readonly acknowledged: number;
  /** The final value of the counter. */
  readonly counter: number;
  readonly hasNewPrimary: boolean;
  /** The longest time with a write pending and none acknowledged, in seconds. */
  readonly outage: number;
}

/** Increments one counter for 25 s, and returns the history and result. */
export function simulateIncrements(
  options: Options,
  faults: readonly FaultSpec[],
  seed = 1,
  perSecond = 10,
) {
  const increments = scenario({
    name: "mongodb-increments",
    question: "Is each increment applied once, and how long do writes stop?",
    source: "tests",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({
        name,
        machines: options.shards ?? 1,
        clients: name === "a" ? 1 : 0,
      })),
      withinZone: constant(ms(0.1)),
      acrossZones: constant(ms(0.1)),
    },
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: { update: 1 },
      keys: uniformKeys({ keys: 1 }),
    }),
    faults,
    duration: seconds(25),
    seeds: { first: 1, count: 1 },
    cases: [{ system: mongodb(options), expect: [] }],
  });
  const run = runScenario(increments, { seed, mode: "fast", record: true });
  const { operations, result } = run.recording.cases[0]!;
  const writes = operations.filter(({ phase }) => phase === "load");
  const outcome: Outcome = {
    sent: writes.length,
    acknowledged: writes.filter((write) => write.outcome === "ok").length,
    counter: Number(operations.findLast(({ phase }) => phase === "audit")!.result),
    hasNewPrimary: result.measures.elections!.value > 1,
    outage: result.measures.longestOutage!.value / 1_000,
  };
  return { outcome, writes, result };
}

function createFaults(experiment: Experiment, from: Duration): readonly FaultSpec[] {
  const period = { from, until: (from + seconds(experiment.seconds)) as Duration };
  const primary = { machine: "storage-a-1", ...period };
  switch (experiment.fault) {
    case "kill":
      return [kill(primary)];
    case "restart":
      return [restart(primary)];
    case "pause-primary":
      return [pause(primary)];
    case "pause-secondaries":
      return ["storage-b-1", "storage-c-1"].map((machine) => pause({ machine, ...period }));
    case "step-down":
      return [];
  }
}

export function simulateExperiment(experiment: Experiment, seed: number, options: Options = {}) {
  // The seed also moves the fault through the heartbeat interval.
  const from = ms(3_000 + ((seed * 731) % 2_000));
  const stepDownAt = experiment.fault === "step-down" ? from : ms(0);
  const { writes: writeConcern } = experiment;
  return simulateIncrements(
    { writeConcern, stepDownAt, ...options },
    createFaults(experiment, from),
    seed,
    getRate(experiment),
  );
}
