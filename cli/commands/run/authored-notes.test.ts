import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { copyScenarioFile } from "../../../scenarios/scenario-file/copy.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { createCatalogCli } from "./stored-run.test-helper.ts";

const file = `systems: dynamodb
workload: { rate: 10/s }
duration: 1s
cases:
  - name: plain
  - name: tuned
    settings: { writeQuorum: 3 }
    faults: [{ at: 100ms, pause: follower, for: 100ms }]
    note: ["Its lease is {lease}.", "It throttles {sustainedShare}."]
controls:
  lease:
    set: leaderLease
    values: [2s, 3s]
    note: A <b>lease delays a failover.
`;

test("a case's note appears only in the listed setups, and does not change the run [slow]", async (t) => {
  const files = { "a.yaml": file, "b.yaml": file.replaceAll(/ +note: .*\n/g, "") };
  const { type, directory } = createCatalogCli(t, files);
  const run = async (words: string): Promise<RunResult> =>
    JSON.parse((await type(...`run ${words} --seed 1 --jobs 1 --json`.split(" "))).out);
  for (const [flags, note] of [
    ["--set lease=2s", "Its lease is 2 s."],
    ["--set lease=3s", "Its lease is 3 s."],
    ["--set lease=4s"],
    ["--set writeQuorum=2"],
    ["--set cases.1.settings.writeQuorum=2"],
    ["--rate 20/s"],
    ["--for 500ms"],
    ["--faults none"],
  ]) {
    const { cases } = await run(`a.yaml ${flags} --no-report`);
    t.deepEqual([cases[0]!.note, cases[1]?.note], [undefined, note], flags);
  }
  const { fingerprint, sentence, setup } = await run("b.yaml --set lease=3s --no-report");
  t.like(await run("a.yaml --set lease=3s --report-only --out o"), { fingerprint, sentence });
  t.regex(
    readFileSync(join(directory, "o/report.html"), "utf8"),
    /tuned: Its lease is 3\ss\..*A &lt;b&gt;lease delays/s,
  );
  t.regex(setup!.summary!, /^DynamoDB .*, 10 requests\/s for 1\ss\. Faults of 100\sms\.$/);
  t.deepEqual(
    setup!.cases!.map((text) => text.includes("writeQuorum=3")),
    [false, true],
  );
  const unequal = await run("b.yaml --set cases.1.workload.rate=20/s --no-report");
  t.regex(unequal.setup!.summary!, /^DynamoDB .*, 10 requests\/s or 20 requests\/s for 1\ss\./);
});

test("a note with an unknown placeholder is an error at its position", async (t) => {
  await t.throwsAsync(parseScenario(file.replace("{lease}", "{leese}")), {
    message: /:9:12: .*leese/,
  });
});

test("a copy of a demonstration keeps only the notes of its controls", (t) => {
  t.deepEqual(copyScenarioFile(`${file}demonstration: true`).match(/note: .*/g), [
    "note: A <b>lease delays a failover.",
  ]);
});

test("a note does not make the limits of a demonstration optional", async (t) => {
  const text = `systems: dynamodb
demonstration: true
workload: { rate: 5/s }
duration: 1s
expect: { metrics: { writeLatencyP50: { max: 1us } } }
cases: [{ name: one, note: A caveat. }]`;
  const { type } = createCatalogCli(t, { "a.yaml": text });
  const { code } = await type(
    ..."run a.yaml --seed 1 --set workload.rate=9/s --no-report".split(" "),
  );
  t.is(code, 1);
});
