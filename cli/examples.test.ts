import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "./commands.test-helper.ts";
import { runExamples } from "./examples.test-helper.ts";

const withScenarios = (t: ExecutionContext) =>
  createTestCli(t).with({ scenarios: new URL("../scenarios/catalog/", import.meta.url) });

for (const words of [
  [],
  ["list"],
  ["run"],
  ["plan"],
  ["advise"],
  ["film"],
  ["compare"],
  ["schedule"],
  ["validate"],
  ["sweep"],
  ["merge"],
  ["shrink"],
  ["bugs"],
  ["replay"],
  ["trace"],
  ["explore"],
  ["check"],
  ["export"],
  ["new"],
  ["fuzz"],
  ["stored"],
  ["site"],
  ["completion"],
]) {
  test(`the examples in quorate ${[...words, "--help"].join(" ")} match the actual output`, async (t) => {
    const { out } = await createTestCli(t).type(...words, "--help");
    t.true((await runExamples(t, withScenarios(t), out, 2)) > 0);
  });
}

for (const page of [
  "command-line",
  "metrics",
  "billing",
  "my-table",
  "table-files",
  "plan",
  "advise",
  "comparison",
  "schedules",
  "reports",
  "fuzzing",
  "shrinking",
  "histories",
  "injected-bugs",
  "scenario-files",
]) {
  test(`the examples in docs/${page}.md match the actual output`, (t) =>
    checkExamples(t, readPage(page)));
}

const [, ...answers] = readPage("questions").split("\n### ");
for (const answer of answers) {
  test(`docs/questions.md: ${answer.split("\n")[0]}`, (t) => checkExamples(t, answer));
}

test("every command in docs/questions.md belongs to an answer that is tested", (t) => {
  const countCommands = (text: string): number => text.split("$ npx quorate ").length - 1;
  t.true(answers.length > 0);
  t.is(countCommands(answers.join("")), countCommands(readPage("questions")));
});

function readPage(page: string): string {
  return readFileSync(new URL(`../docs/${page}.md`, import.meta.url), "utf8");
}

async function checkExamples(t: ExecutionContext, text: string): Promise<void> {
  const place = withScenarios(t);
  // The examples refer to files of the checkout, but must not write there.
  const files = new URL("../docs/example", import.meta.url);
  cpSync(files, join(place.directory, "docs/example"), { recursive: true });
  t.true((await runExamples(t, place, text, 0)) > 0);
}
