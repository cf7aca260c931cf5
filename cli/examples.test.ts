import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { readGuideSection } from "../scenarios/engine/testing/protocol-guide.test-helper.ts";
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
    const { out } = await createTestCli(t).type(...words, "--help-all");
    t.true((await runExamples(t, withScenarios(t), out, 2)) > 0);
  });
}

for (const page of ["command-line", "metrics", "capacity", "writing-scenarios"]) {
  test(`the examples in docs/${page}.md match the actual output`, (t) =>
    checkExamples(t, readPage(page)));
}

const listCommands = (text: string): readonly string[] =>
  text.match(/(?<=\$ npx quorate ).*/g) ?? [];

const guideSections = ["Fuzzing", "Sweeps", "Histories", "SQL schedules"];
for (const heading of guideSections) {
  test(`docs/testing-protocols.md: ${heading}`, (t) => checkExamples(t, readGuideSection(heading)));
}

test("every command in docs/testing-protocols.md belongs to a section that is tested", (t) => {
  // These need a project, so the tests in catalog/user-scenario and commands/explore run them.
  const sections = [
    ...guideSections,
    "Roles",
    "Asynchronous code",
    "Checking convergence",
    "Model checking",
  ];
  t.is(
    sections.map(readGuideSection).flatMap(listCommands).length,
    listCommands(readPage("testing-protocols")).length,
  );
});

const [, ...transcripts] = readFileSync(new URL("transcripts.md", import.meta.url), "utf8").split(
  "\n## ",
);
for (const transcript of transcripts) {
  test(`transcript: ${transcript.split("\n")[0]}`, (t) => checkExamples(t, transcript));
}

test("the command of every common question has a transcript", (t) => {
  const tested = transcripts
    .flatMap(listCommands)
    .map((command) => command.replaceAll(/ --(seed \d+|metrics \S+|quiet)/g, ""));
  const commands = readPage("capacity").match(/(?<=\| `)(plan|run) [^`]+(?=` \|$)/gm) ?? [];
  t.true(commands.length > 0);
  t.deepEqual(
    commands.filter((command) => !tested.includes(command)),
    [],
  );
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
