/**
 * Validates the model of probabilistically bounded staleness (PBS). Each row runs the model with
 * the settings in `with`, and compares one `measure` with the `published` value. R and W are the
 * numbers of responses that a read and a write wait for.
 */

import type { Rows, Table } from "../row.ts";
import { storeDelays } from "./delays.ts";

type Store = keyof typeof storeDelays;

/**
 * Bailis et al., PVLDB 5(8), 2012, table 4: 99.9th percentiles in ms, for each R and W with three
 * replicas.
 */
const published: Readonly<Record<Store, readonly PublishedResult[]>> = {
  ssd: [
    { reads: 1, writes: 1, readLatency: 0.66, writeLatency: 0.66, wait: 1.85 },
    { reads: 1, writes: 2, readLatency: 0.66, writeLatency: 1.63, wait: 1.79 },
    { reads: 2, writes: 1, readLatency: 1.63, writeLatency: 0.65, wait: 0 },
    { reads: 2, writes: 2, readLatency: 1.62, writeLatency: 1.64, wait: 0 },
    { reads: 3, writes: 1, readLatency: 4.14, writeLatency: 0.65, wait: 0 },
    { reads: 1, writes: 3, readLatency: 0.65, writeLatency: 4.09, wait: 0 },
  ],
  disk: [
    { reads: 1, writes: 1, readLatency: 0.66, writeLatency: 10.99, wait: 45.5 },
    { reads: 1, writes: 2, readLatency: 0.65, writeLatency: 20.97, wait: 43.3 },
    { reads: 2, writes: 1, readLatency: 1.63, writeLatency: 10.9, wait: 13.6 },
    { reads: 2, writes: 2, readLatency: 1.64, writeLatency: 20.96, wait: 0 },
    { reads: 3, writes: 1, readLatency: 4.12, writeLatency: 10.89, wait: 0 },
    { reads: 1, writes: 3, readLatency: 0.65, writeLatency: 112.65, wait: 0 },
  ],
  riak: [
    { reads: 1, writes: 1, readLatency: 5.58, writeLatency: 10.83, wait: 1_364 },
    { reads: 1, writes: 2, readLatency: 5.61, writeLatency: 427.12, wait: 1_352 },
    { reads: 2, writes: 1, readLatency: 32.6, writeLatency: 10.73, wait: 202 },
    { reads: 2, writes: 2, readLatency: 33.18, writeLatency: 428.11, wait: 0 },
    { reads: 3, writes: 1, readLatency: 219.27, writeLatency: 10.79, wait: 0 },
    { reads: 1, writes: 3, readLatency: 5.63, writeLatency: 1_870.86, wait: 0 },
  ],
  "far apart": [
    { reads: 1, writes: 1, readLatency: 3.4, writeLatency: 55.12, wait: 113 },
    { reads: 1, writes: 2, readLatency: 3.4, writeLatency: 167.64, wait: 0 },
    { reads: 2, writes: 1, readLatency: 151.3, writeLatency: 56.36, wait: 30.2 },
    { reads: 2, writes: 2, readLatency: 151.31, writeLatency: 167.72, wait: 0 },
    { reads: 3, writes: 1, readLatency: 153.86, writeLatency: 55.19, wait: 0 },
    { reads: 1, writes: 3, readLatency: 3.44, writeLatency: 241.55, wait: 0 },
  ],
};

interface PublishedResult {
  readonly reads: number;
  readonly writes: number;
  readonly readLatency: number;
  readonly writeLatency: number;
  /** The time after a write at which 99.9% of reads see it. */
  readonly wait: number;
}

function buildRows(
  store: Store,
  { reads, writes, readLatency, writeLatency, wait }: PublishedResult,
): Rows {
  const label = `${store} R=${reads} W=${writes}`;
  const common = {
    model: "pbs",
    with: { ...storeDelays[store], reads, writes },
    source: "PBS 2012, table 4",
  };
  const latency = (kind: "read" | "write", latencyMs: number, responses: number) => ({
    measure: `${kind}Latency`,
    published: latencyMs,
    tolerance: Number((latencyMs * relativeTolerance(store, kind, responses)).toPrecision(2)),
  });
  return [
    { ...common, row: `${label}: read p99.9`, ...latency("read", readLatency, reads) },
    { ...common, row: `${label}: write p99.9`, ...latency("write", writeLatency, writes) },
    {
      ...common,
      row: `${label}: reads that see a write after ${wait} ms`,
      with: { ...common.with, after: `${wait}ms` },
      measure: "freshReads",
      ...expectedFreshness(wait, reads + writes > 3),
    },
  ];
}

