import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const file = "systems: [dynamodb-partition]\nworkload: { rate: 5/s }\nduration: 1s\n";

for (const [line, page] of [
  ["compare a.yaml --seed 1", "report.html"],
  ["compare a.yaml --seeds 1..2", "report.html"],
  ["run a.yaml --seeds 1..2", "sweep.html"],
  ["sweep a.yaml --seeds 1..2", "sweep.html"],
] as const)
  test(`${line} prints only a question that the author wrote [slow]`, async (t) => {
    for (const question of ["", "Is it fast?"]) {
      const { type, directory } = createTestCli(t);
      writeFileSync(join(directory, "a.yaml"), file + (question && `question: ${question}`));
      const { out } = await type(...`${line} --jobs 1 --out out`.split(" "));
      t.deepEqual(out.match(/^.*\?$/gm) ?? [], question ? [question] : []);
      const [, heading] = /<h1[^>]*>(.*?)</.exec(
        readFileSync(join(directory, "out", page), "utf8"),
      )!;
      t.is(heading, question || "a.yaml");
    }
  });
