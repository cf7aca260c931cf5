import type { Rows, Table } from "../row.ts";

/**
 * φ = t / (mean interval · ln 10). The detector runs once per interval, so detection may be up to
 * one interval late.
 */
const detectionRows: Rows = (
  [
    ["1s", 8, 18.42],
    ["500ms", 8, 18.42],
    ["100ms", 8, 18.42],
    ["1s", 5, 11.51],
    ["1s", 12, 27.63],
  ] as const
).map(([interval, threshold, published]) => ({
  row: `heartbeats missed until φ reaches ${threshold}, at ${interval} intervals`,
  model: "failure-detector",
  with: { interval, threshold },
  measure: "silence",
  published,
  tolerance: 1,
  side: "above",
  source: "FailureDetector.java, formula",
}));

const yamlSource = "cassandra.yaml, paxos_variant";
const codeSource = "StorageProxy.java, Paxos.java";

const roundTripRows: Rows = (
  [
    ["v1: a write at QUORUM", { variant: "v1" }, 4, yamlSource],
    ["v1: a write at ANY", { variant: "v1", level: "ANY" }, 3, codeSource],
    ["v1: a write whose condition fails", { variant: "v1", asked: "refused-write" }, 3, yamlSource],
    ["v1: a read at SERIAL", { variant: "v1", asked: "read" }, 3, yamlSource],
    ["v2: a write at QUORUM", { variant: "v2" }, 3, codeSource],
    ["v2: a write at ONE", { variant: "v2", level: "ONE" }, 2, yamlSource],
    ["v2: a write at ANY", { variant: "v2", level: "ANY" }, 2, yamlSource],
    ["v2: a read at SERIAL", { variant: "v2", asked: "read" }, 1, yamlSource],
  ] as const
).map(([row, overrides, published, source]) => ({
  row: `round trips in ${row}`,
  model: "lightweight-transactions",
  with: overrides,
  measure: "roundTrips",
  published,
  tolerance: 0.01,
  source,
}));

const deleteRows: Rows = (
  [
    ["down for longer than gc_grace_seconds", { away: "120s" }, 1],
    [
      "down for less than gc_grace_seconds but past the hint window, without repair",
      { away: "20s" },
      1,
    ],
    [
      "down for less than gc_grace_seconds, and repaired in time",
      { away: "20s", repairEvery: "30s" },
      0,
    ],
    ["down for less than the hint window", { away: "20s", hintWindow: "60s" }, 0],
  ] as const
).map(([row, overrides, published]) => ({
  row: `deleted rows that reappear: a node is ${row}`,
  model: "returning-deletes",
  with: overrides,
  measure: "returned",
  published,
  tolerance: 0.02,
  source: "Cassandra manual, tombstones",
}));

/** "An outage of 10 minutes at 100 Mbit/s takes about 2 hours." */
const hintRows: Rows = [
  {
    row: "hint replay time per outage time (1 MiB/s replay, 100 Mbit/s writes)",
    model: "hint-replay",
    with: {},
    measure: "replay",
    published: 12,
    tolerance: 0.5,
    source: "Cassandra manual, hints",
  },
];

export const cassandraTable: Table = {
  name: "cassandra",
  title:
    "Cassandra: failure detection time, round trips of lightweight transactions, deleted rows that reappear, and hint replay",
  rows: [...detectionRows, ...roundTripRows, ...deleteRows, ...hintRows],
};
