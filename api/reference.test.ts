import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { formatApiReference } from "./reference.test-helper.ts";

test("the API reference matches the source", (t) => {
  const file = new URL("../docs/api.md", import.meta.url);
  const page = formatApiReference();
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, page);
  t.is(readFileSync(file, "utf8"), page, "run `npm run golden`");
});

test("the API reference declares every value of the main entry point", async (t) => {
  const page = formatApiReference();
  const isDeclared = (name: string) =>
    new RegExp(`^(const|(async )?function|class|//) ${name}\\b`, "m").test(page);
  t.deepEqual(
    Object.keys(await import("./index.ts")).filter((name) => !isDeclared(name)),
    [],
  );
});
