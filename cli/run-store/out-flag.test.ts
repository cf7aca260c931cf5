import { existsSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../commands.test-helper.ts";

for (const [line, page] of [
  ["run all-well --seed 1", "report.html"],
  ["run all-well two-cases --seed 1", "overview.html"],
  ["sweep all-well --seeds 1..1 --jobs 1", "sweep.html"],
  ["compare all-well --systems dynamo --seed 1", "report.html"],
  ["compare all-well --systems dynamo --seeds 1..2", "report.html"],
  ["run --claims F3", "all-well/report.html"],
  ["site all-well --jobs 1", "index.html"],
] as const) {
  test(`--out lecture.html stays a folder, and a note names its ${page}: ${line} [check]`, async (t) => {
    const { directory, type } = createTestCli(t);
    const { code, err } = await type(...line.split(" "), "--out", "lecture.html");
    const path = `lecture.html/${page}`;
    const hint = /^(run|compare) all-well/.test(line) ? "; --report writes a single file" : "";
    t.is(code, 0);
    t.deepEqual(err.match(/.*--out.*/g), [
      `quorate: note: --out specifies a folder, so the page will be ${path}${hint}`,
    ]);
    t.true(existsSync(join(directory, path)));
  });
}
