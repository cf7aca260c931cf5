import type { Observer } from "../../../sim/kernel/observer.ts";
import { uniform } from "../../../sim/kernel/random/distribution.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, ms, seconds, us } from "../../../sim/kernel/time.ts";
import { count } from "../../../sim/parts/settings/setting.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { relational } from "../../../sim/systems/relational/system.ts";
import { estimateProportion } from "../estimates.ts";
import { type Model, placeOnOwnMachine, type SampleOptions } from "../model.ts";
import { client, type LocksConfig } from "./client.ts";

const source = "modeling choice";

const settings = {
  transactions: count({
    default: 10,
    min: 1,
    meaning: "T: the number of concurrent transactions.",
    source,
  }),
  changes: count({
    default: 5,
    min: 1,
    meaning: "A: the number of rows that each transaction updates.",
    source,
  }),
  rows: count({ default: 1_000, min: 1, meaning: "D: the total number of rows.", source }),
};

/** Measures lock-wait and deadlock rates in the same MySQL model that scenarios use. */
export const locksModel: Model<typeof settings, LockCounts> = {
  name: "locks",
  about: "MySQL transactions that update random rows",
  usualSamples: 20_000,
  settings,
  measured: [],
  refuse({ transactions, changes, rows }) {
    if (transactions > 1_000) return `expected at most 1000 transactions, got ${transactions}`;
    return changes * 2 > rows
      ? `a transaction can update at most half of the ${rows} rows, got ${changes}`
      : undefined;
  },
  run: runLocks,
  measures: {
    waits: {
      about: "fraction of updates that wait for a lock",
      unit: "share",
      of: ({ waits, changes }) => estimateProportion(waits, changes),
    },
    deadlocks: {
      about: "fraction of transactions aborted by a deadlock",
      unit: "share",
      of: ({ deadlocks, ended }) => estimateProportion(deadlocks, ended),
    },
  },
};

export interface LockCounts {
  readonly ended: number;
  readonly deadlocks: number;
  readonly changes: number;
  /** Number of updates that had to wait for a lock. */
  readonly waits: number;
}

/** Runs a single server with an instant disk, so that transactions wait only for locks. */
function runLocks(config: LocksConfig, { samples, seed }: SampleOptions): LockCounts {
  const system = relational({
    lockService: "shared",
    engine: "mysql",
    synchronousStandbys: 0,
    nodeCpuTimePerRequest: us(0),
  });
  const deployment = system.deploy({ zones: [{ name: "a", machines: 1 }], clients: 1 });
  const { name } = deployment.machines.find(({ flush }) => flush !== undefined)!;
  const self = "client" as Address;
  let waits = 0;
  const observer: Observer = {
    onStep(step) {
      for (const effect of step.by(server)?.effects ?? []) {
        if (effect.kind === "mark" && effect.name === "lock-waited-for") waits += 1;
      }
    },
  };
  // The delay varies too little for a transaction's first statement to overtake its `begin`.
  const delay = uniform({ min: ms(0.5), max: ms(1.5) });
  const simulation = createSimulation({
    seed,
    machines: [
      { name, zone: "a" },
      { name: self, zone: "a" },
    ],
    placements: [
      ...deployment.placements.filter(({ machine }) => machine === name),
      placeOnOwnMachine(self, client, { ...config, samples, server: name as Address }),
    ],
    network: { withinZone: delay, acrossZones: delay },
    faults: [],
    mode: "fast",
    observers: [observer],
  });
  const state = () => simulation.world.instancesOf(client)[0]!.state;
  for (let second = 1; second < 3 || state().ended < samples; second += 1) {
    simulation.runUntil(at(seconds(second)));
  }
  const { ended, deadlocks, changes } = state();
  return { ended, deadlocks, changes, waits };
}
