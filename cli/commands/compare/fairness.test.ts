/** Checks that every column of a comparison gets the same experiment and runs what it says. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

/** Runs `quorate compare` with seed 7, after writing the given files. */
function runCompare(t: ExecutionContext, words: string, files: Record<string, unknown> = {}) {
  const cli = createTestCli(t).with({ scenarios });
  for (const [name, data] of Object.entries(files))
    writeFileSync(join(cli.directory, name), JSON.stringify(data));
  return cli.type("compare", ...words.split(" "), "--seed", "7", "--no-report", "--verbose");
}

async function compareAsJson(t: ExecutionContext, words: string, files?: Record<string, unknown>) {
  const { code, out, err } = await runCompare(t, `${words} --json`, files);
  t.is(code, 0, err || out);
  return JSON.parse(out);
}

/**
 * For up to 35 s after a silent failure, MongoDB's new primary learns its secondary's position only
 * from heartbeats, so a majority write can miss the deadline of 1 s.
 */
const getMinimumShare = (name: string, usual: number) =>
  name.startsWith("mongodb:majority") ? 0.6 : usual;

test("a partition outlasts every failover, so weak levels lose acknowledged writes [slow]", async (t) => {
  const { systems, faults, notes } = await compareAsJson(
    t,
    "minority-cut --systems mongodb:w:1+local,mongodb:majority+local,mongodb:majority+linearizable,postgres:local,postgres:on",
  );
  t.like(faults, [{ from: 5e6, until: 65e6 }]);
  t.regex(notes[0], /lasts 60\ss instead of 10\ss/);
  for (const name of ["mongodb:w:1+local", "postgres:local"]) {
    const { results, acknowledgedRolledBack, lost, brokenBy } = systems[name];
    t.is(results.linearizable.result, "violated", name);
    t.is(results["acknowledged-writes-survive"].result, "violated", name);
    t.true(acknowledgedRolledBack > 50 && lost === acknowledgedRolledBack, name);
    // The counterexample includes the write whose value the last read returned.
    const read = brokenBy.at(-1);
    t.true(
      read.value === null ||
        brokenBy.some((each: typeof read) => each.kind === "put" && each.value === read.value),
    );
  }
  for (const name of ["mongodb:majority+linearizable", "postgres:on"]) {
    t.like(systems[name], { lost: 0, acknowledgedRolledBack: 0 });
    t.is(systems[name].results.linearizable.result, "guaranteed", name);
  }
  for (const name of Object.keys(systems)) {
    const { facts, availabilityMajorityAfterFailover } = systems[name];
    const { leadership } = facts;
    t.deepEqual(leadership.first, ["storage-a-1"]);
    t.true(leadership.takeovers[0].at > 5e6 && leadership.takeovers[0].at < 45e6, name);
    t.true(availabilityMajorityAfterFailover > getMinimumShare(name, 0.95), name);
  }
});

test("the assumed clock error that decides Cassandra's verdict has a control run [slow]", async (t) => {
  const words =
    "minority-cut --length 3s --rate 200/s --systems cassandra:QUORUM --set clockError=10ms";
  const { linearizable, staleReads, control } = (await compareAsJson(t, words)).systems[
    "cassandra:QUORUM"
  ];
  t.is(linearizable, "broken");
  t.true(staleReads > 0);
  t.like(control, { setting: "clockError", assumed: "10ms", figures: { staleReads: 0, lost: 0 } });
  t.true(control.decides.includes("linearizable"));
  const { out } = await runCompare(t, words);
  t.regex(out, /^ +linearizable +violated\*/m);
  t.regex(out, /\* assumes clockError=10ms; a control run with 0s does not violate/);
});

test("a column does not depend on the other columns, and all leaders start in one zone [slow]", async (t) => {
  const words = "a-cut-at-each-level --rate 10/s --systems dynamodb";
  const alone = await compareAsJson(t, words);
  const together = await compareAsJson(t, `${words},mongodb:majority,postgres:on`);
  t.deepEqual(together.systems.dynamodb, alone.systems.dynamodb);
  for (const name of Object.keys(together.systems)) {
    t.regex(together.systems[name].facts.leadership.first.join(), /^storage-a(-1)?$/);
    t.true(
      together.systems[name].availabilityMajorityAfterFailover > getMinimumShare(name, 0.9),
      name,
    );
  }
});

