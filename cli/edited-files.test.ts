/** An invalid or truncated file fails immediately with one sentence that locates the problem. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "./commands.test-helper.ts";
import { readVersion } from "./process/version.ts";

const read = (name: string): string =>
  readFileSync(new URL(`test/released/${name}`, import.meta.url), "utf8");

// In a file of another version, a missing bug, machine or check would not be bad input.
const least = read("least.json").replace("0.1.0", readVersion().number);

const scenarios: readonly (readonly [from: string, to: string, sentence: string])[] = [
  [
    '"kind":"put","key":"key-0"',
    '"kind":"PutItem","key":"key-0"',
    'least.json is invalid: "operations[1].call.kind" is "PutItem": expected get, put, update, delete, batch, query, scan, transact-write, transact-get or transaction',
  ],
  [
    '"reason": "',
    '"reasons": "',
    'least.json is invalid: "breaks.reason" should be a string, found nothing',
  ],
  [
    '"key":"key-0"',
    '"key":0',
    'least.json is invalid: "operations[1].call.key" should be a string, found 0',
  ],
  [
    '"at":89376,',
    "",
    'least.json is invalid: "operations[1].at" should be an integer of at least 0, found nothing',
  ],
  [
    '"seat":1,"at":89376',
    '"seat":5,"at":89376',
    'least.json is invalid: "operations[1].seat" is 5, but zone "a" has no such client: expected a client defined in "zones" or "tenants"',
  ],
  [
    '"at":89376',
    '"at":91001',
    'least.json is invalid: "operations[1].at" is 91001: expected a time before the workload ends at 91000',
  ],
  [
    '"length": 91000',
    '"length": 31536000000000',
    'least.json is invalid: "length" should be at most 31 days (2678400000000), found 31536000000000',
  ],
  [
    '"ack-before-quorum"',
    '"ack-befor-quorum"',
    'unknown bug "ack-befor-quorum": did you mean ack-before-quorum?',
  ],
  [
    '"faults": []',
    '"faults": [{"kind":"crash","machine":"storage-x","from":0,"until":10}]',
    'Fault 1 (crash) refers to the unknown machine "storage-x"; the nearest is "storage-a".',
  ],
  [
    '"acknowledged-is-durable"',
    '"acknowledged-is-durabel"',
    'all-well has no check "acknowledged-is-durabel": did you mean acknowledged-is-durable?',
  ],
];

for (const [from, to, sentence] of scenarios) {
  test(`a shrunk scenario with ${to || `no ${from}`} is rejected`, async (t) => {
    const { type, directory } = createTestCli(t);
    t.true(least.includes(from));
    writeFileSync(join(directory, "least.json"), least.replace(from, to));
    const { code, out, err } = await type("replay", "least.json");
    t.deepEqual({ code, out, err }, { code: 254, out: "", err: `quorate: ${sentence}\n` });
  });
}

test("a fault in the documented format can be added to a shrunk scenario", async (t) => {
  const { type, directory } = createTestCli(t);
  const fault = '{"kind":"crash","machine":"storage-c","from":90000,"until":90500}';
  const edited = least.replace('"faults": []', `"faults": [${fault}]`);
  writeFileSync(join(directory, "least.json"), edited);
  const { code, out } = await type("replay", "least.json");
  t.is(code, 0);
  t.regex(out, /\n {2}.*storage-c.*\n/);
});

const results = read("one.jsonl");

const damaged: readonly (readonly [what: string, content: string, sentence: RegExp])[] = [
  [
    "only the beginning of a plan",
    '{"tool":"quorate","is":"sweep"}\n',
    /^one\.jsonl, line 1, is invalid: "version" should be a string, found nothing$/,
  ],
  ["a truncated line", results.slice(0, -40), /^one\.jsonl, line 3, is not valid JSON: .*JSON/],
  [
    "a run without its verdict",
    results.replace('"verdict":"holds"', '"verdict":"hold"'),
    /^one\.jsonl, line 2, is invalid: "verdict" is "hold": did you mean holds\?$/,
  ],
];

for (const [what, content, sentence] of damaged) {
  test(`sweep results with ${what} are rejected`, async (t) => {
    const { type, directory } = createTestCli(t);
    writeFileSync(join(directory, "one.jsonl"), content);
    const { code, out, err } = await type("merge", "one.jsonl");
    t.is(code, 254, err);
    t.is(out, "");
    t.regex(err.replace(/^quorate: |\n$/g, ""), sentence);
  });
}

test("results with no final newline, with blank lines or in Windows format are read completely", async (t) => {
  const { type, directory } = createTestCli(t);
  const whole = await type("merge", join(import.meta.dirname, "test", "released", "one.jsonl"));
  t.regex(whole.out, /in any of 2 runs\. Shard 2\/2 is missing/);
  const saved = [
    results.trimEnd(),
    `\uFEFF${results.replaceAll("\n", "\r\n")}`,
    `${results.replace("\n", "\n  \n")}\n\n`,
    Buffer.from(`\uFEFF${results}`, "utf16le"),
  ];
  for (const content of saved) {
    writeFileSync(join(directory, "one.jsonl"), content);
    t.deepEqual(await type("merge", "one.jsonl"), whole);
  }
});
