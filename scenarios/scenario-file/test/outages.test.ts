/** What a result says about outages of some keys, of one side, and without a majority. */

import test from "ava";
import {
  describeOutages,
  describePhases,
  describeReadOutage,
} from "../../../properties/outcome/fact-text.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const facts = (await runFile(lines.join("\n"))).result.cases[0]!.facts!;
  return { ...facts, text: withPlainSpaces(describeOutages(facts) ?? "") };
}

const regions = "table: {regions: [us-east-1, us-east-2, us-west-2], consistency: strong}";

test("keys without a quorum are unavailable until their replica returns", async (t) => {
  const { text } = await run(
    "systems: cassandra:QUORUM",
    "topology: {replicationFactor: 2}",
    "workload: {rate: 30/s, writes: 1, keys: 1000}",
    "faults: [{at: 1s, crash: storage-b, for: 6s}]",
    "duration: 9s",
  );
  t.regex(text, /^writes to some keys unavailable for up to [56]\.\d+ s$/);
});

test("a count of partitions belongs to one side, and each side has one value [slow]", async (t) => {
  const { text, sides, minorityOutage } = await run(
    "systems: dynamodb",
    regions,
    "workload: {rate: 40/s, writes: 1, keys: 1000}",
    "faults: [{at: 3s, isolate: us-east-1, for: 8s}]",
    "duration: 16s",
  );
  t.regex(
    text,
    /^writes unavailable .* majority side \(\d of 4 written partitions\).* and .* minority side$/,
  );
  t.deepEqual(sides!.find(({ position }) => position === "minority")!.outage, minorityOutage);
});

test("if one link between zones fails, the outage is that of the worse side [slow]", async (t) => {
  const { text, sides, outage } = await run(
    "systems: dynamodb",
    "table: {}",
    "workload: {rate: 40/s, writes: 1, keys: 1000}",
    "faults: [{at: 3s, partition: [a, b], for: 8s}]",
    "duration: 16s",
  );
  t.regex(
    text,
    /^writes unavailable for 7\..* in zone a .* and 7\..* in zone b \(3 of 4 written partitions\)$/,
  );
  t.deepEqual(
    sides!.map(({ position }) => position),
    ["bridged", "bridged", "outside"],
  );
  const lengths = sides!.map((side) => (side.outage ? side.outage.until - side.outage.from : 0));
  t.is(outage!.until - outage!.from, Math.max(...lengths));
});

test("a short outage of all keys is not attributed to partitions [slow]", async (t) => {
  const { text } = await run(
    "systems: dynamodb",
    "table: {partitionKey: id}",
    "workload: {rate: 50/s, requests: put-if-absent, keys: 'sequential:1000000', items: 0}",
    "faults:",
    "  - at: 5s",
    "    for: 1200ms",
    "    one-way-cut: [load-balancers, routers]",
    "    receivers: [clients-a, clients-b, clients-c]",
    "duration: 8s",
  );
  t.regex(text, /^writes unavailable for 1\.\d+ s( to 1\.\d+ s)?$/);
});

test("the time without a majority is not counted as election [slow]", async (t) => {
  const { outage } = await run(
    "systems: mongodb:w:1+local",
    "topology: {zones: [a, b]}",
    "workload: {rate: 5/s}",
    "faults: [{at: 10s, crash: primary, for: 60s}]",
    "duration: 100s",
  );
  t.is(outage!.from + outage!.phases!.withoutMajority!, 70e6);
  t.regex(describePhases(outage!)!, /of waiting for a majority of the replicas/);
});

test("a node that returns in time is not reported as replaced [slow]", async (t) => {
  const { repairs } = await run(
    "systems: dynamodb",
    "workload: {rate: 20/s, writes: 1}",
    "faults: [{at: 2s, crash: storage-a-1, for: 3s}, {at: 10s, crash: storage-b-1}]",
    "duration: 25s",
  );
  t.deepEqual(
    repairs!.map(({ machine }) => machine),
    ["storage-b-1"],
  );
  t.true(repairs![0]!.completeAfter! < 8e6);
});

test("a takeover does not end an outage while writes still fail", async (t) => {
  const { text } = await run(
    "systems: [mongodb]",
    "topology: { zones: { a: {}, b: {}, c: { arbiter: true } } }",
    "settings: { writeConcern: majority }",
    "client: { timeout: 300ms }",
    "workload: { rate: 3/s, writes: 100% }",
    "faults: [{ at: 5s, kill: leader, for: 25s }]",
    "duration: 40s",
  );
  // At this rate, the first and last failing writes can be a second from the ends of the fault.
  t.regex(text, /^writes unavailable for 2[345]\.\d s$/);
});

test("throttling does not join the outages of two network partitions [slow]", async (t) => {
  const { text, minorityOutage } = await run(
    "systems: [dynamodb]",
    "table: { wcu: 5 }",
    "workload: { rate: 15/s, keys: 50, requests: transact-put, itemBytes: 3KB }",
    "faults: [{ at: 4s, isolate: c, for: 2s }, { at: 20s, isolate: c, for: 2s }]",
    "duration: 30s",
  );
  t.regex(text, / [12]\.\d+ s on the minority side/);
  // Throttling lets none of that zone's later writes show a recovery.
  t.is(minorityOutage!.maxLength, undefined);
});

test("an outage after a network partition is not attributed to its majority side [slow]", async (t) => {
  const { text } = await run(
    "systems: [dynamodb]",
    "workload: { rate: 20/s }",
    "faults: [{ at: 2s, isolate: c, for: 2s }, { at: 10s, crash: followers, for: 8s }]",
    "duration: 25s",
  );
  t.regex(text, / s on the minority side and [78]\.\d+ s in a separate outage at 10[.\d]* s$/);
});

test("a partition between machines that never communicate is reported", async (t) => {
  const listWarnings = async (groups: string) => {
    const faults = `faults: [{ at: 1s, partition: ${groups}, for: 1s }]`;
    return (await runFile(`systems: [mongodb]\n${faults}\nduration: 3s`)).result.cases[0]!.warnings;
  };
  t.regex(String(await listWarnings("[clients-a, clients-b]")), /no message was sent across it/);
  t.is(await listWarnings("[clients-a, leader]"), undefined);
});

test("reads show an outage that rare writes miss", async (t) => {
  const lines = [
    "systems: dynamodb:strong",
    "client: {timeout: 1s}",
    "faults: [{at: 1s, crash: routers, for: 4s}]",
    "duration: 8s",
  ];
  const facts = await run(...lines, "workload: {rate: 10/s, writes: 0.1%}");
  t.regex(describeReadOutage(facts)!, /^reads unavailable for 3\.90.s to 4\.74.s$/);
  t.is((await run(...lines, "workload: {rate: 10/s}")).readOutage, undefined);
});

test("a conditional write that cannot read its item is unavailable", async (t) => {
  for (const requests of ["put-if-unchanged", "add-one-if-unchanged"]) {
    const { text } = await run(
      "systems: dynamodb",
      "client: {timeout: 1s}",
      `workload: {rate: 10/s, requests: ${requests}, items: 0}`,
      "faults: [{at: 1s, crash: routers, for: 4s}]",
      "duration: 8s",
    );
    t.regex(text, /^writes unavailable for 3\.\d+ s( to 4\.\d+ s)?$/, requests);
  }
});