test("a column's level replaces that of the scenario's own case [slow]", async (t) => {
  const { systems } = await compareAsJson(
    t,
    "commits-lost-at-a-standby --rate 30/s --systems postgres:local,postgres:on",
  );
  t.like(systems["postgres:on"], { lost: 0, acknowledgedRolledBack: 0 });
  t.deepEqual(systems["postgres:on"].setup.settings, {
    leaderLockTtl: "5s",
    leaderLockRenewalInterval: "1s",
    lockService: "shared",
    synchronousStandbys: "1",
  });
  t.true(systems["postgres:local"].acknowledgedRolledBack > 0);
});

test("a weak level that passes is not violated, and a strong one is guaranteed [slow]", async (t) => {
  const { out } = await runCompare(
    t,
    "leader-crash --length 1s --rate 20/s --systems postgres:local,postgres:on,mysql:on",
  );
  t.regex(out, /^ +linearizable +none\sseen +guaranteed +none\sseen/m);
  t.regex(out, /^mysql:on\n +3 nodes \(a: 1, b: 1, c: 1\); writes at on; settings engine=mysql/m);
});

test("write and read levels apply separately [slow]", async (t) => {
  const { systems } = await compareAsJson(
    t,
    "leader-crash --length 2s --systems cassandra:ALL+ONE,cassandra:ONE,mongodb:w:1+majority,mongodb:majority",
  );
  const { "cassandra:ALL+ONE": all, "cassandra:ONE": one } = systems;
  t.true(all.writeLatencyP50 > 2 * one.writeLatencyP50);
  t.true(all.readLatencyP50 < 1.2 * one.readLatencyP50);
  t.true(
    systems["mongodb:w:1+majority"].writeLatencyP50 <
      0.7 * systems["mongodb:majority"].writeLatencyP50,
  );
});

test("a level reaches transactions and the later steps of a request [slow]", async (t) => {
  const { systems } = await compareAsJson(
    t,
    "healthy-day --requests transact-put,transact-get --keys 20 --length 1s --rate 100/s --systems dynamodb,dynamo,postgres:off,postgres:on",
  );
  t.true(systems["postgres:off"].writeLatencyP50 < 0.7 * systems["postgres:on"].writeLatencyP50);
  t.is(systems.dynamodb.results["transactions-serializable"].result, "guaranteed");
  t.regex(systems.dynamo.notComparable, /^it does not support .*transact-write/);
  const transfers = await compareAsJson(
    t,
    "money-moves-once --length 2s --systems mongodb:w:1+local,mongodb:w:3+linearizable,dynamo",
  );
  const { "mongodb:w:1+local": weak, "mongodb:w:3+linearizable": strong } = transfers.systems;
  t.true(weak.writeLatencyP50 < 0.7 * strong.writeLatencyP50);
  t.true(weak.readLatencyP50 < 0.7 * strong.readLatencyP50);
  t.false("availability" in transfers.systems.dynamo);
});

test("a system without interactive transactions gets dashes and a reason", async (t) => {
  const { out } = await runCompare(t, "write-skew --length 2s --systems dynamodb,postgres:on");
  t.regex(out, /^ +serializable +– +violated/m);
  t.regex(out, /^ +served within 1\ss +– +\d/m);
  t.regex(out, /not compared, because it has no interactive transactions/);
  t.notRegex(out, /realtime/);
});

test("a replica set has the scenario's three members, so w:3 fails when one is down [slow]", async (t) => {
  const { systems } = await compareAsJson(t, "an-arbiter-in-place-of-a-copy --systems mongodb:w:3");
  t.deepEqual(systems["mongodb:w:3"].setup.machines, { a: 1, b: 1, c: 1 });
  t.is(systems["mongodb:w:3"].availabilityDuringFaults, 0);
});

test("the user's faults run as written, with a lower bound and a note if they are too short", async (t) => {
  const files = { "faults.json": [{ at: "2s", crash: "leader", for: "4s" }] };
  const words =
    "leader-crash --faults faults.json --length 8s --rate 20/s --systems dynamodb,mongodb:majority --set mongodb.electionTimeout=20s";
  const { systems, faults, extendedBy, replay } = await compareAsJson(t, words, files);
  t.like(faults, [{ from: 2e6, until: 6e6 }]);
  t.is(extendedBy, undefined);
  t.true(systems.dynamodb.longestOutage < 3_000);
  t.true(systems["mongodb:majority"].facts.endsInOutage);
  t.regex(systems["mongodb:majority"].setup.notes.join(), /ended after 4\ss, before a failover/);
  t.regex(replay, /--faults faults\.json --set mongodb\.electionTimeout=20s .*--duration 8s/);
});

