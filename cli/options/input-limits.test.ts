import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import test, { type ExecutionContext } from "ava";
import { stringify } from "yaml";
import { readLogText } from "../../scenarios/inputs/request-log/read-log.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { countFaultEntries } from "./fault-count.ts";

async function expectRefusal(
  t: ExecutionContext,
  line: string,
  content: string | Buffer,
  message: RegExp,
): Promise<void> {
  const { type, directory } = createTestCli(t);
  const words = line.split(" ");
  writeFileSync(join(directory, "a.yaml"), "systems: [dynamodb]\nduration: 1s\n");
  writeFileSync(join(directory, words.at(-1)!), content);
  const { code, err } = await type(...words);
  t.is(code, 254);
  t.regex(err.replace(/\s+/g, " "), message);
}

test("too many faults are refused before their YAML is parsed [slow]", async (t) => {
  // The parser would report the last line.
  const text = `${"- { at: 1s, crash: a }\n".repeat(200_000)}]`;
  const message = /f\.yaml: the run has 200,000 faults, and the limit is 125,000/;
  await expectRefusal(t, "run a.yaml --faults f.yaml", text, message);
});

test("the faults of a file are counted in every style, without nested lists and heals", (t) => {
  const faults = [
    { at: "1s", partition: [["a", "b"], ["c"]] },
    { at: "2s", crash: ["a, b", 'it\'s "[", {', "# c"] },
    { at: "3s", heal: "all" },
    { kind: "crash", machine: "a\n- b\\", from: 1, until: 2 },
  ];
  for (const data of [faults, { faults }]) {
    for (const text of [
      JSON.stringify(data),
      JSON.stringify(data, null, 2),
      stringify(data),
      stringify(data, { indentSeq: false }),
      stringify(data, { collectionStyle: "flow" }),
      `# a, b\n# - c\n---\n${stringify(data, { collectionStyle: "flow", singleQuote: true })}`,
    ]) {
      t.is(countFaultEntries(text), 3, text);
    }
  }
  t.is(countFaultEntries("[{ at: 1s }, # a, b, {\n { at: 2s },\n]"), 2);
  for (const text of ["", "[]", "systems: [a, b]", '["open']) t.is(countFaultEntries(text), 0);
});

const deep = `${"[".repeat(100_000)}${"]".repeat(100_000)}`;
const request = '{"time":1,"operation":"get","key":"a"}';

for (const [name, line, content] of [
  ["fault file", "run a.yaml --faults f.json", deep],
  ["price file", "plan --prices f.json", deep],
  ["script", "serve --port 0 --script f.json", deep],
  ["request log", "plan --workload f.json", `{"Records":[${request},${deep}]}`],
  ["line of a request log", "plan --workload f.jsonl", `{"params":${deep}}\n`],
  ["metrics file", "plan --workload f.json", `{"Datapoints":${deep}}`],
  ["history", "check f.jsonl", `{"case":"a","type":"invoke","process":0,"value":${deep}}\n`],
  ["stored run", "replay config.json", `{"tool":"quorate","seed":${deep}}`],
  ["table file", "plan --table f.json", `{"Table":${deep}}`],
  ["Terraform file", "plan --table f.tf.json", `{"resource":${deep}}`],
] as const) {
  test(`a ${name} with deeply nested JSON is refused`, async (t) => {
    await expectRefusal(t, line, content, /nested more than (200|1,000) levels deep/);
  });
}

test("a line of a log that is nested too deeply is skipped like any invalid line", (t) => {
  const log = readLogText([`${request}\n`.repeat(3), `{"params":${deep}}\n`]);
  t.is(log.times.length, 3);
  t.like(log.rejected, [
    { line: 4, why: "its lists and objects are nested more than 1,000 levels deep" },
  ]);
});

const megabyte = "x".repeat(1e6);

for (const [format, start, subject] of [
  ["CSV", "time,operation,key\n1,get,a\n2,get,", "line 3"],
  ["JSON Lines", `${`${request}\n`.repeat(3)}{"key":"`, "line 4"],
  ["a JSON array", `[${request},{"key":"`, "the entry near line 1"],
  ["CloudTrail", `{"Records":[${request},{"key":"`, "the entry near line 1"],
  ["indented JSON", '{\n"key":"', "the entry near line 1"],
] as const) {
  test(`an endless entry in ${format} is refused`, (t) => {
    function* readForever(): Generator<string> {
      yield start;
      for (;;) yield megabyte;
    }
    t.throws(() => readLogText(readForever()), {
      message: `${subject} exceeds the limit of 32 million characters`,
    });
  });
}

test("a long line is refused in a gzip file [slow]", async (t) => {
  const members = Array<Buffer>(200).fill(gzipSync(megabyte));
  const content = Buffer.concat([gzipSync("time,operation,key\n"), ...members]);
  const message = /log\.gz: line 2 exceeds the limit of 32 million characters/;
  await expectRefusal(t, "plan --workload log.gz", content, message);
});

test("a JSON document on one line may be longer than the limit on an entry [slow]", (t) => {
  const padding = " ".repeat(1e6);
  const log = readLogText(["[", ...Array(33).fill(`${request},${padding}`), `${request}]`]);
  t.like(log, { rejectedCount: 0, times: { length: 34 } });
});
