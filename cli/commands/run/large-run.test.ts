import { mkdirSync, readdirSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createCatalogCli } from "./stored-run.test-helper.ts";

test("a small run has no notice of its size, even in a folder with a large file", async (t) => {
  const { type, directory } = createCatalogCli(t);
  const file = join(directory, "shared", "backup.tar");
  mkdirSync(join(directory, "shared"));
  writeFileSync(file, "");
  truncateSync(file, 60e6);
  const { code, out, err } = await type("run", "healthy-day", "--for", "100ms", "--out", "shared");
  t.is(code, 0);
  t.notRegex(out + err, /This run wrote/);
});

test("a run that writes over 50 MB says so and mentions --report-only [slow]", async (t) => {
  const { type, directory } = createCatalogCli(t);
  const command = "run healthy-day --rate 4000/s --length 10s --trace-all --json --out large";
  const { out, err } = await type(...command.split(" "));
  const folder = join(directory, "large");
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name)).size);
  const megabytes = sizes.reduce((sum, size) => sum + size) / 2 ** 20;
  t.true(megabytes > 50);
  const [, shown] = /This run wrote ([\d.]+)\sMB\. --report-only /.exec(err) ?? [];
  t.true(Math.abs(Number(shown) - megabytes) < 1, `${megabytes} MB: ${err}`);
  t.is(JSON.parse(out).verdict, "holds");
});
