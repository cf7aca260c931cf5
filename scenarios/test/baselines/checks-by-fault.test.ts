/**
 * The result of every check, by database and severe fault, so that a new exemption shows in a diff.
 * `npm run golden` rewrites the tables.
 */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const faults = [
  ...["crash", "kill", "pause", "isolate"].map((kind) => `${kind}: leader, for: 1s`),
  "wipe: follower, for: 1s",
  "packet-loss: 0.3, for: 1s",
  "lost-unsynced-writes: follower, confirmedToo: true, for: 1s",
  ...["leader", "follower"].flatMap((target) =>
    ["30s", "-30s"].map((step) => `clock-jump: ${target}, by: ${step}`),
  ),
];

const plain = "workload: { rate: 10, keys: 5, items: 0 }";
const indexed = `table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 10, keys: 5, attributes: { state: { values: 3 } } }`;

/** Some exemptions apply only once a check fails, so each run is repeated with a bug. */
const databases = [
  ["dynamodb", indexed, "old-entry-stays"],
  ["dynamo", plain, "ancestors-kept"],
  ["cassandra:QUORUM", plain, "answer-one-short"],
  ["mongodb:linearizable", plain, "tells-before-the-disk-has-it"],
  ["postgres:on", plain, "answer-before-the-standby"],
] as const;

const listChecks = ({ properties, evidence }: CaseResult): string[] =>
  [
    ...properties.map(
      ({ name, verdict, notGuaranteed }) =>
        `  ${name}: ${verdict}${notGuaranteed ? `, not guaranteed (${notGuaranteed})` : ""}`,
    ),
    ...evidence!.skipped.map(
      ({ name, cause, reason }) => `  ${name}: skipped, ${cause} (${reason})`,
    ),
  ].sort();

for (const [system, setup, bug] of databases) {
  test(`the checks of ${system} under severe faults match their golden file [check] [golden faults]`, async (t) => {
    const runs: { heading: string; checks: string[] }[] = [];
    for (const fault of faults) {
      const scenario = await parseScenario(
        `systems: ${system}\n${setup}\nfaults: [{ at: 2s, ${fault} }]\nduration: 4s`,
      );
      const correct = simulate(scenario, { seed: 1 }).cases[0]!;
      const faulty = simulate(scenario, { seed: 1, bug }).cases[0]!;
      t.is(correct.verdict, "holds", fault);
      runs.push(
        { heading: `{ ${fault} }: ${correct.verdict}`, checks: listChecks(correct) },
        { heading: `{ ${fault} } with ${bug}: ${faulty.verdict}`, checks: listChecks(faulty) },
      );
    }
    const common = runs[0]!.checks.filter((line) =>
      runs.every(({ checks }) => checks.includes(line)),
    );
    const rows = runs.flatMap(({ heading, checks }) => [
      heading,
      ...checks.filter((line) => !common.includes(line)),
    ]);
    const text = ["every run", ...common, ...rows, ""].join("\n");
    const file = new URL(`../golden/checks-by-fault/${system.split(":")[0]}.txt`, import.meta.url);
    if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, text);
    t.is(text, readFileSync(file, "utf8"), "if this is intended, run `npm run golden`");
  });
}
