import test from "ava";
import { findHeadlineIncident } from "../../../properties/outcome/incidents.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const { result, cases } = await runFile(lines.join("\n"), { seed: 7, record: true });
  const { operations, incidentRequests, relatedWrites } = cases[0]!;
  const facts = result.cases[0]!.facts!;
  const find = (id: number | undefined) => operations.find(({ request }) => request === id)!;
  const list = (kind: string) =>
    facts
      .incidents!.filter((each) => each.kind === kind)
      .flatMap(({ id }) => incidentRequests![id]!.map(find));
  return { facts, operations, find, list, ...relatedWrites!, ...findHeadlineIncident(result)! };
}

const isolatedRegion = [
  "systems: [dynamodb]",
  "table: { regions: [us-east-1, eu-west-1] }",
  "faults: [{ at: 2s, isolate: eu-west-1, for: 3s }]",
  "duration: 7s",
];

test("overwritten updates are identified, and not all blamed on the fault [slow]", async (t) => {
  const { incident, operations, list, find, replacedBy } = await run(
    ...isolatedRegion,
    "workload: { rate: 20/s, requests: add-one, keys: 1 }",
  );
  const lost = list("loss");
  const kept = operations.filter(
    (it) => it.kind === "update" && it.outcome === "ok" && !lost.includes(it),
  );
  const final = Number(operations.findLast(({ phase }) => phase === "audit")!.result);
  t.deepEqual(
    kept.map(({ result }) => Number(result)).sort((one, other) => one - other),
    Array.from({ length: final }, (_, index) => index + 1),
  );
  for (const { request, key } of lost) t.not(find(replacedBy[request]).key, key);
  const count = lost.filter((it) => it.completed! >= 2e6 && it.invoked <= 5e6).length;
  t.like(incident, {
    count: lost.length,
    duringFaults: count,
    scope: { loss: "overwritten" },
    cause: { test: { relation: "none" }, isAlsoOutsideFaults: true },
  });
  t.true(count < lost.length);
});

test("each stale read names an acknowledged write that it missed [slow]", async (t) => {
  const { list, find, missed } = await run(...isolatedRegion, "workload: { rate: 20/s, keys: 2 }");
  for (const read of list("stale-reads")) {
    const write = find(missed[read.request]);
    t.like(write, { outcome: "ok", item: { key: read.item!.key } });
    t.true(write.completed! < read.invoked && write.argument !== read.result);
  }
});

test("writes that are acknowledged in bursts after one crash are one outage [slow]", async (t) => {
  const { facts, incident } = await run(
    "systems: [mongodb]",
    "workload: { rate: 20/s }",
    "faults: [{ at: 10s, crash: primary }]",
    "duration: 50s",
  );
  const { series, until, intermittent } = facts.outage!;
  t.is(series, undefined);
  t.true(intermittent!.until > until + 4e6);
  t.deepEqual(facts.incidents, [{ ...incident, ...intermittent }]);
});

test("one hung write is no outage, and the system that failed requests leads", async (t) => {
  const file = `systems: [dynamo:R1W1, cassandra:ONE]
workload: { rate: 25/s, keys: 4 }
faults: [{ at: 3s, isolate: b, for: 5s }]
duration: 9s`;
  const { result } = await runFile(file, { seed: 5 });
  t.is(result.cases[0]!.facts!.minorityOutage, undefined);
  t.is(findHeadlineIncident(result)!.caseIndex, 1);
});

test("an outage names both faults that cost the majority [slow]", async (t) => {
  const { incident } = await run(
    "systems: [dynamodb-partition]",
    "workload: { rate: 20/s }",
    "faults: [{ at: 1s, crash: follower, for: 4s }, { at: 2s, crash: leader, for: 3s }]",
    "duration: 7s",
  );
  t.like(incident.cause, { fault: 0, otherFaults: [1], test: { relation: "joint" } });
});

test("the example of a failed invariant is the request that violated it", async (t) => {
  const { incident, operations } = await run(
    "systems: [dynamodb-partition]",
    "settings: { bug: ack-before-quorum }",
    "workload: { rate: 10/s, writes: 1 }",
    "duration: 1s",
  );
  t.deepEqual(incident.examples, [operations.find(({ phase }) => phase === "load")!.request]);
});

test("the verdict relates its count of lost writes to that of the headline", async (t) => {
  const file = `systems: [mongodb:w:1+local]
workload: { rate: 10/s, keys: 100, items: 0 }
faults: [{ at: 1s, isolate: a, for: 14s }]
duration: 18s
expect: { holds: [acknowledged-writes-survive] }`;
  const { result } = await runFile(file, { seed: 5 });
  t.true(result.sentence.includes(`lost ${findHeadlineIncident(result)!.incident.count} of`));
});

const slowLink = "slow-link: 2s, between: [c, [a, b]]";
for (const [name, faults, expected] of [
  [
    "overlapping outages of two minority sides",
    "{at: 2s, isolate: a, for: 3s}, {at: 4s, isolate: b, for: 4s}",
    ["a 2", "b 4"],
  ],
  [
    "two outages of one zone",
    `{at: 1s, ${slowLink}, for: 3s}, {at: 8s, ${slowLink}, for: 4s}`,
    ["c 1", "c 8"],
  ],
  [
    "a zone's outage and a longer one of all zones",
    `{at: 1s, ${slowLink}, for: 3s}, {at: 8s, outage: a}, {at: 8s, outage: b}`,
    ["c 1"],
  ],
] as const)
  test(`${name} are listed separately [slow]`, async (t) => {
    const { facts, find } = await run(
      "systems: dynamodb-partition:strong",
      "workload: {rate: 30/s, writes: 100%, length: 15s}",
      `faults: [${faults}]`,
    );
    const outages = facts.incidents!.filter(({ scope }) => scope.places);
    t.deepEqual(
      outages.map(({ scope, from }) => `${scope.places} ${Math.round(from / 1e6)}`),
      [...expected],
    );
    for (const { scope, examples } of outages)
      t.deepEqual([...new Set(examples.map((id) => find(id).process.split("-")[1]))], scope.places);
  });
