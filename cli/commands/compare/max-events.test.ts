import { writeFileSync } from "node:fs";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

for (const listed of ["dynamodb, dynamo", "postgres"])
  for (const seed of ["--seed", "--seeds"])
    test(`compare ${seed} of a file for ${listed} is unknown if --max-events stops it`, async (t) => {
      const { type, directory } = createTestCli(t);
      writeFileSync(
        `${directory}/f.yaml`,
        `systems: [${listed}]\nworkload: { rate: 100/s }\nduration: 9s`,
      );
      const flags = `--systems dynamodb,dynamo --max-events 2000 --jobs 1 ${seed} 2`.split(" ");
      const { code, out, err } = await type("compare", "f.yaml", ...flags);
      t.is(code, 2, err);
      t.regex(
        out.replaceAll(/\s+/g, " "),
        /limit of 2,000 events.+verdict: unknown.+replay: .+--max-events 2000/,
      );
      t.notRegex(out, /\b[CA]P\b|✔/);
    });

test("--pacelc rejects --max-events", async (t) => {
  const { err } = await createTestCli(t).type("compare", "--pacelc", "--max-events", "9");
  t.regex(err, /--max-events.+--pacelc/);
});
