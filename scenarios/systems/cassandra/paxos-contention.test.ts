/** Compares contended Paxos requests with three nodes of Cassandra 5.0.9 that were 35 ms apart. */

import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const nodes = ["storage-a-1", "storage-b-1", "storage-c-1"];
const closedLoop = {
  clients: 3,
  workers: 1,
  thinkTime: "exponential:200ms",
  keys: 1,
  valueBytes: 10,
};
const increments = { ...closedLoop, requests: "read-then-conditional-put" };

const workloads = {
  "polls of a held lock": { ...closedLoop, requests: "put-if-absent" },
  "SERIAL reads": { rate: "8/s", requests: "get", keys: 4 },
  "increments of one key": increments,
  "increments of four keys": { ...increments, clients: 6, keys: 4 },
};

/** The percentage of Paxos requests that had an unknown outcome, in each real trial of 25 s. */
const measurements = [
  ["v1", "polls of a held lock", [38.4, 40, 34, 38.5]],
  ["v1", "SERIAL reads", [5.9, 6.6, 13.9, 7.1, 5.7, 6.8]],
  ["v1", "increments of one key", [46.6, 49.3, 51.9, 41.3]],
  ["v1", "increments of four keys", [17.2, 27.6, 23.1, 14.3]],
  ["v2", "polls of a held lock", [21, 22, 23.3, 19.5, 16.8, 22.2]],
  ["v2", "SERIAL reads", [0, 0, 0, 0]],
  ["v2", "increments of one key", [20.1, 20.7, 23.5, 17.5]],
  ["v2", "increments of four keys", [12.4, 12.4, 13.5, 9.4]],
] as const;

for (const [paxosVariant, name, trials] of measurements) {
  test.serial(
    `in Paxos ${paxosVariant}, ${name} fail as often as on a real cluster [slow]`,
    async (t) => {
      const { requests } = workloads[name];
      const file = {
        systems: [requests === "get" ? "cassandra:QUORUM+SERIAL" : "cassandra:QUORUM"],
        settings: { clockError: "0s", paxosVariant },
        workload: { ...workloads[name], retries: false },
        faults: [{ at: "0s", "slow-link": "35ms", jitter: "1ms", between: [nodes, nodes] }],
        duration: requests === "get" ? "400s" : "100s",
      };
      const { verdict, facts } = simulate(await parseScenario(JSON.stringify(file))).cases[0]!;
      t.is(verdict, "holds");
      const { total, served } = facts!.requests!;
      // Each increment begins with a plain read.
      const percent =
        (100 * (total - served)) / (requests === increments.requests ? total / 2 : total);
      t.log(`${percent.toFixed(1)}%`);
      t.true(percent >= 0.75 * Math.min(...trials) && percent <= 1.25 * Math.max(...trials));
    },
  );
}
