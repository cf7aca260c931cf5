import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { formatApiReference } from "./reference.test-helper.ts";

test("the API reference matches the source [golden] [check]", (t) => {
  const file = new URL("../docs/generated/api.md", import.meta.url);
  const page = formatApiReference();
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, page);
  t.is(readFileSync(file, "utf8"), page, "run `npm run golden`");
});

test("the API reference declares every value of every entry point [check]", async (t) => {
  const page = formatApiReference();
  const isDeclared = (name: string) =>
    new RegExp(`^(const |(async )?function |class |\\| \`)${name}\\b`, "m").test(page);
  const modules = [
    await import("./index.ts"),
    await import("./tools.ts"),
    await import("./aws.ts"),
  ];
  t.deepEqual(
    modules.flatMap(Object.keys).filter((name) => !isDeclared(name)),
    [],
  );
});

test("each of the ten opening names links to the section that declares it", (t) => {
  const page = formatApiReference();
  const links = [...page.matchAll(/^\| \[`(\w+)`\]\(#(.*?)\)/gm)];
  t.is(links.length, 10);
  for (const [, name, anchor] of links) {
    const declaration = new RegExp(`^(const|(async )?function|class) ${name}\\b`, "m");
    const section = page.split(/^#+ /m).find((text) => declaration.test(text));
    t.is(section?.split("\n")[0]?.toLowerCase().replaceAll(" ", "-"), anchor, name);
  }
});
