import test from "ava";
import type { RunFile } from "../formats/run-types.ts";
import { UsageError } from "../process/usage-error.ts";
import { formatRunFile, parseRunFile } from "./run-file.ts";

const run: RunFile = {
  tool: "quorate",
  version: "1.2.3",
  commit: "1a2b3c4d5e6f",
  scenario: "leader-crash",
  seed: 7,
  mode: "fast",
  changes: { leaseLength: "2s" },
  workload: { from: "requests.csv", sha256: "ab", scale: 0.5 },
  maxEvents: 1000,
  configHash: "c0ffee",
  fingerprint: "f1",
  cases: [{ name: "dynamodb", fingerprint: "f1", events: 12 }],
};

test("a run file survives a round trip", (t) => {
  t.deepEqual(parseRunFile(formatRunFile(run), "config.json"), { run, edited: false });
});

test("absent fields stay absent", (t) => {
  const { commit: _, workload: __, maxEvents: ___, ...least } = run;
  const read = parseRunFile(formatRunFile(least), "config.json");
  t.deepEqual(read, { run: least, edited: false });
});

test("an edited file is detected, but reordered fields are not an edit", (t) => {
  const text = formatRunFile(run);
  t.true(parseRunFile(text.replace('"seed": 7', '"seed": 8'), "config.json").edited);
  const document = JSON.parse(text) as Record<string, unknown>;
  const backwards = Object.fromEntries(Object.entries(document).reverse());
  t.false(parseRunFile(JSON.stringify(backwards), "config.json").edited);
});

const damaged: readonly (readonly [string, string])[] = [
  ["{", "config.json is not valid JSON: "],
  ["", "config.json is empty"],
  ["[]", "config.json is not a Quorate run file: expected a JSON object"],
  ["{}", 'config.json is not a Quorate run file: expected "tool" to be "quorate"'],
  [
    formatRunFile(run).replace('"seed": 7', '"seed": "seven"'),
    'config.json is invalid: "seed" should be an integer of at least 0, found "seven"',
  ],
  [
    formatRunFile(run).replace('"scenario"', '"scene"'),
    'config.json is invalid: "scenario" should be a string, found nothing',
  ],
  [
    formatRunFile(run).replace('"scale": 0.5', '"scale": 0'),
    'config.json is invalid: "workload.scale" should be a number above 0, found 0',
  ],
  [
    formatRunFile(run).replace('"events": 12', '"events": -1'),
    'config.json is invalid: "cases[0].events" should be an integer of at least 0, found -1',
  ],
];

for (const [text, message] of damaged) {
  test(`rejected: ${message}, from ${text.length} characters`, (t) => {
    const error = t.throws(() => parseRunFile(text, "config.json"), { instanceOf: UsageError });
    t.true(error!.message.startsWith(message), error!.message);
  });
}
