/**
 * The manual's protocol tutorial works as documented, and the files that `quorate new` creates run.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { readProtocolGuide } from "../../../scenarios/engine/testing/protocol-guide.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { runExamples } from "../../examples.test-helper.ts";

function lab(t: ExecutionContext) {
  const { directory, run } = consumer(t);
  return { directory, run, at: createTestCli(t).with({ directory }) };
}

test("the manual's protocol loses a write, and passes the conformance tests once fixed [slow]", async (t) => {
  const { directory, run, at } = lab(t);
  const { page, files } = readProtocolGuide();
  for (const [name, code] of Object.entries(files)) writeFileSync(join(directory, name), code);
  t.is(await runExamples(t, at, page, 0), 7);
  const { status, printed } = run("conforms.test.ts");
  t.is(status, 0, printed);
  t.regex(printed, /# pass 1\n/);
});

test("a new protocol runs, passes the conformance tests, and is never overwritten [slow]", async (t) => {
  const { directory, run, at } = lab(t);
  const file = join(directory, "mine.mjs");
  t.is((await at.type("new", "protocol", "mine.mjs")).code, 0);
  const { status, printed } = run("mine.mjs");
  t.is(status, 0, printed);
  t.deepEqual(printed.match(/^holds: /gm)?.length, 4, printed);

  writeFileSync(file, "// my work\n");
  const again = await at.type("new", "protocol", "mine.mjs");
  t.deepEqual(
    [again.code, again.err],
    [254, "quorate: cannot write mine.mjs: the file or directory already exists\n"],
  );
  t.is(readFileSync(file, "utf8"), "// my work\n");
});

test("a protocol that responds too early is reported [slow]", async (t) => {
  const { directory, run, at } = lab(t);
  await at.type("new", "protocol", "mine.mjs");
  const file = join(directory, "mine.mjs");
  const text = readFileSync(file, "utf8");
  const early = text.replace("if (isWrite) effects.persist", "if (false) effects.persist");
  t.not(early, text);
  writeFileSync(file, early);
  t.regex(run("mine.mjs").printed, /^broken: keeps acknowledged writes .* lost/m);
});

for (const [words, sentence] of [
  ["new protocl x.mjs", 'unknown template "protocl": did you mean protocol?'],
  [
    "new protocol x",
    'unsupported file name "x": expected a name that ends in .mjs, .ts or .mts, as in `quorate new protocol x.mjs`',
  ],
  ["new protocol none/x.mjs", "cannot write none/x.mjs: no such file or directory"],
] as const) {
  test(`quorate ${words} is rejected with a one-sentence error`, async (t) => {
    const { code, err } = await createTestCli(t).type(...words.split(" "));
    t.deepEqual([code, err], [254, `quorate: ${sentence}\n`]);
  });
}
