import { allServed } from "../../../properties/checks/histories/all-served.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { threeZones } from "../three-zones.ts";

/** One job every 10 ms. Each is inserted as "waiting" and deleted 500 ms later. */
const jobs = Array.from({ length: 1_000 }, (_, index): readonly ScriptedRequest[] => {
  const at = seconds(1) + ms(10) * index;
  const write = { key: `job-${index + 1}`, bytes: 100, condition: undefined } as const;
  return [
    { at, client: 0, call: { kind: "put", ...write, attributes: { state: "waiting" } } },
    { at: at + ms(500), client: 1, call: { kind: "delete", ...write } },
  ];
}).flat();

/** A worker queries the waiting jobs every 100 ms. */
const pollingQueries = Array.from(
  { length: 100 },
  (_, index): ScriptedRequest => ({
    at: seconds(1) + ms(100) * index,
    client: 2,
    call: {
      kind: "query",
      key: "waiting",
      index: "state",
      wanted: { kind: "all" },
      backwards: false,
      consistency: "ONE",
      limit: undefined,
      startAfter: undefined,
      follow: false,
      bytes: 10,
    },
  }),
);

/**
 * 1/200 of the default threshold of 100,000 tombstones, because that many jobs would take too long
 * to simulate.
 */
const createSystem = (changes: Partial<Config> = {}) =>
  cassandra({ writeConsistency: "QUORUM", tombstoneFailureThreshold: 500, ...changes });

/**
 * At most 50 jobs are live at a time, but each query also scans the tombstones of all earlier jobs.
 * On Cassandra 5.0.9, 44 and 45 queries failed with the queue in one partition, and none with an index.
 */
export default scenario({
  name: "cassandra-tombstones",
  topic: "operations",
  question: "Do the tombstones of deleted jobs break a job queue that is stored in Cassandra?",
  answer: {
    outcome: [
      about(
        "tombstones kept for ten days",
        ({ figure }) =>
          `${figure("rejectedWithReadFailure")} of the queries failed with ten-day tombstones`,
      ),
      about(
        "tombstones kept for two seconds",
        ({ figure }) =>
          `${figure("requestsServed")} of requests were served with two-second tombstones`,
      ),
    ],
    result: [],
    cause: [
      about(
        "tombstones kept for two seconds",
        "A query of one wide partition is aborted if it scans too many tombstones. The model's index stands in for that partition.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: ["tombstones kept for ten days", "tombstones kept for two seconds"],
    metrics: ["queryPages", "rejectedWithReadFailure", "requestsServed"],
    labels: {
      queryPages: "queries served",
      rejectedWithReadFailure: "queries over the tombstone limit",
    },
  },
  source: "Cassandra's manual, tombstones; cassandra.yaml, tombstone_failure_threshold",
  claims: [],
  figures: { "–": ["requestsServed", "queryLatencyP50"] },

  topology: threeZones({ clients: 1 }),
  workload: scriptedWorkload([...jobs, ...pollingQueries]),
  faults: [],
  duration: seconds(12),
  seeds: { first: 1, count: 100 },

  cases: [
    {
      name: "tombstones kept for ten days",
      system: createSystem(),
      expect: [
        breaks(
          allServed,
          "after 500 jobs, every query hits the tombstone limit before it reaches the waiting jobs",
        ),
        reached("tombstones-overwhelmed", 25),
      ],
    },
    {
      name: "tombstones kept for two seconds",
      system: createSystem({ gcGrace: seconds(2) }),
      expect: [holds(allServed)],
    },
  ],
});
