import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { parse } from "yaml";
import { isBrokenOnPurpose } from "../engine/overrides/under-random-faults.ts";
import { runScenario } from "../engine/run.ts";
import { copyScenarioFile } from "./copy.ts";
import { parseScenario } from "./scenario-file.ts";

const catalog = new URL("../catalog/", import.meta.url);
const paths = readdirSync(catalog, { recursive: true, encoding: "utf8" }).filter((path) =>
  /[/\\].+\.yaml$/.test(path),
);
const readCatalog = (path: string) =>
  readFileSync(new URL(path, catalog), "utf8").replace(/\n+catalog:.*/s, "\n");
const copyData = (text: string) => parse(copyScenarioFile(text), { merge: true });

test("a file that is no demonstration stays as it is", (t) => {
  const text = "systems:   [dynamodb]\nexpect: { maxOutage: 1s }\nanswer: { outcome: it held }\n";
  for (const each of [text, `${text}demonstration: false`]) t.is(copyScenarioFile(each), each);
});

test("the copy of cp-vs-ap keeps the metrics and the level that show its lesson", (t) => {
  t.like(copyData(readCatalog("core/cp-vs-ap.yaml")), {
    metrics: ["majorityWritesNotServed", "minorityWritesNotServed", "staleReads"],
    cases: [{ workload: { reads: "strong" } }, { system: "dynamo:R1W1" }],
  });
});

const demonstration = `# The setup.
systems: [dynamodb]
# This comment is about the bound.
expect: { maxOutage: 4s, holds: [no-stale-reads] }
cases:
  # This comment is about the control run.
  - name: bug
    settings: { bug: no-lease-wait }
    faults: &crash [{ at: 1s, crash: leader }]
    expect: { violated: [acknowledged-writes-survive] }
  # The main case.
  - name: main
    label: lease of {lease}
    faults: *crash
    workload: &load { rate: 5/s }
    expect: &bounds
      metrics: { failovers: { min: 1 } }
      # The reason for the check.
      holds: all-served
  - name: W=1
    settings: { writeQuorum: 1 }
    expect: { violated: { acknowledged-is-durable: one disk is no majority } }
  - name: stale
    label: quorum of {quorum}
    workload: *load
    expect: { violated: no-stale-reads, because: the reads are eventual }
  - { name: again, expect: *bounds }
controls:
  lease: { label: Lease, set: leaderLease, values: [1s, 2s] }
  rate: { label: Rate, set: [cases.0.workload.rate, cases.1.workload.rate], values: [5/s, 9/s] }
  quorum: { label: Quorum, set: cases.2.settings.writeQuorum, values: [1, 2] }
answer: { outcome: it held }
headline: [bug, main]
metrics: [acknowledged-writes-survive, no-stale-reads, lost, throttling]
labels: { acknowledged-writes-survive: safe }
demonstration: { compared: W=1 }
`;

test("the copy has no answer, bound, expected failure or control run, nor a reference to one", (t) => {
  const held = { holds: ["no-stale-reads", "all-served"] };
  const workload = { rate: "5/s" };
  const faults = [{ at: "1s", crash: "leader" }];
  t.deepEqual(copyData(demonstration), {
    systems: ["dynamodb"],
    cases: [
      { name: "main", label: "lease of {lease}", faults, workload, expect: held },
      { name: "stale", workload },
      { name: "again", expect: held },
    ],
    controls: {
      lease: { label: "Lease", set: "leaderLease", values: ["1s", "2s"] },
      rate: { label: "Rate", set: ["cases.0.workload.rate"], values: ["5/s", "9/s"] },
    },
    headline: ["main"],
    metrics: ["no-stale-reads", "lost", "throttling"],
    demonstration: true,
  });
});

test("the copy keeps the comments and aliases that still apply", (t) => {
  const copy = copyScenarioFile(demonstration);
  t.deepEqual(copy.match(/[#&*].*?(?=\.?$| \{)/gm), [
    "# The setup",
    "# The main case",
    "&load",
    "# The reason for the check",
    "*load",
  ]);
  t.is(copyScenarioFile(copy), copy);
});

test("the copy of a JSON file is JSON", (t) => {
  const json = JSON.stringify(parse(demonstration));
  t.deepEqual(JSON.parse(copyScenarioFile(json)), copyData(demonstration));
});

test("a merge key passes on no bound, and a system's own expectations are copied too", (t) => {
  const merged = `demonstration: true
cases:
  - &first { name: one, system: { system: dynamo, expect: { maxOutage: 1s } }, duration: 2s }
  - { <<: *first, name: two }`;
  const setup = { system: { system: "dynamo" }, duration: "2s" };
  t.deepEqual(copyData(merged).cases, [
    { name: "one", ...setup },
    { name: "two", ...setup },
  ]);
  const listed = `demonstration: true
expect: { holds: linearizable }
systems: [dynamodb, { system: dynamo, expect: { violated: linearizable } }]`;
  t.deepEqual(copyData(listed), {
    demonstration: true,
    systems: [{ system: "dynamodb", expect: { holds: ["linearizable"] } }, { system: "dynamo" }],
  });
});

test.serial(
  "the copy of every catalog file is valid, and expects no number and no failure [slow]",
  async (t) => {
    t.true(paths.length > 80);
    for (const path of paths) {
      const copy = copyScenarioFile(readCatalog(path));
      t.notRegex(copy, /^answer:|violated:|\bbug:|\b(min|max|maxOutage):|#.*\bbounds?\b/m, path);
      const { cases, answer, isDemonstration } = await parseScenario(copy, { name: path });
      t.deepEqual(
        [answer, isDemonstration],
        [undefined, true],
        `${path} needs "demonstration: true"`,
      );
      t.false(cases.some(isBrokenOnPurpose), path);
    }
  },
);

for (const path of [
  "consistency/clock-drift-against-a-lease.yaml",
  "failover/mongodb-rollback.yaml",
  "streams/stream-aggregate.yaml",
  "transactions/write-skew.yaml",
])
  test.serial(`the copy of ${path} holds [slow]`, async (t) => {
    const scenario = await parseScenario(copyScenarioFile(readCatalog(path)));
    const { recording } = runScenario(scenario, { seed: 1, mode: "fast", record: false });
    t.is(recording.result.verdict, "holds");
  });
