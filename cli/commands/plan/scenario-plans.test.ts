import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, text: string) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  writeFileSync(join(directory, "a.yaml"), text);
  const run = (line: string) => type(...line.split(" "), "--no-report");
  const json = async (line: string) => {
    const { out, err } = await run(`${line} --json`);
    t.not(out, "", err);
    return JSON.parse(out);
  };
  return { run, json };
}

const isNear = (t: ExecutionContext, actual: number, expected: number) =>
  t.true(Math.abs(actual - expected) <= 0.02 * expected, `${actual}, expected ${expected}`);

const small = "systems: dynamodb\ntable: { rcu: 50, wcu: 50 }\n";

test("phases are planned like a rate with segments [slow]", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
table: { rcu: 50, wcu: 50, start: new }
workload: { rate: 20/s, keys: 1000, writes: 100% }
phases: { quiet: { until: 5s }, spike: { until: 15s, rate: 300/s } }`,
  );
  const flags = "--wcu 50 --start new --rate 20/s:5s,300/s:10s --keys 1000 --writes 1 --clients 12";
  const { throttledShare, limits } = await json("plan a.yaml");
  t.true(throttledShare > 0.7);
  t.deepEqual(limits, (await json(`plan ${flags}`)).limits);
  const [fix] = (await json("advise a.yaml")).cures;
  t.is((await json(fix.replay.replace("npx quorate ", ""))).throttledShare, 0);
});

test("only the clients without an end continue for a day", async (t) => {
  const { json } = withFile(
    t,
    `${small}duration: 10s\ntenants: { web: { rate: 1/s }, job: { rate: 30/s, until: 10s } }`,
  );
  t.like(await json("plan a.yaml"), { length: 86_400e6, requests: 86_400 + 300 });
});

test("each phase has the cost of its own requests", async (t) => {
  const { json } = withFile(
    t,
    `${small}workload: { rate: 20/s, keys: 1000, writes: 100% }
phases: { large: { until: 1min, itemBytes: 10KB }, small: { until: 60min } }`,
  );
  const { limits, resources } = await json("plan a.yaml");
  // The mean of the hour is 23 WCU.
  t.like(limits[0], { demand: 200, limit: 50 });
  isNear(t, resources[0].write.requestedUnits, 200 * 60 + 20 * 3_540);
});

test("a scan beside other traffic reads the items that the other tenant writes", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
table: { rcu: 100, wcu: 100 }
workload: { keys: 8000, items: 0 }
tenants:
  web: { rate: 20/s, writes: 50%, reads: strong }
  report: { rate: 0.25/s, requests: scan }`,
  );
  const { answer, resources } = await json("plan a.yaml");
  t.regex(answer.sentence, /^No\./);
  // The gets need 10 RCU, and a scan of 8,000 items of 1,000 bytes needs 977 units.
  isNear(t, resources[0].read.peakRequested, 10 + 977 / 4);
  isNear(t, resources[0].write.peakRequested, 10);
});

test("after a Region switch, one Region needs the capacity for all reads [slow]", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
table: { regions: [us-east-1, us-west-2], wcu: 50, rcu: 60 }
workload: { rate: 10/s, keys: 50, writes: 0%, reads: strong, itemBytes: 39KB }
faults: [{ at: 10s, switch-region: us-west-2 }]
duration: 20s`,
  );
  const { answer, limits } = await json("plan a.yaml");
  t.false(answer.isYes);
  t.like(limits[0], { demand: 100, limit: 60 });
  t.true(limits[0].from >= 10e6);
  isNear(t, (await json("advise a.yaml")).asItIs.throttledShare, 0.4);
  const cutOff = await json("plan a.yaml --length 1s");
  t.regex(cutOff.answer.sentence, /^Unknown.*switch.*after its end/);
});

const gaps = {
  "the requests of batch": "tenants: { web: {}, batch: { workers: 1 } }",
  "the cost of requests that find": "tenants: { a: { itemBytes: 20KB }, b: { rate: 20/s } }",
  "the case loop": "cases: [{ name: open }, { name: loop, workload: { workers: 1 } }]",
  "the backfill": "faults: [{ at: 1s, add-index: { partitionKey: state } }]",
};

for (const [gap, text] of Object.entries(gaps)) {
  test(`a plan that leaves out ${gap} does not say Yes [check]`, async (t) => {
    const { run, json } = withFile(t, `${small}workload: { rate: 5/s }\n${text}`);
    const { answer } = await json("plan a.yaml");
    t.like(answer, { isYes: false, isUnknown: true });
    t.true(answer.sentence.startsWith(`Unknown. The plan leaves out ${gap}`), answer.sentence);
    t.is((await run("plan a.yaml --max-throttled 1%")).code, 2);
  });
}

test("a key that is hot in only one phase is not averaged into a Yes", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
workload: { rate: 150/s, itemBytes: 10KB, writes: 100%, keys: 1M }
phases: { usual: { until: 10min }, sale: { until: 11min, keys: 1 } }
table: { onDemand: true }`,
  );
  t.regex((await json("plan a.yaml")).answer.sentence, /^Unknown\. .*hot keys that change/);
});

