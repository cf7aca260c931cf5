/** Named workloads based on published benchmarks and traces. */

import { validateOptions } from "../../parts/settings/options.ts";
import { suggestNearest } from "../../parts/text/nearest.ts";
import { poisson } from "./arrivals.ts";
import { type KeyChoice, latest, scrambledZipf, zipf } from "./keys.ts";
import type { Mix } from "./mix.ts";
import { type TwitterCluster, twitterClusters } from "./twitter-clusters.ts";
import { type DrawnWorkload, openLoop, type Reads } from "./workload.ts";

export interface PresetOptions {
  /** Multiplies the rate. Default 1. */
  readonly scale?: number;
  /**
   * Number of keys. Defaults to 1,000 for YCSB, as in YCSB itself, and to 100,000 for Twitter,
   * whose data gives no key count.
   */
  readonly keys?: number;
  /** Defaults to the system's default. */
  readonly reads?: Reads;
}

export interface Preset {
  readonly name: string;
  /** A short description. */
  readonly meaning: string;
  readonly source: string;
  workload(options?: PresetOptions): DrawnWorkload;
}

const ycsbSource = "Cooper et al., Benchmarking Cloud Serving Systems with YCSB, SoCC 2010";

/**
 * YCSB's updates write whole items, so they are modeled as puts. Its items have ten fields of 100
 * bytes, and its read-modify-write has no condition. YCSB is closed-loop, so the request rate is
 * Quorate's choice.
 */
function createYcsbPreset(
  name: string,
  meaning: string,
  mix: Partial<Mix>,
  choice: (options: { keys: number; exponent: number }) => KeyChoice,
): Preset {
  return {
    name,
    meaning,
    source: ycsbSource,
    workload: ({ scale = 1, keys = 1_000, reads } = {}) =>
      openLoop({
        arrivals: poisson({ perSecond: 1_000 * scale }),
        mix,
        ...(reads && { reads }),
        keys: choice({ keys, exponent: 0.99 }),
        valueBytes: 1_000,
      }),
  };
}

const createTwitterPreset = (cluster: TwitterCluster): Preset => ({
  name: cluster.name,
  meaning: cluster.meaning,
  source:
    "Yang et al., A large scale analysis of hundreds of in-memory cache clusters at Twitter, " +
    "OSDI 2020; means over a week of March 2020",
  workload: ({ scale = 1, keys = 100_000, reads } = {}) =>
    openLoop({
      arrivals: poisson({ perSecond: cluster.thousandPerSecond * 1_000 * scale }),
      mix: cluster.mix,
      ...(reads && { reads }),
      keys: zipf({ keys, exponent: cluster.exponent }),
      valueBytes: cluster.valueBytes,
      keyBytes: cluster.keyBytes,
    }),
});

/** YCSB workload E is omitted: it scans keys in order, and hashed partition keys have none. */
export const presets: readonly Preset[] = [
  createYcsbPreset("ycsb-a", "half reads, half updates", { get: 0.5, put: 0.5 }, scrambledZipf),
  createYcsbPreset("ycsb-b", "mostly reads, few updates", { get: 0.95, put: 0.05 }, scrambledZipf),
  createYcsbPreset("ycsb-c", "reads only", { get: 1 }, scrambledZipf),
  createYcsbPreset(
    "ycsb-d",
    "reads of the newest items, few inserts",
    { get: 0.95, put: 0.05 },
    latest,
  ),
  createYcsbPreset(
    "ycsb-f",
    "half reads, half read-modify-write",
    { get: 0.5, increment: 0.5 },
    scrambledZipf,
  ),
  ...twitterClusters.map(createTwitterPreset),
];

/**
 * Returns the named preset.
 *
 * @throws RangeError with the closest name if it does not exist
 */
export function preset(name: string): Preset {
  const found = presets.find((candidate) => candidate.name === name);
  if (found !== undefined) {
    const workload = (options: PresetOptions = {}): DrawnWorkload => {
      validateOptions("workload", options, { scale: true, keys: true, reads: { strong: true } });
      return found.workload(options);
    };
    return { ...found, workload };
  }
  const names = presets.map((candidate) => candidate.name);
  throw new RangeError(`there is no workload "${name}"; ${suggestNearest(name, names)}`);
}
