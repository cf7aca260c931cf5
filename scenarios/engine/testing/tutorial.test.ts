/** The code in `docs/property-testing.md`, `docs/library.md` and `docs/fuzzing.md` must run as it is. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { consumer } from "./consumer.test-helper.ts";
import { readDoc } from "./protocol-guide.test-helper.ts";

const page = ["property-testing.md", "library.md", "fuzzing.md"].map(readDoc).join("");
const blocks = [...page.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(([, code = ""]) => code);

test("every code block of the tutorial is a passing test [slow]", (t) => {
  t.is(blocks.length, 8);
  const examples = new URL("../../../docs/example/library.js", import.meta.url);
  const files = [...blocks, readFileSync(examples, "utf8")];
  const { directory, run } = consumer(t);
  for (const [index, code] of files.entries()) {
    writeFileSync(join(directory, `block-${index}.js`), code);
  }
  const all = files.map((_, index) => `import "./block-${index}.js";\n`).join("");
  writeFileSync(join(directory, "all.js"), all);
  const { status, printed } = run("all.js");
  t.is(status, 0, printed);
  t.regex(printed, /# tests 13\n/);
  t.regex(printed, /# fail 0\n/);
});

test("every arbitrary that the tutorial lists is exported", async (t) => {
  const api: Readonly<Record<string, unknown>> = { ...(await import("../../../api/index.ts")) };
  const rows = [.../^These \[arbitraries.*/m.exec(page)![0].matchAll(/`(\w+)\(/g)].map(
    ([, name = ""]) => name,
  );
  t.true(rows.length >= 7);
  for (const name of rows) t.is(typeof api[name], "function", name);
});

test("the one-line property returns nothing, as the types of node:test, vitest and jest require", (t) => {
  t.regex(
    blocks.find((code) => code.includes("everySeedHolds("))!,
    /^test\("[^"]+", \(\) => void everySeedHolds\(.*\);$/m,
  );
});
