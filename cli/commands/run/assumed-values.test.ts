import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

async function run(t: ExecutionContext, file: string, line = "mine.yaml") {
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "mine.yaml"), file);
  const { out, code, err } = await type("run", ...`${line} --seed 1 --out out`.split(" "));
  t.is(code, 0, out + err);
  const page = readFileSync(join(directory, "out", "report.html"), "utf8");
  return { text: out.replace(/\s+/g, " "), page };
}

const crash = (system: string) => `systems: [${system}]
workload: { rate: 30/s, writes: 100%, keys: 1 }
faults: [{ at: 1s, crash: leader, for: 5s }]
duration: 6s
`;

test("a failover time is assumed, except in a case that sets the deciding timeout [slow]", async (t) => {
  const note = "the failover time is assumed (settings failureDetectionTimeout, leaderLease)";
  const single = await run(t, crash("dynamodb"));
  t.true(single.text.includes(note), single.text);
  t.true(single.page.includes(note));
  const slow = "{ leaderHeartbeatInterval: 1.5s, failureDetectionTimeout: 3s }";
  const cases = `cases: [{ name: defaults }, { name: slow, settings: ${slow} }]`;
  const { text } = await run(t, crash("dynamodb") + cases);
  t.true(text.includes(`note defaults: ${note}`), text);
  t.is(text.split("the failover time").length, 2);
});

test("a setting that the user sets to its default is not assumed [slow]", async (t) => {
  const { text } = await run(t, crash("dynamodb"), "mine.yaml --set leaderLease=2s");
  t.regex(text, /the failover time is assumed \(setting failureDetectionTimeout\)/);
});

test("the documented timeouts of another database are not called assumed", async (t) => {
  t.notRegex((await run(t, crash("mongodb"))).text, /failover time is assumed/);
});

test("the first topic's answer calls its waits assumed [slow]", async (t) => {
  t.regex((await run(t, "", "leader-election")).text, /These assumed waits overlap/);
});

test("the start of back pressure is assumed, unless the queue's size is set [slow]", async (t) => {
  const line = "my-table --table mine.yaml --rate 600/s --writes 1 --keys latest --duration 2.5s";
  const capacity = (units: number) => ({ ReadCapacityUnits: units, WriteCapacityUnits: units });
  const table = JSON.stringify({
    TableName: "access-log",
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    ProvisionedThroughput: capacity(1_000),
    GlobalSecondaryIndexes: [
      {
        IndexName: "by-host",
        KeySchema: [{ AttributeName: "host", KeyType: "HASH" }],
        Projection: { ProjectionType: "KEYS_ONLY" },
        ProvisionedThroughput: capacity(10),
      },
    ],
  });
  const note = /the start of back pressure is assumed \(settings gsiMinQueueSize, gsiQueueDuration/;
  t.regex((await run(t, table, line)).text, note);
  const { text } = await run(t, table, `${line} --set gsiMinQueueSize=20`);
  t.regex(text, /GSI back pressure/);
  t.notRegex(text, /back pressure is assumed/);
});

test("a round trip between Regions is assumed, unless the file gives it [slow]", async (t) => {
  const note = /the round trip between Regions is an assumed 75 ms/;
  const table = `Resources:
  T:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      BillingMode: PAY_PER_REQUEST
      MultiRegionConsistency: STRONG
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      Replicas: [{ Region: us-east-1 }, { Region: us-east-2 }, { Region: us-west-2 }]`;
  t.regex((await run(t, table, "my-table --table mine.yaml --rate 20/s --duration 1s")).text, note);
  const file = (keys: string) =>
    `systems: [dynamodb]\nworkload: { rate: 20/s }\nduration: 1s\ntopology: { regions: [east, west]${keys} }`;
  t.regex((await run(t, file(""))).text, note);
  for (const roundTrip of ["75ms", "{ east/west: 75ms }"])
    t.notRegex((await run(t, file(`, roundTrip: ${roundTrip}`))).text, /round trip between/);
});

test("only the default GSI lag is called pessimistic [slow]", async (t) => {
  const file = readFileSync(new URL("../../../docs/example/sign-up.yaml", import.meta.url), "utf8");
  const line = "mine.yaml --duration 1s";
  t.regex((await run(t, file, line)).text, /gsiMaxDelay\) and deliberately pessimistic/);
  const { text } = await run(t, file, `${line} --set lagProfile=measured`);
  t.regex(text, /assumed \(settings lagProfile/);
  t.notRegex(text, /pessimistic/);
});

for (const line of [
  "compare mine.yaml --seed 1",
  "compare mine.yaml --seeds 1..2",
  "run mine.yaml --seeds 1..2",
])
  test(`${line} says for which database the failover time is assumed [slow]`, async (t) => {
    const { type, directory } = createTestCli(t).with({ scenarios });
    writeFileSync(join(directory, "mine.yaml"), crash("dynamodb, mongodb"));
    const { out } = await type(...`${line} --no-report`.split(" "));
    t.regex(out, /note +dynamodb: the failover time is assumed/i);
    t.is(out.split("the failover time").length, 2);
  });