/**
 * Relative tolerances across data centers, by the number of responses awaited. The latency of a
 * remote response is mostly the fixed network delay.
 */
const wanTolerances = { read: [0.1, 0.04, 0.04], write: [0.25, 0.04, 0.15] };

/**
 * Returns the relative tolerance of a latency. It is wide for slow stores, whose tail is estimated
 * from few requests.
 */
function relativeTolerance(store: Store, kind: "read" | "write", responses: number): number {
  if (store === "far apart") return wanTolerances[kind][responses - 1]!;
  // When the second response counts, the sampling error is 4%. A tolerance below twice that would
  // pass or fail by chance.
  if (store !== "riak" && responses === 2) return 0.08;
  if (store === "riak" && responses < 3) return responses === 1 ? 0.08 : 0.25;
  return store !== "ssd" && responses === 3 ? 0.2 : 0.06;
}

/**
 * Returns the expected fraction of fresh reads after the published wait. The paper reports the
 * first sampled wait with 99.9% fresh reads, so checking the fraction is more reliable than
 * checking the wait.
 */
function expectedFreshness(wait: number, doQuorumsOverlap: boolean) {
  if (doQuorumsOverlap) return { published: 1, tolerance: 0.0001 };
  if (wait === 0) return { published: 0.999, tolerance: 0.001, side: "above" } as const;
  return { published: 0.999, tolerance: 0.0007 };
}

/**
 * Values from the paper's text (§5.6), for R = W = 1. Each entry is [store, ms after the write,
 * fraction of fresh reads, tolerance].
 */
const textRows: Rows = (
  [
    ["ssd", 0, 0.974, 0.004],
    ["ssd", 5, 0.99999, 0.0001],
    ["disk", 0, 0.439, 0.01],
    ["disk", 10, 0.925, 0.006],
    ["riak", 0, 0.893, 0.006],
    ["far apart", 0, 0.33, 0.01],
  ] as const
).map(([store, waitMs, share, tolerance]) => ({
  row: `${store} R=1 W=1: reads that see a write after ${waitMs} ms`,
  model: "pbs",
  with: { ...storeDelays[store], reads: 1, writes: 1, after: `${waitMs}ms` },
  measure: "freshReads",
  published: share,
  tolerance,
  source: "PBS 2012, §5.6",
}));

/**
 * The median, p95 and p99 of the first, second and third response, from two million draws in a
 * separate program.
 */
const percentileRows: Rows = (
  [
    ["ssd", "read", 1, [0.489, 0.531, 0.563]],
    ["ssd", "read", 2, [0.515, 0.604, 0.908]],
    ["ssd", "read", 3, [0.566, 1.68, 2.69]],
    ["disk", "write", 1, [1.505, 4.046, 6.72]],
    ["disk", "write", 2, [2.768, 9.25, 13.94]],
    ["disk", "write", 3, [6.965, 21.5, 34.1]],
  ] as const
).flatMap(([store, kind, responses, percentilesMs]) =>
  percentilesMs.map((latencyMs, index) => ({
    row: `${store} ${kind === "read" ? "R" : "W"}=${responses}: ${kind} ${["median", "p95", "p99"][index]}`,
    model: "pbs",
    with: {
      ...storeDelays[store],
      reads: kind === "read" ? responses : 1,
      writes: kind === "write" ? responses : 1,
      share: [0.5, 0.95, 0.99][index]!,
    },
    measure: `${kind}Latency`,
    published: latencyMs,
    tolerance: Number((latencyMs * 0.04).toPrecision(2)),
    source: "PBS model, 2 M draws",
  })),
);

export const pbsTable: Table = {
  name: "pbs",
  title: "PBS (a standalone model): latency with three replicas, and how soon a read sees a write",
  rows: [
    ...(["ssd", "disk", "riak", "far apart"] as const).flatMap((store) =>
      published[store].flatMap((each) => buildRows(store, each)),
    ),
    ...textRows,
    ...percentileRows,
  ],
};
