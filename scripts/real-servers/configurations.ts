/** Named clusters and their default faults. A cluster with one fault is a shorthand for a file. */

import { parseDuration } from "../../sim/parts/text/duration-text.ts";

/** A timeline entry without `at`, such as `{ kill: "primary", for: "40s" }`. */
export type FaultEntry = Readonly<Record<string, string>>;

/** `system` and `settings` are written as in a scenario file. */
export interface Shorthand {
  readonly system: string;
  readonly settings: Readonly<Record<string, string | number>>;
  readonly fault: FaultEntry;
}

interface Configuration extends Omit<Shorthand, "fault"> {
  readonly faults: readonly FaultEntry[];
}

/** @param duration long enough for a failover */
const listCommonFaults = (duration: string): readonly FaultEntry[] => [
  { kill: "primary", for: duration },
  { pause: "primary", for: duration },
  { isolate: "primary", for: duration },
  { "packet-loss": "1%", for: "30s" },
];

export const configurations: Readonly<Record<string, Configuration>> = {
  mongodb: {
    system: "mongodb",
    settings: {},
    faults: [
      ...listCommonFaults("40s"),
      { "step-down": "primary" },
      { restart: "primary", for: "1s" },
    ],
  },
  patroni: {
    system: "postgres",
    settings: { synchronous_mode: "off" },
    faults: listCommonFaults("60s"),
  },
  "patroni-sync": {
    system: "postgres",
    settings: { synchronous_mode: "on" },
    faults: [
      ...listCommonFaults("60s"),
      { kill: "standby", for: "60s" },
      { pause: "standby", for: "60s" },
    ],
  },
};

/** Returns the scenario file that a shorthand stands for. */
export function expandShorthand({ system, settings, fault }: Shorthand, startMs = 20_000) {
  const length = (parseDuration(fault.for ?? "0s") ?? 0) / 1_000;
  return {
    systems: [{ system, settings }],
    topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } } },
    workload: { rate: "10/s", writes: 1, keys: 100_000 },
    faults: [{ at: `${startMs}ms`, ...fault }],
    duration: `${startMs + length + 25_000}ms`,
  };
}
