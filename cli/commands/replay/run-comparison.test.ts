/** Replays files that version 0.1.0 wrote, whose fingerprints hash private state. */

import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { createTestCli, type TestCli } from "../../commands.test-helper.ts";
import type { RunFile, StoredCase } from "../../formats/run-types.ts";
import { formatRunFile } from "../../run-store/run-file.ts";
import type { ReplayOutcome } from "./replay-run.ts";

const released = (name: string): string =>
  fileURLToPath(new URL(`../../test/released/${name}`, import.meta.url));
const bothVersions = /Use version 0\.1\.0 to repeat the run: a different result in \d+\.\d+\.\d+ /;
const otherHash = "0123456789abcdef";

async function replay({ type }: TestCli, path = "."): Promise<ReplayOutcome & { code: number }> {
  const { code, out } = await type("replay", path, "--json");
  return { code, ...JSON.parse(out) };
}

function editFile({ directory }: TestCli, name: string, edit: (text: string) => string): void {
  writeFileSync(join(directory, name), edit(readFileSync(join(directory, name), "utf8")));
}

/** Rewrites a run of one case with a valid checksum, as if another program had stored it. */
function rewriteRun(
  made: TestCli,
  changes: Partial<RunFile>,
  caseChanges: Partial<StoredCase> = {},
): void {
  editFile(made, "config.json", (text) => {
    const { checksum: _, ...run } = JSON.parse(text);
    const cases = [{ ...run.cases[0]!, fingerprint: otherHash, ...caseChanges }];
    return formatRunFile({ ...run, fingerprint: otherHash, cases, ...changes });
  });
}

/** A run of d9210d9 whose fingerprint no longer matches, as after a change to a private field. */
function copyOldRun(t: ExecutionContext, ...missing: readonly string[]): TestCli {
  const made = createTestCli(t);
  cpSync(released("run"), made.directory, { recursive: true });
  for (const name of missing) rmSync(join(made.directory, name));
  rewriteRun(made, {});
  return made;
}

test("an old run is identical by its trace and history", async (t) => {
  const outcome = await replay(createTestCli(t), released("run"));
  t.like(outcome, { code: 0, identical: true, versions: { recorded: "0.1.0" } });
  t.deepEqual(outcome.compared.slice(-2), ["trace", "history"]);
});

test("an old config.json alone is identical although private fields have changed", async (t) => {
  const outcome = await replay(createTestCli(t), released("config.json"));
  t.like(outcome, { code: 0, identical: true });
  t.deepEqual(outcome.compared, ["event-counts"]);
});

for (const [missing, compared, omitted] of [
  [[], ["trace", "history"], "data on disk"],
  [["history.jsonl"], ["trace"], "returned values, data on disk"],
  [["trace.bin"], ["history"], "the events themselves, data on disk"],
  [["trace.bin", "history.jsonl"], [], "the events themselves, returned values, data on disk"],
] as const) {
  test(`the replay of an old run reports that it did not compare ${omitted}`, async (t) => {
    const outcome = await replay(copyOldRun(t, ...missing));
    t.is(outcome.code, 0);
    t.deepEqual(outcome.compared, ["event-counts", ...compared]);
    t.true(outcome.sentence.endsWith(`Not compared: ${omitted}.`), outcome.sentence);
  });
}

