/** What a result says about each side of a network partition. */

import test from "ava";
import { describeOutages, formatOutageLength } from "../../../properties/outcome/fact-text.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(seed: number, ...lines: readonly string[]) {
  const facts = (await runFile(lines.join("\n"), { seed })).result.cases[0]!.facts!;
  return { ...facts, sides: facts.sides!, text: withPlainSpaces(describeOutages(facts) ?? "") };
}

const isolateZone = (seed: number, system: string) =>
  run(
    seed,
    `systems: [${system}]`,
    /^(dynamodb|mongodb)/.test(system) ? "topology: {leader: a}" : "",
    "workload: {rate: 20/s, keys: 20}",
    "faults: [{at: 2s, partition: [a, [b, c]], for: 30s}]",
    "duration: 34s",
  );

for (const [system, isAvailable] of [
  ["dynamodb", false],
  ["dynamo:R1W1", true],
  ["dynamo:R2W1", false],
  ["cassandra:ONE", true],
  ["cassandra:QUORUM", false],
] as const)
  test(`the minority side of ${system} is ${isAvailable ? "" : "not "}available [slow]`, async (t) => {
    for (const seed of [1, 2, 3])
      t.like((await isolateZone(seed, system)).sides, [
        { position: "minority", isAvailable },
        { position: "majority", isAvailable: true },
      ]);
  });

test("a side without requests is neither available nor unavailable", async (t) => {
  const { sides } = await run(
    1,
    "systems: dynamo",
    "workload: {rate: 5/s}",
    "faults: [{at: 2s, isolate: a, for: 1ms}]",
    "duration: 4s",
  );
  t.deepEqual(
    sides.map(({ isAvailable }) => isAvailable),
    [undefined, undefined],
  );
});

test("the outcome has exactly the one length of each side", async (t) => {
  const { text, sides } = await isolateZone(1, "mongodb:majority+local");
  const lengths = sides.map(({ outage }) => withPlainSpaces(formatOutageLength(outage!)));
  t.deepEqual(text.match(/[\d.]+ m?s/g), lengths.toReversed());
  t.regex(text, /majority side \(recurring/);
});

test("only the larger side of a replica set resumes, and an even split waits for a majority [slow]", async (t) => {
  const split = (nodes: number, seed: number) =>
    run(
      seed,
      "systems: [mongodb]",
      `topology: {dataCenters: {east: {nodes: 2}, west: {nodes: ${nodes}}}, roundTrip: 10ms}`,
      "workload: {rate: 5/s, writes: 100%}",
      "faults: [{at: 5s, partition: [east, west], for: 60s}]",
      "duration: 80s",
    );
  const [even, odd] = [await split(2, 2), await split(3, 1)];
  t.regex(even.text, /for 60\.\d s in east and (59\.9|60\.\d) s in west$/);
  const wait = even.outage!.causes!.find(({ reason }) => reason === "no-majority")!;
  t.true(wait.until - wait.from > 48e6);
  t.regex(odd.text, /for 17\.\d s on the majority side .*and 63\.\d s on the minority side$/);
  t.is(odd.outage!.phases!.withoutMajority, undefined);
});

for (const [name, seed, faults, healedAt] of [
  ["a three-way split", 2, "{at: 2s, partition: [a, b, c], for: 45s}", 47],
  [
    "a crash during a network partition",
    1,
    "{at: 2s, isolate: follower, for: 4s}, {at: 3s, crash: leader}",
    6,
  ],
] as const)
  test(`the election after ${name} begins when the network heals`, async (t) => {
    const { outage } = await run(
      seed,
      "systems: [dynamodb]",
      "workload: {rate: 8/s, writes: 1}",
      `faults: [${faults}]`,
      `duration: ${healedAt + 8}s`,
    );
    t.is(outage!.from + outage!.phases!.withoutMajority!, healedAt * 1e6);
  });

test("a side that loses some keys has one outage, and is not available", async (t) => {
  const { text, sides } = await run(
    1,
    "systems: [dynamo:R2W2]",
    "settings: {sloppyQuorum: off}",
    "topology: {zones: {a: 2, b: 2, c: 2}}",
    "workload: {rate: 40/s, keys: 20}",
    "faults: [{at: 2s, partition: [a, [b, c]], for: 20s}]",
    "duration: 25s",
  );
  t.regex(
    text,
    /^writes unavailable for 19\.\d s on the majority side \(some keys\) and 19\.\d s on/,
  );
  t.like(sides, [{ isAvailable: false }, { isAvailable: false }]);
});
