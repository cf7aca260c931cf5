/** The fixtures were written by the library or the command line of their release. */

import { readdirSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import test from "ava";
import { describeOutcome, renderComparison, renderReport } from "../../../api/stored-results.ts";
import { createCase, span } from "../../../properties/outcome/cases.test-helper.ts";
import { describePhases } from "../../../properties/outcome/fact-text.ts";
import { formatHeadline } from "../../../properties/outcome/outcome.ts";
import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import type { Comparison } from "../../../properties/results/comparison.ts";
import type { FailoverPhases } from "../../../properties/results/incident.ts";
import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import type {
  PropertyResult,
  RunRecording,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { version } from "../../../scenarios/engine/runner/version.ts";
import { migrateCase, migrateCheck } from "./case-result.ts";
import { migrateComparison } from "./comparison.ts";
import { migrateRecording, migrateResult } from "./run.ts";

function read<Value>(name: string): Value {
  const bytes = readFileSync(new URL(name, import.meta.url));
  const text = (name.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  return JSON.parse(/id="results">(.*?)<\/script>/s.exec(text)?.[1] ?? text);
}

const readResult = (name: string): RunResult =>
  name.includes("recording") ? read<RunRecording>(name).result : read(name);

const getText = (page: string) => page.replaceAll(/<(script|style).*?<\/\1>/gs, "");

/** The headlines are those that 0.9.0 gives. */
const headlines: Readonly<Record<string, string>> = {
  "fixtures/recording-0.1.0-crash.json.gz":
    "Writes unavailable for 1.49 s, faults raised p99 read latency from 2.48 ms to 1.75 s, 1 % of requests failed; linearizable, no acknowledged writes lost",
  "fixtures/recording-0.6.0-crash.json.gz":
    "Writes unavailable for 1.69 s to 2.04 s, 1.97 % of requests failed; linearizable, no acknowledged writes lost",
  "fixtures/result-0.2.0-crash.json.gz":
    "Writes unavailable for 1.49 s, faults raised p99 read latency from 2.48 ms to 1.75 s, 1 % of requests failed; linearizable, no acknowledged writes lost",
  "fixtures/result-0.2.0-batch.json.gz":
    "19.2 % of requests throttled; linearizable, 370 of 1,111 writes checked and intact (case: the application ignores UnprocessedItems)",
  "fixtures/result-0.2.0-rollback.json.gz":
    "245 writes lost (rolled back, because the surviving log did not have them); writes unavailable for 1.24 s, faults raised p99 read latency from 2.84 ms to 16.5 s (case: write concern w:1)",
  "fixtures/result-0.4.0-cut.json.gz":
    "32 writes lost (rolled back, because the new primary had not received them); writes unavailable for 11.5 s on the majority side and 18.1 s on the minority side, reads unavailable for 18.6 s, 12.9 % of reads stale (case: mongodb:w:1)",
  "../../test/released/fuzz-0.2.0/run/results.json":
    "Available, but 18 reads returned conflicting versions; no acknowledged writes lost",
  "../../test/released/0.5.0/report.html.gz": "Available and consistent; only 27 requests",
  "../../test/released/0.8.0/report.html.gz": "Available and consistent; only 27 requests",
  "../../test/released/0.9.0/results.json.gz":
    "A leader's crash left writes unavailable for 1.98 s, and a follower's crash left no write outage. Cutting a follower off from the leader caused no elections",
};

for (const [name, headline] of Object.entries(headlines)) {
  test(`${name} keeps its outcome and its values under the standard names`, (t) => {
    const stored = readResult(name);
    t.is(formatHeadline(describeOutcome(stored)).replaceAll("\u00a0", " "), headline);
    const result = migrateResult(stored);
    t.deepEqual(stored, readResult(name));
    t.deepEqual(migrateResult(result), result);
    for (const [index, { verdict, measures, properties }] of stored.cases.entries()) {
      const converted = result.cases[index]!;
      t.is(converted.verdict, verdict);
      t.deepEqual(Object.values(converted.measures), Object.values(measures));
      t.deepEqual(Object.keys(converted.measures), Object.keys(measures).map(toStandardMetric));
      t.deepEqual(
        converted.properties.map((each) => [each.name, each.verdict]),
        properties.map((each) => [toStandardCheck(each.name), each.verdict]),
      );
    }
  });
}

for (const name of readdirSync(new URL("fixtures", import.meta.url))) {
  if (name.startsWith("result")) continue;
  test(`${name} renders as a page [check]`, (t) => {
    const page = name.includes("comparison")
      ? renderComparison(read(`fixtures/${name}`), "")
      : renderReport(read(`fixtures/${name}`));
    t.notRegex(getText(page), /\bNaN\b|undefined|\bwriteOk\b|askPeersBeforeStanding/);
  });
}

test("cases, settings and faults get their present form", (t) => {
  const batch = migrateResult(read("fixtures/result-0.2.0-batch.json.gz"));
  t.true(batch.cases.some(({ name }) => name.endsWith("the application ignores UnprocessedItems")));
  const { result, cases } = migrateRecording(read("fixtures/recording-0.1.0-crash.json.gz"));
  const [crash] = result.cases;
  t.is(cases[0]!.result, crash!);
  t.true(crash!.settings.some(({ name }) => name === "failureDetectionTimeout"));
  const { name, about } = crash!.faults[0]!;
  t.like(crash!.faults[0], { summary: `${name} ${about}`, label: name, family: "other" });
  t.false("evidence" in crash!);
});

test("a check without a description gets one, although its name has changed", (t) => {
  const aspects = {
    "mongodb-customers-writes-stay": "loss",
    "added-things-stay-in": "loss",
    "removed-things-stay-out": "loss",
    "linearizable-in-the-log": "consistency",
    "sums-are-constant": "consistency",
    "money-moves-once": "consistency",
    "queries-agree": "consistency",
    "scans-are-whole": "consistency",
    "writes-in-order": "consistency",
    "cassandra-rows-are-as-written": "consistency",
    "consumers-agree-with-tables": "consistency",
    "strong-reads-never-go-back": "staleness",
    "mongodb-customers-never-go-back": "staleness",
  };
  for (const [name, aspect] of Object.entries(aspects))
    t.is<unknown, unknown>(migrateCheck({ name } as PropertyResult, "").aspect, aspect, name);
});

test("a relational case is named after its engine", (t) => {
  const settings = [{ name: "engine", value: "mysql" }];
  const cases = [{ ...createCase({}), name: "relational, a", system: "relational", settings }];
  const stored = {
    version: "0.9.0",
    scenario: "own",
    cases,
    capacity: { caseName: "relational, a" },
  };
  t.like(migrateResult(stored as unknown as RunResult), {
    cases: [{ name: "mysql, a", system: "mysql" }],
    capacity: { caseName: "mysql, a" },
  });
});

test("a column gets the standard names of its settings and metrics", (t) => {
  for (const release of ["0.2.0", "0.9.0"]) {
    const [column] = migrateComparison(read(`fixtures/comparison-${release}.json.gz`)).systems;
    t.like(column!.setup, { settings: { failureDetectionTimeout: "800ms" }, standard: undefined });
    t.deepEqual(Object.keys(column!.figures).map(toStandardMetric), Object.keys(column!.figures));
    t.truthy(column!.result?.facts.outage ?? column!.result?.facts.minorityOutage);
  }
});

test("a result of this version is not converted, even if its own metric has an old name", (t) => {
  const cases = [createCase({ metrics: { writeOk: 1 } })];
  const result = { version, cases } as unknown as RunResult;
  const recording = { result, cases: [] };
  const comparison = { version } as Comparison;
  t.is(migrateResult(result), result);
  t.is(migrateRecording(recording), recording);
  t.is(migrateComparison(comparison), comparison);
});

test("the phases of a failover become its causes", (t) => {
  const describe = (rest: Partial<FailoverPhases>) => {
    const usual = { detection: 9e6, election: 3e6, takeover: 4e6, retries: 6e6 };
    const phases = { ...usual, takeoverActivity: "catching up", ...rest };
    const { facts } = migrateCase(createCase({ outage: { ...span(1, 23), phases } }), "", "");
    return describePhases(facts.outage!)!.replaceAll("\u00a0", " ");
  };
  t.is(
    describe({}),
    "9 s of failure detection, 3 s of election, 4 s of catching up and 6 s of reaching the new leader",
  );
  t.regex(
    describe({ leaderless: 1e6, withoutMajority: 2e6, replication: 5e6, areClientsIsolated: true }),
    /^8 s of failure.*, 1 s of waiting for an election.*, 2 s of .* majority.*, 5 s of .* replication and 6 s of a network partition/,
  );
});

test("a label that names the relational database gets the name of its engine", (t) => {
  const stored = readResult("../../test/released/0.9.0/results.json.gz");
  const name = "relational, local";
  const cases = [{ ...stored.cases[0]!, name, system: "relational" }];
  const { lead } = migrateResult({
    ...stored,
    cases,
    lead: { labels: { [name]: "relational:local" } },
  });
  t.deepEqual(lead?.labels, { "postgres, local": "postgres:local" });
});
