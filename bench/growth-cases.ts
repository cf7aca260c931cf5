/** Scenario files whose cost must follow their size. The work gate runs each at sizes 1 and 10. */

export interface GrowthCase {
  /** The check runs the first system of the cases that set `isInCheck`. */
  readonly systems: readonly string[];
  readonly isInCheck?: true;
  describe(size: number): object;
}

export const orders = { partitionKey: "customer", sortKey: "order" };
export const smallPages = { requests: { put: 1, query: 1 }, limit: 5 };

export const crashStandbys = (seconds: number) => ({
  faults: [{ at: "1s", crash: ["follower-1", "follower-2"], for: `${seconds}s` }],
  duration: `${seconds + 5}s`,
});

const isolateZone = (seconds: number) => ({
  faults: [{ at: "1s", partition: ["a", ["b", "c"]], for: `${seconds}s` }],
  duration: `${seconds + 5}s`,
});

export const growthCases: Readonly<Record<string, GrowthCase>> = {
  "queries of a large table": {
    systems: ["postgres", "mongodb", "dynamodb"],
    isInCheck: true,
    describe: (size) => ({
      table: orders,
      workload: { ...smallPages, keys: 30 * size },
      duration: `${size}s`,
    }),
  },
  "queries of a growing item collection": {
    systems: ["postgres"],
    describe: (size) => ({
      table: orders,
      workload: { ...smallPages, keys: 1, sortKeys: "time", newestFirst: true },
      duration: `${3 * size}s`,
    }),
  },
  scans: {
    systems: ["postgres", "mongodb"],
    describe: (size) => ({
      table: orders,
      workload: {
        requests: { put: 1, delete: 1, query: 1, scan: 3 },
        limit: 5,
        rate: 20,
        keys: 35 * size,
      },
      duration: "1s",
    }),
  },
  "index queries": {
    systems: ["cassandra", "postgres", "mongodb"],
    describe: (size) => ({
      table: { indexes: [{ name: "by-color", partitionKey: "color" }] },
      workload: {
        ...smallPages,
        keys: 500 * size,
        attributes: { color: 100 * size },
        index: "by-color",
      },
      duration: `${size}s`,
    }),
  },
  "a hot row without standbys": {
    systems: ["postgres:on", "mysql:on", "mongodb:majority"],
    isInCheck: true,
    describe: (size) => ({ workload: { rate: 12 * size, keys: 1 }, ...crashStandbys(10) }),
  },
  "many rows without standbys": {
    systems: ["postgres:on"],
    describe: (size) => ({ workload: { rate: 20 * size }, ...crashStandbys(20) }),
  },
  "initial items": {
    systems: ["cassandra", "dynamo", "dynamodb", "mongodb", "postgres"],
    isInCheck: true,
    describe: (size) => ({
      table: {},
      workload: { rate: 1, keys: 800 * size },
      duration: `${30 * size}s`,
    }),
  },
  "a hot item during a network partition": {
    systems: ["mongodb:w:1", "dynamo"],
    describe: (size) => ({ workload: { rate: 30 * size, keys: 1 }, ...isolateZone(20) }),
  },
  "100 nodes": {
    systems: ["cassandra", "dynamo", "dynamodb"],
    describe: (size) => ({
      topology: { zones: { a: 3 * size, b: 3 * size, c: 4 * size } },
      duration: "3s",
    }),
  },
  "a ten-minute network partition": {
    systems: [
      "cassandra:QUORUM",
      "mongodb:majority+linearizable",
      "postgres:on",
      "dynamodb:strong",
    ],
    describe: (size) => ({ workload: { rate: 5 }, ...isolateZone(60 * size) }),
  },
  "an outage of one of five Regions": {
    systems: ["dynamodb"],
    describe: (size) => ({
      table: { regions: ["us-east-1", "us-east-2", "us-west-2", "eu-west-1", "ap-northeast-1"] },
      workload: { rate: 20, keys: 100, writes: 0.5 },
      faults: [{ at: "1s", outage: "us-west-2", for: `${3 * size}s` }],
      duration: `${5 * size}s`,
    }),
  },
  "large items": {
    systems: ["dynamodb"],
    describe: (size) => ({
      workload: { rate: 20, keys: 100, itemBytes: 39_000 * size },
      duration: "5s",
    }),
  },
};