test("random faults and another system's joins are named, and leave the answer", async (t) => {
  const { json } = withFile(
    t,
    `workload: { rate: 5/s }
randomFaults: { intensity: 0.5 }
cases:
  - { name: table, system: dynamodb, table: { wcu: 50 } }
  - name: ring
    system: cassandra
    topology: { zones: { a: 2, b: 2, c: 2 } }
    faults: [{ at: 5s, join: storage-a-2 }]`,
  );
  const { answer, warnings } = await json("plan a.yaml");
  t.true(answer.isYes);
  t.regex(warnings[0], /random faults, case ring\.$/);
});

test("advice covers every case [slow]", async (t) => {
  const { json } = withFile(
    t,
    `${small}workload: { rate: 20/s, keys: 1000, writes: 100% }
cases: [{ name: today }, { name: sale, workload: { rate: 300/s } }]`,
  );
  const { answer, warnings, cures } = await json("advise a.yaml");
  t.regex(answer, /^This advice is for the case sale\. Recommended/);
  t.regex(warnings[0], /^In the case today, this configuration throttles 0/);
  const plan = await json(cures[0].replay.replace("npx quorate ", ""));
  t.is(plan.throttledShare, 0);
  t.like(plan.cases, [{ answer: { isYes: true } }, { answer: { isYes: true } }]);
});

test("the advice for a hot GSI key does not depend on the seed [slow]", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
table: { indexes: [{ name: by-report, partitionKey: report, sortKey: resource }] }
workload:
  rate: 0/s:58min,1000/s:2min,repeat
  writes: 100%
  itemBytes: 3KB
  keys: latest
  attributes: report=1
duration: 6h`,
  );
  const flags = new Set<string>();
  for (const seed of [1, 2, 3])
    flags.add((await json(`advise a.yaml --seed ${seed}`)).cures[0].flags);
  t.is(flags.size, 1, [...flags].join("\n"));
});

test("advice for a varying rate mentions scheduled scaling [slow]", async (t) => {
  const { run } = withFile(t, "");
  const advise = async (rate: string) => (await run(`advise --wcu 50 --rate ${rate}`)).out;
  t.regex(await advise("60/s:9h,250/s:2h,60/s:13h"), /peak\s+is\s+predictable/);
  t.notRegex(await advise("60/s"), /predictable/);
});

test("a quiet last phase does not dilute the throttling of a spike", async (t) => {
  const { run } = withFile(
    t,
    `${small}workload: { writes: 100%, keys: 500, retries: false }
phases: { spike: { until: 5s, rate: 300/s }, quiet: { rate: 5/s } }
duration: 8s`,
  );
  const { code, out } = await run("plan a.yaml --max-throttled 1%");
  t.is(code, 1);
  t.regex(out, /^answer: No\. 7\d/);
});

test("a last rate segment without a duration continues for a day, like a last phase", async (t) => {
  const { json } = withFile(
    t,
    `${small}duration: 110s\nworkload: { writes: 100%, keys: 500, rate: "5/s:100s,60/s" }`,
  );
  // The quiet start saves 4,500 WCU, which cover the first 450 s of the excess.
  isNear(t, (await json("plan a.yaml")).throttledShare, 10 / 60);
  t.true((await json("plan a.yaml --rate 300/s:5s,1/s")).throttledShare > 0.5);
});

test("a file's consumers reach plan, advise and the limits of run [slow]", async (t) => {
  const { json, run } = withFile(
    t,
    `systems: dynamodb
table:
  stream: new-image
  consumers: [{ name: search, kind: copy, zone: b, bug: no-lineage, function: { batch: 1 } }]
settings: { consumerProcessingTime: 500ms }
workload: { rate: 20/s, writes: 100% }
duration: 1s`,
  );
  t.regex((await json("plan a.yaml")).answer.sentence, /^No\. .* consumer .*falls behind/);
  t.is((await run("advise a.yaml")).code, 0);
  t.is((await run("run a.yaml --seed 1 --max-cost 1")).code, 1);
});

test("a phase that --duration cuts off makes a Yes unknown", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(
    join(directory, "a.yaml"),
    `systems: [dynamodb]
table: { wcu: 50 }
phases:
  quiet: { until: 1h, rate: 10/s, writes: 100% }
  sale: { until: 2h, rate: 800/s, writes: 100% }`,
  );
  const { out } = await type("plan", "a.yaml", "--duration", "30min", "--quiet", "--no-report");
  t.regex(out, /^answer: Unknown\. The plan leaves out the workload sale, which starts after/);
});
