import { readFileSync } from "node:fs";
import test from "ava";
import { parseDocs } from "../../../reports/site/docs-pages.ts";
import { listLinkTargets } from "../../../reports/site/markdown.ts";
import { readManual } from "./read-manual.ts";

test("every link of the manual is a link on the site, and an example has its text [slow]", (t) => {
  const articles = readManual();
  const pages = parseDocs({ articles });
  for (const [index, { name, text }] of articles.entries())
    t.is(
      pages[index]!.content.markup.split("<a href=").length - 1,
      listLinkTargets(text).length,
      name,
    );
  t.is(new Set(pages.map(({ file }) => file)).size, pages.length);
  const find = (file: string) => pages.find((page) => page.file === file)!;
  t.regex(find("CHANGELOG.html").content.markup, /href="docs\/[\w-]+\.html/);
  t.is(find("docs/scenario.schema.json.html").title, "docs/scenario.schema.json");
  t.regex(
    find("docs/your-own-code.html").content.markup,
    /href="your-own-code\/consumer\.test\.js\.html"/,
  );
  t.is(
    find("docs/example/gossip.mjs.html").sections[0]!.text,
    readFileSync("docs/example/gossip.mjs", "utf8").replaceAll(/\s+/g, " ").trim(),
  );
});
