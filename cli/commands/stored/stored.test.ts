import { copyFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import {
  findAccessibilityViolations,
  openBrowser,
  openPage,
} from "../../../reports/browser.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const released = (name: string): string =>
  fileURLToPath(new URL(`../../test/released/${name}`, import.meta.url));
const sweep = ["sweep", "all-well", "--seeds", "1..2", "--jobs", "1", "--quiet"];

test("runs and sweeps of all versions are listed, and later results are added [slow]", async (t) => {
  const { type, directory } = createTestCli(t).with({
    now: () => new Date(Date.UTC(2026, 11, 23, 9, 5)),
  });
  const list = () => readFileSync(join(directory, "store/index.html"), "utf8");
  await type(...sweep);
  await type("run", "goes-wrong", "--seed", "3", "--quiet");
  cpSync(released("run"), join(directory, "store/old"), { recursive: true });
  mkdirSync(join(directory, "store/sweeps/shard"), { recursive: true });
  copyFileSync(released("one.jsonl"), join(directory, "store/sweeps/shard/results.jsonl"));

  const { code, out, err } = await type("stored");
  t.is(code, 0, err);
  t.is(out, "2 runs, 2 sweeps\nopen store/index.html\n");
  const links = [...list().matchAll(/<a href="([^"]+)">([^<]+)/g)].map(([, ...link]) => link);
  t.like(links, [["sweeps/shard/sweep.html", "2 scenarios"]]);
  t.deepEqual(links[2], ["goes-wrong/20261223T090500.000Z/report.html", "goes-wrong"]);
  t.regex(list(), /2026-12-23 09:05:00/);
  const drawn = readFileSync(join(directory, "store/sweeps/shard/sweep.html"), "utf8");
  t.regex(drawn, /No check failed in any of 2 runs\. ?.*2 of 4 planned runs/s);

  await type("run", "all-well", "--seed", "8", "--quiet");
  t.regex(list(), /3 runs and 2 sweeps/);
  await type("run", "all-well", "--seed", "8", "--quiet", "--out", "elsewhere");
  t.regex(list(), /3 runs and 2 sweeps/);
});

test("the list can be searched and sorted [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  const { type, directory } = createTestCli(t);
  for (const seed of ["10", "9"])
    await type("run", "all-well", "--seed", seed, "--out", `runs/${seed}`);
  await type("run", "goes-wrong", "--seed", "1", "--out", "runs/wrong");
  await type("stored", "runs");
  const text = readFileSync(join(directory, "runs/index.html"), "utf8");
  const { page, errors, requests } = await openPage(t, browser, text);
  const seeds = () => page.locator("tbody tr:visible td:nth-child(2)").allTextContents();
  await page.getByRole("button", { name: "Seed" }).click();
  t.deepEqual(await seeds(), ["1", "9", "10"]);
  await page.getByRole("button", { name: "Seed" }).click();
  t.deepEqual(await seeds(), ["10", "9", "1"]);
  await page.getByLabel("Find").fill("broken wrong");
  t.deepEqual(await seeds(), ["1"]);
  t.is(await page.locator("#found").textContent(), "1 of 3");
  t.deepEqual({ errors, requests }, { errors: [], requests: [] });
  t.deepEqual(await findAccessibilityViolations(page), []);
});

test("a sweep's folder gets its page regenerated", async (t) => {
  const { type, directory } = createTestCli(t);
  await type(...sweep, "--out", "mine");
  const page = () => readFileSync(join(directory, "mine/sweep.html"), "utf8");
  const before = page();
  const edited = before.replace("No check failed", "Once upon a time");
  writeFileSync(join(directory, "mine/sweep.html"), edited);
  t.is((await type("stored", "mine")).code, 0);
  t.is(readFileSync(join(directory, "mine/sweep.html.1.bak"), "utf8"), edited);
  writeFileSync(join(directory, "mine/sweep.html"), edited);
  // Without a record, the page is one that an earlier release wrote.
  rmSync(join(directory, "mine/.quorate-sweep.json"));
  const { err, ...result } = await type("stored", "mine");
  t.deepEqual(result, { code: 0, out: "open mine/sweep.html\n" });
  t.regex(err, /is not recorded, .* kept as mine\/sweep\.html\.1\.bak/);
  t.is(page(), before);
});

test("an invalid entry is listed with the reason, next to the valid entries [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  await type(...sweep, "--out", "all/good");
  await type(...sweep, "--out", "all/bad");
  const results = join(directory, "all/bad/results.jsonl");
  writeFileSync(results, readFileSync(results, "utf8").slice(0, -9));
  const { code, out } = await type("stored", "all");
  t.is(code, 0);
  t.regex(
    out,
    /^could not write the page for a sweep: all\/bad\/results\.jsonl, line 3, .+\n2 sweeps\nopen all\/index\.html\n$/,
  );
});

test("a folder with no runs or with a user's index.html is rejected with one sentence", async (t) => {
  const { type, directory } = createTestCli(t);
  t.like(await type("stored"), {
    code: 254,
    err: "quorate: no stored runs in store: expected an output folder of `quorate run` or `quorate sweep`\n",
  });
  await type(...sweep, "--out", "all/good");
  writeFileSync(join(directory, "all/index.html"), "dear diary\n");
  t.like(await type("stored", "all"), {
    code: 254,
    err: "quorate: cannot overwrite all/index.html, because Quorate did not write it: expected a folder without an index.html\n",
  });
  t.is(readFileSync(join(directory, "all/index.html"), "utf8"), "dear diary\n");
});

test("a sweep with a long first line, as a fault matrix has, is listed with its verdict [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  await type(
    "sweep",
    "goes-wrong",
    "--seeds",
    "1..2",
    "--jobs",
    "1",
    "--no-shrink",
    "--out",
    "all/a",
  );
  const results = join(directory, "all/a/results.jsonl");
  writeFileSync(results, readFileSync(results, "utf8").replace("}\n", `${" ".repeat(100_000)}}\n`));
  writeFileSync(join(directory, "two.yaml"), "systems: [dynamo, cassandra]\nduration: 1s");
  await type("compare", "two.yaml", "--seed", "1", "--jobs", "1", "--out", "all/b");
  await type("stored", "all");
  const page = readFileSync(join(directory, "all/index.html"), "utf8");
  t.regex(page, /1 sweep and 1 comparison: 1 failed, 1 passed/);
});
