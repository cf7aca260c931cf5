import { readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function compare(t: ExecutionContext, line: string) {
  let out = "";
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
    out: { write: (text) => void (out += text), isClosed: false, isTerminal: false, columns: 80 },
  });
  const { code, err } = await type(...`compare ${line} --seed 1 --jobs 1`.split(" "));
  t.is(code, 0, err);
  return { out: out.replaceAll("\u00a0", " "), text: out.replaceAll(/\s+/g, " "), directory };
}

const expected = `cp-vs-ap, seed 1
In a network partition, which databases stay available, and which stay
consistent?

  database                       not served on side  longest   stale   lost
                                 majority  minority  wait      reads   writes
Gave up availability (CP)
  dynamodb:strong                0.53 %    98.4 %    4.37 s    none    none
  cassandra:QUORUM               2.95 %    100 %     2.00 s    none    none seen
  mongodb:majority+linearizable  2.15 %    100 %     59.6 s    none    none
  postgres:on                    43.3 %    84 %      5 s       none    none
Gave up consistency (AP)
  dynamo                         none      none      1.05 s    41.1 %  none
  cassandra:ONE                  2.95 %    25.5 %    2 s       35.8 %  none seen
Gave up both
  dynamodb:eventual              0.53 %    52.7 %    1.56 s    25.2 %  none
✖ mongodb:w:1+local              2.15 %    83.5 %    59.6 s    4.86 %  15
  mongodb:majority+local         2.15 %    91.5 %    59.6 s    none    none
✖ postgres:local                 43.3 %    66 %      5 s       6.71 %  34

  setup  DynamoDB (strong or eventual reads), Dynamo (R2W2 quorums), Cassandra
         (ONE or QUORUM), MongoDB (w:1 or majority writes, local or
         linearizable reads) and PostgreSQL (asynchronous or synchronous
         replication), 10 requests/s for 64 s. From 2 s to 62 s, zone a was
         partitioned from zones b and c. Assumed for PostgreSQL: failover by
         Patroni.
  note   cassandra:ONE: available, as no outage lasted to the partition's end
  note   cassandra:QUORUM: no stale reads seen, but not guaranteed
  note   mongodb:majority+local: no stale reads seen, but not linearizable
  note   dynamodb:strong; dynamodb:eventual: the failover time is assumed
         (settings failureDetectionTimeout, leaderLease)
  note   A side's share includes requests served only after the partition.
  note   The results with ✖ violate no guarantee at these settings.

Outages and setups: --verbose
verdict: holds — 144 checks passed (2 not guaranteed), 7 skipped.
report: out/report.html
replay: npx quorate compare cp-vs-ap --seed 1
`;

test("at 80 columns, cp-vs-ap has one line per database, and its page has the same groups [slow]", async (t) => {
  const { out, directory } = await compare(t, "cp-vs-ap --out out");
  t.is(out, expected);
  const page = readFileSync(join(directory, "out/report.html"), "utf8");
  const [summary = ""] = page.split('id="details"');
  t.deepEqual(summary.match(/(?<=<b>)Gave up [^<]+/g), out.match(/^Gave up .+/gm));
  t.true(page.includes("Of 10 configurations, 4 gave up availability (CP), "));
});

test("--verbose adds the outages and setups [slow]", async (t) => {
  const { text } = await compare(t, "cp-vs-ap --systems dynamodb --verbose --no-report");
  t.regex(
    text,
    /not served write outage, .* dynamodb:strong 31\.3 % failed 1\.90 s to 2\.64 s 59\.8 s/,
  );
  t.regex(text, /an on-demand table .* The majority side was zones b and c\./);
});

test("a qualification of an outage is a note [slow]", async (t) => {
  const { out, text } = await compare(
    t,
    "leader-election --systems cassandra:ONE,cassandra:QUORUM --no-report",
  );
  t.regex(out, /^ {2}cassandra:ONE .* s to [\d.]+ s .*\n {2}cassandra:QUORUM /m);
  t.regex(text, /note cassandra:ONE, cassandra:QUORUM: write outage [^:]+ for some keys/);
  t.regex(text, /note The fault on the leader lasts 60 s instead of 4 s/);
});

test("--pacelc gives the evidence of an inconsistency without stale reads [slow]", async (t) => {
  const { text } = await compare(t, "--pacelc --systems dynamo:R2W2");
  t.regex(text, /Gave up latency and consistency dynamo:R2W2 [^%]* 0 % /);
  t.regex(text, /without faults: no read was stale, but the history of \S+ is not linearizable/);
});

test("--pacelc groups the databases in both runs [slow]", async (t) => {
  const { text } = await compare(t, "cp-vs-ap --pacelc --systems postgres:on");
  t.regex(text, /in a partition .* Gave up availability postgres:on 0 of 91 /);
  t.regex(text, /without faults .* Gave up latency postgres:on /);
});
