/** Which requests and elections count toward outages and failovers. */

import test from "ava";
import { describeOutages } from "../../../properties/outcome/fact-text.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../scenario-file.ts";

async function run(seed: number, ...lines: readonly string[]) {
  const options = { seed, mode: "fast", record: false } as const;
  const { result } = runScenario(await parseScenario(lines.join("\n")), options).recording;
  const { facts, verdict } = result.cases[0]!;
  return { ...facts!, verdict };
}

test("one hung write gives its zone only an upper bound", async (t) => {
  const { localOutage, verdict } = await run(
    90021,
    "systems: mysql",
    "topology: {zones: {a: {}, b: {nodes: 2}, c: {}}, transport: datagrams}",
    "workload: {rate: 3/s, requests: {put-if-absent: 1, delete: 1, get: 3}, keys: 3, sortKeys: time, reads: eventual}",
    "faults: [{at: 1s, connection-reset: 5%, for: 1s}, {at: 6s, connection-reset: 5%, for: 2s}]",
    "duration: 15s",
    "expect: {maxOutage: 1s}",
  );
  t.deepEqual([localOutage, verdict], [undefined, "unknown"]);
});

for (const [bound, expected] of [
  ["maxOutage: 1s", "broken"],
  ["maxOutage: 3s", "unknown"],
  ["maxOutage: 6s", "holds"],
  ["metrics: {longestOutage: {max: 3s}}", "unknown"],
  ["metrics: {longestOutage: {max: 6s}}", "holds"],
  ["metrics: {ninesPerMonth: {min: 0.7}}", "unknown"],
] as const)
  test(`if writes see 2 s of a 5 s outage, the verdict of ${bound} is ${expected}`, async (t) => {
    const { verdict } = await run(
      90024,
      "systems: postgresql:on",
      "workload: {rate: 20/s, writes: 0.1, keys: sequential:40, sortKeys: time, clients: 3}",
      "faults: [{at: 2s, kill: leader, for: 1s}, {at: 6s, crash: follower, for: 1s}]",
      "duration: 15s",
      `expect: {${bound}}`,
    );
    t.is(verdict, expected);
  });

test("a clog between two groups has sides", async (t) => {
  const { sides, outage, minorityOutage } = await run(
    1,
    "systems: dynamodb-partition",
    "workload: {rate: 30/s, writes: 1}",
    "faults: [{at: 1s, clog: [c, [a, b]], for: 3s}]",
    "duration: 6s",
  );
  t.deepEqual(
    sides!.map(({ position }) => position),
    ["majority", "minority"],
  );
  t.is(outage, undefined);
  t.true(minorityOutage!.until - minorityOutage!.from > 2.5e6);
});

test("an election after the workload is not a failover", async (t) => {
  const lines = [
    "systems: mongodb",
    "workload: {rate: 5/s, reads: strong, items: 0}",
    "faults: [{at: 2s, crash: leader}]",
  ];
  t.like((await run(1, ...lines, "duration: 6s")).leadership, { failovers: 0, takeovers: [] });
  t.is((await run(1, ...lines, "duration: 20s")).leadership!.failovers, 1);
});

test("the longest outage is that of a majority side's row, even if its members change", async (t) => {
  const { sides, outage } = await run(
    1,
    "systems: dynamodb-partition",
    "workload: {rate: 10/s}",
    "faults: [{at: 2s, isolate: a, for: 3s}, {at: 8s, isolate: c, for: 2s}]",
    "duration: 12s",
  );
  t.like(outage, sides!.findLast(({ position }) => position === "majority")!.outage!);
});

test("an outage of two sides is not said to be on one", async (t) => {
  const facts = await run(
    1,
    "systems: postgres:local",
    "topology: {regions: {east: {nodes: 2}, west: {}, north: {}}}",
    "workload: {rate: 20/s, writes: 70%}",
    "faults: [{at: 2s, cut: [east, north, west], for: 3s}]",
    "duration: 8s",
  );
  t.regex(describeOutages(facts)!, /for 3\.\d+.s in west and 3\.\d+.s in north$/);
});
