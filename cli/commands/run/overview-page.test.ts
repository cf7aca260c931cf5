import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import {
  checkBothLayouts,
  findAccessibilityViolations,
  openBrowser,
} from "../../../reports/browser.test-helper.ts";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { settle } from "../site/playground/lab.test-helper.ts";

const healthy = "systems: dynamodb\nworkload: { rate: 20/s }\nduration: 1s\n";

function withFiles(t: ExecutionContext, files: Record<string, string> = {}) {
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  const path = (name: string) => join(directory, name);
  mkdirSync(path("o"));
  for (const [name, text] of Object.entries(files)) writeFileSync(path(name), text);
  return {
    path,
    read: (name = "o/overview.html") => readFileSync(path(name), "utf8"),
    run: (...words: readonly string[]) =>
      type("run", ...words, "--seed", "7", "--jobs", "1", "--report-only", "--out", "o"),
  };
}

const listMatches = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, it]) => it);

test("a section has the columns that differ, and a chart for each case [slow]", async (t) => {
  const cases = `systems: dynamodb
workload: { rate: 20/s, reads: strong }
duration: 4s
cases:
  - { name: crash, faults: [{ at: 500ms, crash: leader }] }
  - { name: calm }
  - { name: unnamed }
answer:
  outcome: "a crash left {outage of crash}, against {outage of calm}"
`;
  const { run, read } = withFiles(t, { "a.yaml": cases, "b.yaml": healthy });
  t.like(await run("a.yaml", "b.yaml"), { code: 0 });
  const [header, first, second] = read().split('<section class="scenario"');
  t.notRegex(header!, /Verdict:/);
  t.regex(first!, /class="lesson"><p><b>A crash left writes unavailable/);
  t.deepEqual(listMatches(first!, /<figure><figcaption><b>(.*?)</g), ["crash", "calm", "unnamed"]);
  const columns = listMatches(first!, /scope="col">(.*?)</g);
  t.true(columns.includes("Write outage"));
  t.false(columns.includes("Consistency") || columns.includes("Lost writes"));
  t.regex(second!, /scope="col">Longest wait</, "a single case has the default columns");
  t.notRegex(second!, /scope="col">Requests throttled</);
  t.regex(second!, /<svg class="chart"/);
});

test("the terminal and the page have the same columns [slow]", async (t) => {
  const { run, read } = withFiles(t, {
    "a.yaml": `${healthy}metrics: [writeLatencyP99]
cases: [{ name: crash, faults: [{ at: 100ms, crash: leader, for: 800ms }] }, { name: calm }]`,
    "b.yaml": `${healthy}metrics: [writeLatencyP50]`,
  });
  for (const flags of [[], ["--metrics", "requests"]]) {
    const { out } = await run("a.yaml", "b.yaml", ...flags);
    const printed = listMatches(out, /^ {2}case +(.*)/gm).map((line) => line!.split(/ {2,}/));
    const sections = read().split('<section class="scenario"').slice(1);
    const shown = sections.map((each) => listMatches(each, /scope="col">(.*?)</g).slice(1));
    t.deepEqual(
      printed,
      shown.map((columns) => columns.map((name) => name!.toLowerCase())),
    );
  }
});