test("increments that a client resends are counted if they apply twice [slow]", async (t) => {
  const files = { "faults.json": [{ at: "1s", pause: ["follower", "follower-2"], for: "3s" }] };
  const words =
    "leader-crash --faults faults.json --requests add-one --keys 1 --rate 10/s --length 8s --systems";
  const { systems } = await compareAsJson(t, `${words} mongodb:majority,postgres:on`, files);
  t.is(systems["mongodb:majority"].appliedTwice, 0);
  t.is(systems["postgres:on"].appliedTwice, 0);
  const retrying = await compareAsJson(
    t,
    `${words} postgres:on --set client.timeout=1s --set client.retryOnUnknownOutcome=all`,
    files,
  );
  t.true(retrying.systems["postgres:on"].appliedTwice > 5);
});

test("a PACELC class does not depend on the other systems [slow]", async (t) => {
  const words = "--pacelc --rate 100/s --systems postgres:on";
  const { systems } = await compareAsJson(t, words);
  t.like(systems["postgres:on"], { givesUpInCut: "availability", givesUpOtherwise: "latency" });
  const { out } = await runCompare(t, `${words},postgres:local`);
  t.regex(out, /minority writes.* minority reads.* majority writes/);
  t.regex(out, /^Gave up availability\n +postgres.*^Gave up latency\n +postgres/ms);
});

test("--set goes to one database by prefix, or to all that have the setting", async (t) => {
  const { systems } = await compareAsJson(
    t,
    "leader-crash --length 1s --rate 10/s --systems dynamo,cassandra:ONE,postgres:on --set cassandra.gc_grace_seconds=60 --set gossipInterval=2s --set dynamo.gossipInterval=3s",
  );
  t.deepEqual(systems.dynamo.setup.settings, { gossipInterval: "3s" });
  t.like(systems["cassandra:ONE"].setup.settings, { gossipInterval: "2s" });
  t.regex(systems["cassandra:ONE"].setup.settings.gcGrace, /^(60s|1m(in)?)$/);
  t.deepEqual(systems["postgres:on"].setup.settings, { synchronousStandbys: "1" });
});

test("a setting that reaches no column, or contradicts one, is rejected", async (t) => {
  const cases = [
    [
      "hintedHandof=off",
      /no compared system has the setting "hintedHandof": did you mean hintedHandoff\?/,
    ],
    ["cassandra.leaderLockTtl=5s", /cassandra has no setting "leaderLockTtl"/],
    ["casandra.hintedHandoff=off", /unknown system "casandra" .* did you mean cassandra\?/],
    ["mysql.leaderLockTtl=5s", /refers to mysql, which is not being compared/],
    ["writes=ALL", /conflicts with the column cassandra:ONE/],
    ["engine=mysql", /conflicts with the column postgres:on/],
    ["hints=maybe", /cassandra:ONE: invalid value "maybe" for setting hintedHandoff/],
  ] as const;
  for (const [change, message] of cases) {
    const words = `leader-crash --systems cassandra:ONE,postgres:on --set ${change}`;
    const { code, err } = await runCompare(t, words);
    t.is(code, 254, change);
    t.regex(err, message);
  }
});

test("the columns of a scenario file are its systems, each at its own level [slow]", async (t) => {
  const file = {
    systems: ["cassandra:ALL", "cassandra:ONE", "dynamodb"],
    workload: { requests: "transact-put", rate: "20/s" },
    duration: "1s",
  };
  const { systems } = await compareAsJson(t, "mine.json", { "mine.json": file });
  t.deepEqual(Object.keys(systems), file.systems);
  t.true(systems["cassandra:ALL"].writeLatencyP50 > systems["cassandra:ONE"].writeLatencyP50);
  t.is(systems.dynamodb.lost, 0);
});

test("an extended comparison keeps its number of requests, and names its rate [slow]", async (t) => {
  const words = "leader-crash --systems postgres:on";
  const { requests, faults, notes } = await compareAsJson(t, words);
  t.like(faults, [{ from: 5e6, until: 65e6 }]);
  // The scenario sends 100 requests per second for 15 s.
  t.true(Math.abs(requests.count - 1_500) < 150, `${requests.count}`);
  t.regex(notes[0], /the rate is 22\/s.*--rate 100\/s/);
  for (const flag of ["--rate 22/s", "--set workload.rate=22/s"]) {
    const given = await compareAsJson(t, `${words} ${flag}`);
    t.deepEqual(given.requests, requests, flag);
    t.notRegex(given.notes[0], /the rate is/);
  }
});