test("different events are reported with both versions and the first difference", async (t) => {
  for (const [missing, expected] of [
    [[], /^The run first differs at event \d+ of dynamodb/],
    [["trace.bin"], /^The run's history first differs at/],
    [["trace.bin", "history.jsonl"], /^The run had 357 events in dynamodb, and now has \d+/],
  ] as const) {
    const made = copyOldRun(t, ...missing);
    rewriteRun(made, { seed: 8 });
    const { code, sentence } = await replay(made);
    t.is(code, 1);
    t.regex(sentence, expected);
    t.regex(sentence, bothVersions);
  }
});

test("a different returned value is a difference even if the trace is the same", async (t) => {
  const made = copyOldRun(t);
  editFile(made, "history.jsonl", (text) =>
    text.replace(/("type":"ok".*?"value":)[^,]+/, '$1"other"'),
  );
  const { code, sentence } = await replay(made);
  t.is(code, 1);
  t.regex(sentence, /recorded r\d+ ok .*, value "other"; now r\d+ ok /);
});

test("a corrupt history is reported and does not count as compared", async (t) => {
  const made = copyOldRun(t);
  editFile(made, "history.jsonl", (text) => text.slice(0, 20));
  const { compared, remarks } = await replay(made);
  t.deepEqual(compared, ["event-counts", "trace"]);
  t.true(remarks.includes("history.jsonl is corrupt (line 1 is not a history entry)"));
  editFile(made, "history.jsonl", () => "");
  const truncated = await replay(made);
  t.deepEqual([truncated.code, truncated.compared], [0, compared]);
  t.true(truncated.remarks.includes("history.jsonl ends early"));
});

test("equal event counts are not enough if the file was edited", async (t) => {
  const made = copyOldRun(t, "trace.bin", "history.jsonl");
  editFile(made, "config.json", (text) => text.replaceAll(otherHash, "f".repeat(16)));
  t.like(await replay(made), { code: 1, identical: false });
});

test("a renamed or added case is noted, and a removed case is a difference", async (t) => {
  const made = copyOldRun(t, "trace.bin", "history.jsonl");
  const stored = { name: "old name", fingerprint: otherHash, events: 357 };
  rewriteRun(made, { cases: [stored, { ...stored, name: "dynamodb" }] });
  t.regex((await replay(made)).sentence, /^The scenario no longer has the case "old name"/);
  rewriteRun(made, { scenario: "two-cases", cases: [stored] });
  const { code, remarks } = await replay(made);
  t.is(code, 0);
  t.regex(remarks.join("\n"), /"old name" was compared with .*\n.* is new and was not compared/);
});

test("a run without cases is rejected", async (t) => {
  const made = copyOldRun(t);
  rewriteRun(made, { cases: [] });
  t.is((await made.type("replay", ".")).code, 254);
});

test("a run of this version differs even if only its data on disk differs", async (t) => {
  const made = createTestCli(t);
  await made.type("run", "all-well", "--seed", "7", "--for", "300ms", "--out", "run");
  cpSync(join(made.directory, "run"), made.directory, { recursive: true });
  const { parts } = JSON.parse(readFileSync(join(made.directory, "config.json"), "utf8")).cases[0];
  rewriteRun(made, {}, { parts: { ...parts, storage: otherHash } });
  t.like(await replay(made), {
    code: 1,
    sentence: "In dynamodb, the run has the same events and responses, but different data on disk.",
  });
});

test("an old shrunk scenario is compared by its event count and the time of its failure [slow]", async (t) => {
  const made = createTestCli(t);
  const file = JSON.parse(readFileSync(released("least.json"), "utf8"));
  const replayChanged = (changes: object): ReturnType<typeof replay> => {
    writeFileSync(
      join(made.directory, "shrunk.json"),
      JSON.stringify({ ...file, fingerprint: otherHash, ...changes }),
    );
    return replay(made, "shrunk.json");
  };
  t.like(await replay(made, released("least.json")), { code: 0, identical: true });
  t.like(await replayChanged({}), { identical: true, compared: ["event-counts", "failure-time"] });
  t.like(await replayChanged({ version: "0.2.0" }), { code: 0, identical: false });
  for (const changes of [{ events: 1 }, { breaks: { ...file.breaks, at: 1 } }]) {
    const outcome = await replayChanged(changes);
    t.like(outcome, { code: 0, identical: false });
    t.regex(outcome.sentence, /fails again, but /);
  }
});

test("merge rejects shards of different versions and names both", async (t) => {
  const made = createTestCli(t);
  cpSync(released("two.jsonl"), join(made.directory, "new.jsonl"));
  editFile(made, "new.jsonl", (text) => text.replace("0.1.0", "0.2.0"));
  const { code, err } = await made.type("merge", released("one.jsonl"), "new.jsonl");
  t.is(code, 254);
  t.regex(err, /new\.jsonl was written by quorate 0\.2\.0 .*one\.jsonl by quorate 0\.1\.0/);
});