test("the page has no absolute path, even inside a link [slow]", async (t) => {
  const { run, read, path } = withFiles(t, { "b.yaml": healthy });
  writeFileSync(path("a.yaml"), `# From ${path("b.yaml")}\n${healthy}`);
  await run(path("a.yaml"), path("b.yaml"));
  const files = listMatches(read(), /base64,([^"]*)/g).map((text) => atob(text!));
  t.deepEqual(files, [`# From b.yaml\n${healthy}seed: 7\n`, `${healthy}seed: 7\n`]);
  for (const spelling of [path(""), encodeURIComponent(path(""))])
    t.false(read().includes(spelling));
});

test("the playground is written only for files that it can run unchanged [slow]", async (t) => {
  const { run, read, path } = withFiles(t, {
    "a.yaml": healthy,
    "b.yaml": `${healthy}table: table.json`,
    "table.json": JSON.stringify({
      Table: {
        TableName: "orders",
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        BillingModeSummary: { BillingMode: "PAY_PER_REQUEST" },
      },
    }),
  });
  const describe = () => [
    read().split("Change this scenario").length - 1,
    existsSync(path("o/playground.html")),
  ];
  t.like(await run("a.yaml", "b.yaml"), { code: 0 });
  t.deepEqual(describe(), [1, true]);
  await run("a.yaml", "b.yaml", "--set", "W=3");
  t.deepEqual(describe(), [0, false]);

  writeFileSync(path("o/playground.html"), "mine");
  t.regex((await run("a.yaml", "b.yaml")).err, /playground\.html was not written by a run/);
  t.deepEqual(describe(), [0, true]);
  t.is(read("o/playground.html"), "mine");
});

test("the five topics have charts, and open in the playground [needs chromium] [golden topics]", async (t) => {
  const { run, path } = withFiles(t);
  const { runs } = JSON.parse((await run(...coreScenarios, "--json")).out);
  const context = await (await openBrowser(t)).newContext({ offline: true });
  const page = await context.newPage();
  const errors: string[] = [];
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  page.on("pageerror", ({ message }) => errors.push(message));
  await page.goto(pathToFileURL(path("o/overview.html")).href);
  const sections = await page.locator(".scenario").all();
  await checkBothLayouts(t, page, async () => {
    for (const section of sections) t.true((await section.locator(".chart:visible").count()) > 1);
  });

  if (process.env.UPDATE_GOLDEN === "1") {
    const picture = fileURLToPath(new URL("../../../docs/overview.png", import.meta.url));
    // The picture ends just above the second topic.
    const clip = { x: 0, y: 0, width: 1280, height: (await sections[1]!.boundingBox())!.y - 1 };
    await page.screenshot({ path: picture, clip, fullPage: true });
  }

  const cap = sections[coreScenarios.indexOf("cp-vs-ap")]!;
  t.is(await cap.locator(".charts figure").count(), 3);
  const hasStaleReads = async (label: string) =>
    (await cap.locator(".charts figure", { hasText: label }).first().innerHTML()).includes(
      "--stale",
    );
  t.deepEqual([await hasStaleReads("(CP)"), await hasStaleReads("(AP)")], [false, true]);
  const charts = await cap.locator(".chart").all();
  const axes = await Promise.all(
    charts.map(async (chart) => listMatches(await chart.innerHTML(), /"rule" d="(.*?)"/g)),
  );
  for (const each of axes) t.deepEqual(each, axes[0]!, "the charts of a row line up");

  for (const [index, section] of sections.entries()) {
    const saved = section.getByRole("link", { name: "Save the scenario file" });
    const file = atob((await saved.getAttribute("href"))!.split(",")[1]!);
    t.regex(file, new RegExp(`^seed: ${runs[index].seed}$`, "m"));
    await section.getByRole("link", { name: "Change this scenario" }).click();
    t.is(await settle(page), "");
    t.is(await page.locator("#lab-result > h2").textContent(), runs[index].question);
    t.is(await page.textContent("#lab-fingerprint"), runs[index].fingerprint);
    if (index === 0) t.deepEqual(await findAccessibilityViolations(page), []);
    await page.getByRole("link", { name: "Back to the overview" }).click();
  }

  for (const [index, name] of coreScenarios.entries()) {
    await page.goto(pathToFileURL(path(`o/${index + 1}-${name}/report.html`)).href);
    for (const panes of await page.locator(".panes:visible").all()) {
      const pair = (await panes.locator(".canvas.mounted > .chart").all()).slice(0, 2);
      const [one, other] = await Promise.all(
        pair.map(async (chart) => ({
          top: (await chart.boundingBox())!.y,
          axis: listMatches(await chart.innerHTML(), /"rule" d="(.*?)"/g).at(-1),
        })),
      );
      t.truthy(one, name);
      t.deepEqual(one, other, `the charts of ${name} line up`);
      t.notRegex((await panes.locator(".chart text").allTextContents()).join(), /@/);
    }
  }
  t.deepEqual(errors, []);
});
