import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const real = new URL("../../../scenarios/catalog/", import.meta.url);

test("in a network partition, DynamoDB rejects the minority side, Dynamo and Cassandra at ONE diverge, and Cassandra at QUORUM does neither [slow]", async (t) => {
  const { code, out, err } = await createTestCli(t)
    .with({ scenarios: real })
    .type(
      "compare",
      "network-partition",
      "--systems",
      "dynamodb,dynamo,cassandra:ONE,cassandra:QUORUM",
      "--seed",
      "7",
      "--json",
    );
  t.is(err, "");
  t.is(code, 0);
  const { requests, systems } = JSON.parse(out);
  t.regex(requests.hash, /^[0-9a-f]{16}$/);
  t.true(requests.count > 3_000);
  const { dynamodb, dynamo } = systems;
  t.deepEqual(Object.keys(systems), ["dynamodb", "dynamo", "cassandra:ONE", "cassandra:QUORUM"]);
  t.is(dynamodb.linearizable, "holds");
  t.is(dynamodb.writeAvailabilityMinority, 0);
  t.is(dynamodb.divergentKeys, 0);
  t.is(dynamo.linearizable, "broken");
  t.true(dynamo.brokenBy[0].until < dynamo.brokenBy.at(-1).from);
  t.deepEqual(dynamo.setup.machines, { a: 2, b: 2, c: 2 });
  t.false("onDemandCostPerMillion" in dynamo);
  for (const accepting of [dynamo, systems["cassandra:ONE"]]) {
    t.is(accepting.linearizable, "broken");
    // Cassandra's driver sends requests to silent replicas until ten of them have timed out.
    t.true(accepting.availabilityMinority > (accepting === dynamo ? 0.9 : 0.85));
    t.true(accepting.divergentKeys > 10);
    t.is(accepting.divergentKeysAtEnd, 0);
  }
  const quorum = systems["cassandra:QUORUM"];
  t.is(quorum.availabilityMinority, 0);
  t.true(quorum.availabilityMajority > 0.9);
  // Only the assumed clock error can make this history non-linearizable, and ONE needs none.
  t.true(quorum.linearizable === "holds" || quorum.control.decides.includes("linearizable"));
  t.not(quorum.results.linearizable.result, "guaranteed");
  t.false(systems["cassandra:ONE"].control.decides.includes("linearizable"));
  t.is(quorum.divergentKeys, 0);
});

test("an unknown system or level is rejected with the nearest name", async (t) => {
  const here = createTestCli(t).with({ scenarios: real });
  const typed = async (systems: string) =>
    here.type("compare", "network-partition", "--systems", systems, "--seed", "7");
  const cases = [
    ["dinamo", 'quorate: unknown system "dinamo": did you mean dynamo?\n'],
    [
      "dynamodb:evntual",
      /^quorate: dynamodb has no consistency level "evntual": did you mean eventual\?\n$/,
    ],
    ["dynamo,dynamo", "quorate: --systems lists dynamo twice: expected each system only once\n"],
    ["dynamo,", /expected comma-separated names/],
  ] as const;
  for (const [systems, sentence] of cases) {
    const { code, err } = await typed(systems);
    t.is(code, 254);
    if (typeof sentence === "string") t.is(err, sentence);
    else t.regex(err, sentence);
  }
});

test("a scenario specific to one database is rejected, and comparable scenarios are listed [slow]", async (t) => {
  const here = createTestCli(t).with({ scenarios: real });
  const { code, err } = await here.type("compare", "hot-partition", "--seed", "7");
  t.is(code, 254);
  t.regex(
    err,
    /^quorate: hot-partition uses table features specific to dynamodb \(.* `quorate compare` lists/,
  );
  const { out } = await here.type("compare");
  t.regex(out, /^network-partition /m);
  t.notRegex(out, /^(hot-partition|dns-outage-of-2025) /m);
});

test("depending on the system, an index lags its table, is updated with its row, or is unsupported [slow]", async (t) => {
  const { out } = await createTestCli(t)
    .with({ scenarios: real })
    .type(
      "compare",
      "index-lag",
      "--systems",
      "dynamodb,dynamo,postgres:on",
      "--seed",
      "7",
      "--json",
    );
  const { dynamodb, dynamo, "postgres:on": relational } = JSON.parse(out).systems;
  t.true(dynamodb.indexLagP50 > 5);
  t.true(dynamodb.indexOwnWriteMissRate > 0);
  t.is(relational.staleQueries, 0);
  t.deepEqual(dynamo.unsupported, ["query"]);
  t.false("queryLatencyP50" in dynamo);
});

test("the output folder contains a report, the same metrics as JSON, and the replay command [slow]", async (t) => {
  const here = createTestCli(t).with({ scenarios: real });
  const words = ["compare", "leader-crash", "--systems", "dynamo", "--length", "2s", "--seed", "7"];
  const { out } = await here.type(...words, "--out", "it");
  t.regex(out, /report: it\/report\.html\n/);
  const read = (name: string) => readFileSync(join(here.directory, "it", name), "utf8");
  t.regex(read("report.html"), /^<!doctype html>/);
  t.is(read("results.json"), (await here.type(...words, "--json", "--no-report")).out);
  const { code, err } = await here.type("replay", "it");
  t.is(code, 254);
  t.regex(
    err,
    /describes a comparison, not a run: repeat it with `npx quorate compare leader-crash --systems dynamo --duration 2s --seed 7`/,
  );
});

test("several seeds give means with confidence intervals and per-seed differences [slow]", async (t) => {
  const { out } = await createTestCli(t)
    .with({ scenarios: real })
    .type(
      "compare",
      "leader-crash",
      "--systems",
      "dynamodb,dynamo",
      "--seeds",
      "1..3",
      "--length",
      "9s",
      "--json",
    );
  const { seeds, systems } = JSON.parse(out);
  t.is(seeds.count, 3);
  t.deepEqual(systems.dynamodb.linearizable, { holds: 3, broken: 0, unknown: 0 });
  const { longestOutage, differences } = systems.dynamo;
  t.true(longestOutage.low <= longestOutage.mean && longestOutage.mean <= longestOutage.high);
  t.true(differences.longestOutage.high < 0);
  t.false("differences" in systems.dynamodb);
  t.like(systems.dynamodb.results.linearizable, { guaranteed: 3, violated: 0 });
});

test("--pacelc measures that DynamoDB rejects minority writes and Dynamo accepts them [slow]", async (t) => {
  const { code, out, err } = await createTestCli(t)
    .with({ scenarios: real })
    .type(
      "compare",
      "--pacelc",
      "--systems",
      "dynamodb:strong,dynamo:R1W1",
      "--seed",
      "7",
      "--json",
    );
  t.is(code, 0, err);
  const { "dynamodb:strong": dynamodb, "dynamo:R1W1": dynamo } = JSON.parse(out).systems;
  t.regex(dynamodb.givesUpInCut, /availability/);
  t.is(dynamodb.inCut.divergentKeys, 0);
  t.regex(dynamo.givesUpInCut, /consistency/);
  t.true(dynamo.inCut.writeAvailabilityMinority > dynamodb.inCut.writeAvailabilityMinority);
});
