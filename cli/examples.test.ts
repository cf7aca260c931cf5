import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";
import { readDoc } from "../scenarios/engine/testing/protocol-guide.test-helper.ts";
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
  test(`the examples in quorate ${[...words, "--help"].join(" ")} match the actual output [check]`, async (t) => {
    const { out } = await createTestCli(t).type(...words, "--help-all");
    t.true((await runExamples(t, withScenarios(t), out, 2)) > 0);
  });
}

const listCommands = (text: string): readonly string[] =>
  text.match(/(?<=\$ npx quorate ).*/g) ?? [];

/** `tutorial.test.ts` and the tests in catalog/user-scenario and commands/explore run these pages. */
const testedElsewhere = [
  "tutorial.md",
  "ci.md",
  "testing-protocols.md",
  "async-protocols.md",
  "model-checking.md",
];

for (const page of readdirSync(new URL("../docs/", import.meta.url))) {
  if (!page.endsWith(".md") || testedElsewhere.includes(page)) continue;
  const text = readDoc(page);
  if (listCommands(text).length > 0)
    test(`the examples in docs/${page} match the actual output [check]`, (t) =>
      checkExamples(t, text));
}

const [, ...transcripts] = readFileSync(new URL("transcripts.md", import.meta.url), "utf8").split(
  "\n## ",
);
for (const transcript of transcripts) {
  test(`transcript: ${transcript.split("\n")[0]} [check]`, (t) => checkExamples(t, transcript));
}

test("the command of every common question has a transcript", (t) => {
  const tested = transcripts
    .flatMap(listCommands)
    .map((command) => command.replaceAll(/ --(seed \d+|metrics \S+|quiet)/g, ""));
  const commands =
    readDoc("capacity-questions.md").match(/(?<=\| `)(plan|run) [^`]+(?=` \|$)/gm) ?? [];
  t.true(commands.length > 0);
  t.deepEqual(
    commands.filter((command) => !tested.includes(command)),
    [],
  );
});

/** A page names a file in a comment on its first line or, if it has no comments, just above it. */
const fileBlocks = [
  /^```(?:js\n\/\/|yaml\n#) ([\w.-]+)\n(.*?)^```$/gms,
  /`([\w-]+\.\w+)`:\n\n```(?:json|csv|hcl)\n(.*?)^```$/gms,
];

async function checkExamples(t: ExecutionContext, text: string): Promise<void> {
  const place = withScenarios(t).with({ directory: consumer(t).directory });
  for (const [block, name = "", body = ""] of fileBlocks.flatMap((each) => [
    ...text.matchAll(each),
  ])) {
    // Errors give line numbers, so a comment with the name stays in the file.
    const comment = block.startsWith("```") ? `${block.split("\n")[1]}\n` : "";
    writeFileSync(join(place.directory, name), comment + body);
  }
  // The examples refer to files of the checkout, but must not write there.
  const files = new URL("../docs/example", import.meta.url);
  cpSync(files, join(place.directory, "docs/example"), { recursive: true });
  t.true((await runExamples(t, place, text, 0)) > 0);
}
