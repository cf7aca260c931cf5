import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { fillPageTemplate } from "../../scripts/page-template.test-helper.ts";
import { faultKindNames } from "./kinds.ts";
import { readSchedule } from "./read-schedule.ts";
import { formatFaultReference } from "./reference.test-helper.ts";
import { describeFault } from "./schedule.ts";

const file = new URL("../../docs/faults.md", import.meta.url);

/** Returns the contents of the first fenced block in this language. */
const blockOf = (language: string, text: string): string =>
  text.split(`\`\`\`${language}\n`)[1]?.split("```")[0] ?? "";

test("docs/generated/faults.md matches the code [golden]", (t) => {
  const page = new URL("generated/faults.md", file);
  const expected = fillPageTemplate("faults", { tables: formatFaultReference() });
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(page, expected);
  t.is(readFileSync(page, "utf8"), expected);
});

test("the reference has a row for every kind", (t) => {
  for (const kind of faultKindNames)
    t.regex(formatFaultReference(), new RegExp(`^\\| \`${kind}\` \\| [A-Z]`, "m"));
});

test("the example in docs/faults.md parses and matches the description below it", (t) => {
  const text = readFileSync(file, "utf8");
  const schedule = readSchedule(JSON.parse(blockOf("json", text)));
  t.is(`${schedule.map(describeFault).join("\n")}\n`, blockOf("text", text));
});
