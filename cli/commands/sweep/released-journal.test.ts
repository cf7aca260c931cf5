/** Release 0.5.0 wrote the journal for `line`, and was killed after its first run. */

import { existsSync, readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { createUser } from "../../user.test-helper.ts";

const journal = readFileSync(
  new URL("../../test/released/0.5.0/journal.jsonl", import.meta.url),
  "utf8",
);
const [[study, table]] = JSON.parse(journal.split("\n")[0]!).texts;
const line = "sweep study.yaml --seeds 1..3 --jobs 1";

const createFolder = (t: ExecutionContext, text = journal) =>
  createUser(t, { "study.yaml": study, "table.json": table, "o/journal.jsonl": text });

test("a sweep that 0.5.0 left ends with the results of this version alone [slow]", async (t) => {
  const { type, read, path } = createFolder(t);
  const { code, err } = await type(`${line} --out o`);
  t.is(code, 0);
  t.regex(
    err,
    /^quorate: note: continuing a sweep of quorate 0\.5\.0 \(commit 6536e9f0\w*\);.* its 1 finished run\n$/,
  );
  await type(`${line} --out fresh`);
  t.is(read("o/results.jsonl"), read("fresh/results.jsonl"));
  t.false(existsSync(path("o/journal.jsonl")));
});

test("a verdict that differs from that of 0.5.0 is reported", async (t) => {
  const { type } = createFolder(t, journal.replace('"verdict":"holds"', '"verdict":"broken"'));
  const { code, err } = await type(`${line} --out o`);
  t.is(code, 0);
  t.regex(
    err,
    /1 run changed since version 0\.5\.0, such as seed 1 of study.yaml, from broken to holds/,
  );
});

test("the journal of a continued sweep has no text of its inputs [slow]", async (t) => {
  const { cli, type, read } = createFolder(t);
  let seconds = 0;
  await cli
    .with({ now: () => new Date(1_000 * seconds++) })
    .type(...`${line} --time-budget 1s --out o`.split(" "));
  t.regex(journal, /KeySchema/);
  t.notRegex(read("o/journal.jsonl"), /KeySchema|duration: 1s/);
  t.notRegex((await type(`${line} --out o`)).err, /0\.5\.0/);
});

test("the journal of another command is not continued", async (t) => {
  const { err } = await createFolder(t).type(`${line} --for 500ms --out o`);
  t.is(err, "");
});
