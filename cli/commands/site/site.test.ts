import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("the site links to a page for each scenario and has no broken links", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type("site", "all-well", "--out", "pages");
  t.is(code, 0);
  t.is(out, "open pages/index.html\n");
  const folder = join(directory, "pages");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const name of files.filter((file) => file.endsWith(".html"))) {
    const page = readFileSync(join(folder, name), "utf8").replaceAll(/<script.*?<\/script>/gs, "");
    for (const [, file = "", id = ""] of page.matchAll(/ href="([^#"]+\.html)(?:#([^"]+))?"/g)) {
      const linked = join(folder, dirname(name), file);
      t.true(existsSync(linked), `${name} links ${file}`);
      if (id !== "") t.true(readFileSync(linked, "utf8").includes(` id="${id}"`), `${file}#${id}`);
    }
  }
  const index = readFileSync(join(folder, "index.html"), "utf8");
  t.regex(index, /<a href="all-well.html">/);
  t.regex(index, /✔<\/span>holds/);
});

test("an unknown scenario is rejected before anything is written", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, err } = await type("site", "all-wel", "--out", "pages");
  t.is(code, 254);
  t.is(err, 'quorate: unknown scenario "all-wel": did you mean all-well?\n');
  t.deepEqual(readdirSync(directory), []);
});
