import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import type { RunResult } from "../../../properties/results/run-result.ts";
import {
  checkBothLayouts,
  openBrowser,
  openPage,
  waitUntil,
} from "../../../reports/browser.test-helper.ts";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { listVariants } from "../../../scenarios/engine/overrides/variants.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { settle } from "../site/playground/lab.test-helper.ts";
import { rerunSection } from "./overview-rerun.ts";

const plain = "systems: dynamodb\nworkload: { rate: 20/s }\nduration: 1s\n";
const hostile = "</script><img id=injected src=x>";
const files = {
  "plain.yaml": plain,
  "rate.yaml": `${plain}table: table.json
question: "${hostile}"
controls:
  rate:
    label: "${hostile}"
    note: "${hostile}"
    set: workload.rate
    values: { slow: 20/s, "<b>fast": 40/s, invalid: never }
`,
  "other.yaml": `${plain}controls: { rate: { set: workload.rate, values: [20/s, 40/s] } }`,
  "mongo.yaml": `${plain.replace("dynamodb", "mongodb")}controls: { wait: { set: electionTimeoutMillis, values: [30s] } }`,
  "table.json": JSON.stringify({
    Table: {
      TableName: "orders",
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      ProvisionedThroughput: { ReadCapacityUnits: 50, WriteCapacityUnits: 50 },
    },
  }),
};

function openCli(t: ExecutionContext) {
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  async function run(words: readonly string[]) {
    const { out, err, code } = await type("run", ...words, "--jobs", "1", "--json");
    t.is(code, 0, err);
    return JSON.parse(out);
  }
  return {
    directory,
    getFingerprint: async (...words: readonly string[]): Promise<string> =>
      (await run([...words, "--no-report"])).fingerprint,
    async writeOverview(...words: readonly string[]) {
      const { runs } = await run([...words, "--seed", "7", "--report-only", "--out", "o"]);
      const html = readFileSync(join(directory, "o/overview.html"), "utf8");
      return { html, runs: runs as readonly RunResult[] };
    },
  };
}

const id = "scenario-1";
const readFingerprint = (html: string) => /"fingerprint">(\w+)/.exec(html)?.[1] ?? html;
const readSource = (html: string) => JSON.parse(/id="scenario-1-source">(.*?)</.exec(html)![1]!);

/**
 * The setup, answer, pictures and table of the first section. A rerun has no links to a report, and
 * does not repeat the values of its controls.
 */
const readResult = (html: string) =>
  /<div data-part>.*?<\/table>/s
    .exec(html)![0]
    .replaceAll(/<a href="[^"]*">(.*?)<\/a>/g, "$1")
    .replace(/<ul class="announced">.*?<\/ul>\n/, "")
    .replace(/With rate=\d+\/s: /, "");

for (const [name, rate] of [
  ["hot-partition-throttling", "10/s"],
  ["rate.yaml", "40/s"],
] as const)
  test(`a rerun of ${name} has the section that the command line writes [slow]`, async (t) => {
    const { writeOverview } = openCli(t);
    const { html } = await writeOverview(name, "other.yaml");
    const changed = await writeOverview(name, "other.yaml", "--set", `rate=${rate}`);
    const section = await rerunSection({ id, source: readSource(html), values: { rate } });
    t.not(readResult(section), readResult(html));
    t.is(readResult(section), readResult(changed.html));
    t.true(section.includes(`<code>${changed.runs[0]!.replay}</code>`));
    t.true(section.includes(changed.runs[0]!.fingerprint));
    t.notRegex(section, /href="(?!#|data:|playground)/);
  });

test("the file that a rerun offers repeats it without flags [slow]", async (t) => {
  const { writeOverview, getFingerprint, directory } = openCli(t);
  for (const [name, values] of [
    ["gsi-lag", { indexWcu: "5", updates: "synchronous" }],
    ["rate.yaml", { rate: "<b>fast" }],
    ["mongo.yaml", { wait: "30s" }],
  ] as const) {
    const { html } = await writeOverview(name, "plain.yaml");
    const section = await rerunSection({ id, source: readSource(html), values });
    writeFileSync(
      join(directory, "saved.yaml"),
      /base64,([^"]*)">Save/.exec(section)![1]!,
      "base64",
    );
    t.is(await getFingerprint("saved.yaml"), readFingerprint(section), name);
  }
});

test("a changed overview can be reloaded, shared and saved [needs chromium]", async (t) => {
  const { writeOverview, getFingerprint, directory } = openCli(t);
  await writeOverview("leader-election", "other.yaml");
  const expected = await getFingerprint("leader-election", "--seed", "7", "--set", "lease=4s");
  const url = pathToFileURL(join(directory, "o/overview.html")).href;
  const { page, errors } = await openPage(t, await openBrowser(t), "", { offline: true });
  page.setDefaultTimeout(120_000);
  const section = page.locator("#scenario-1");
  const follow = (name: string) => page.getByRole("link", { name }).first().click();
  async function assertChanged() {
    t.is(await section.locator(".fingerprint").textContent(), expected);
    t.true(await section.getByRole("radio", { name: "4s" }).isChecked());
  }
  const waitForScroll = () =>
    waitUntil(page, `document.getElementById("scenario-2").getBoundingClientRect().top < 600`);

  await page.goto(`${url}#scenario-2`);
  await waitForScroll();
  await section.locator(".setup summary").click();
  await section.getByRole("radio", { name: "4s" }).click();
  await assertChanged();
  t.is(page.url(), `${url}#scenario-1&open=scenario-1.1&scenario-1.lease=4s`);
  t.is(await section.locator(".setup dd:visible", { hasText: "leaderLease=4s" }).count(), 3);
  await follow("other.yaml");
  await waitForScroll();
  await page.reload();
  await assertChanged();
  await waitForScroll();

  for (const goBack of [() => page.goBack(), () => follow("Back to the overview")]) {
    await follow("Open the report");
    t.is(await settle(page), "");
    t.is(await page.textContent("#lab-fingerprint"), expected);
    await goBack();
    await assertChanged();
  }

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    follow("Save the scenario file"),
  ]);
  await download.saveAs(join(directory, download.suggestedFilename()));
  t.is(await getFingerprint("leader-election.yaml"), expected);
  await section.getByRole("button", { name: "Reset" }).click();
  t.is(page.url(), `${url}#scenario-1`);

  await page.goto(`${url}#scenario-1.lease=4s&scenario-2.rate=<b>&scenario-3.x=1`);
  await assertChanged();
  t.regex(
    (await page.textContent("#address-alert"))!,
    /^Ignored "scenario-2.rate=<b>".* one of 20\/s, 40\/s\. Ignored "scenario-3.x=1"/,
  );
  await checkBothLayouts(t, page);
  t.deepEqual(errors, []);
});

test("a run has controls only if the page can repeat it [slow]", async (t) => {
  const { writeOverview } = openCli(t);
  for (const [flags, count] of [
    ["", 2],
    ["--set rate=40/s", 2],
    ["--set workload.rate=30/s", 0],
    ["--set leaderLease=3s", 0],
    ["--rate 30/s", 0],
    ["--for 500ms", 0],
    ["--system dynamodb", 0],
    ["--bill", 0],
  ] as const) {
    const words = flags.split(" ").filter(Boolean);
    const { html } = await writeOverview("other.yaml", "rate.yaml", ...words);
    t.is(html.split('class="try"').length - 1, count, flags);
    t.is(/id="simulator"|worker-src/.test(html), count > 0, flags);
  }
});

test("the five topics rerun by mouse and keyboard, from one file [needs chromium]", async (t) => {
  const { writeOverview, getFingerprint } = openCli(t);
  const { html } = await writeOverview(...coreScenarios);
  t.true(Buffer.byteLength(html) <= 1_500_000);
  const browser = await openBrowser(t);

  const unscripted = (await openPage(t, browser, html, { javaScriptEnabled: false })).page;
  t.is(await unscripted.locator(":is(input, button, .try):visible").count(), 0);
  t.is(await unscripted.locator(".scorecard:visible").count(), coreScenarios.length);

  const { page, errors, requests } = await openPage(t, browser, html, { offline: true });
  t.is(await page.locator(".try:visible").count(), coreScenarios.length);
  const section = page.locator(".scenario").last();
  const waitForCommand = (ending: RegExp) =>
    section.locator(".replay code", { hasText: ending }).waitFor({ timeout: 300_000 });
  const original = await section.locator(".lesson").textContent();

  await section.getByRole("radio", { name: "1", exact: true }).click();
  await waitForCommand(/--set shards=1$/);
  t.regex(
    (await section.locator(".scorecard").textContent())!,
    /key in 1\sshard(?!s).*before: None/s,
  );
  t.regex((await section.getByRole("status").textContent())!, /partition/);
  t.is(await section.locator("a[href*='report.html']").count(), 0);
  t.true(await page.getByText("Before your changes").isVisible());
  const words = (await section.locator(".replay code").textContent())!.split(" ").slice(3);
  t.is(await section.locator(".fingerprint").textContent(), await getFingerprint(...words));

  for (const key of ["ArrowRight", "ArrowRight", "Tab", "ArrowLeft"])
    await page.keyboard.press(key);
  await waitForCommand(/--set shards=5 --set rate=10\/s$/);
  t.is(await page.getAttribute(":focus", "value"), "10/s");
  t.regex((await section.locator("mark").allTextContents()).join(""), /^10\/s/);
  t.is(page.workers().length, 1);
  await checkBothLayouts(t, page);
  t.true(await section.getByRole("link", { name: "Save the scenario file" }).isVisible());

  await section.getByRole("button", { name: "Reset" }).press("Enter");
  t.is(await section.locator(".lesson").textContent(), original);
  t.is(await page.getAttribute(":focus", "value"), "50");
  t.true(await section.getByRole("link", { name: "Open the report" }).isVisible());
  // The result is cached.
  await section.getByRole("radio", { name: "1", exact: true }).click();
  t.regex((await section.locator(".replay code").textContent())!, /--set shards=1$/);
  t.deepEqual([errors, requests], [[], []]);
});

test("text stays text, and an error or a reset keeps the result [needs chromium]", async (t) => {
  const { html } = await openCli(t).writeOverview("rate.yaml", "plain.yaml");
  const { page, errors } = await openPage(t, await openBrowser(t), html);
  const waitForCommand = () => page.locator(".fingerprint").waitFor({ timeout: 300_000 });
  t.is(await page.locator(".try").count(), 1);
  await page.evaluate(`document.querySelector("[value$=fast]").click();
    Promise.resolve().then(() => document.querySelector(".try button").click())`);
  t.is(await page.locator("[data-running], [data-changed]").count(), 0);

  await page.getByRole("radio", { name: "<b>fast" }).click();
  await waitForCommand();
  await page.getByRole("radio", { name: "invalid" }).click();
  await page
    .getByRole("alert")
    .getByText(/^Cannot run rate=invalid: .*never/)
    .waitFor();
  t.true(await page.getByRole("radio", { name: "<b>fast" }).isChecked());
  t.regex((await page.textContent("section .replay code"))!, /--set 'rate=<b>fast'$/);
  t.is(await page.locator("#injected, [data-running]").count(), 0);
  t.deepEqual(errors, []);
});

/** Calls the page's worker directly, because the page never reruns its own values. */
const startWorker = `(async () => {
  const bytes = Uint8Array.from(atob(simulator.textContent), (it) => it.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const worker = new Worker(URL.createObjectURL(await new Response(stream).blob()));
  window.rerun = (request) => new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data.error ?? data.value);
    worker.postMessage({ kind: "rerun", request });
  });
})()`;

for (const name of coreScenarios)
  test.serial(
    `every combination of ${name} has the command line's fingerprint [needs chromium]`,
    async (t) => {
      const { writeOverview, getFingerprint } = openCli(t);
      const { html, runs } = await writeOverview(name, "plain.yaml");
      const { page } = await openPage(t, await openBrowser(t), html);
      await page.evaluate(startWorker);
      const listed = Object.fromEntries(runs[0]!.controls!.map((it) => [it.name, it.values]));
      for (const { values } of listVariants(listed)) {
        const request = JSON.stringify({ id, source: readSource(html), values });
        const flags = Object.entries(values).flatMap((entry) => ["--set", entry.join("=")]);
        const [inPage, expected] = await Promise.all([
          page.evaluate<string>(`rerun(${request})`),
          getFingerprint(name, "--seed", "7", ...flags),
        ]);
        t.is(readFingerprint(inPage), expected, flags.join(" "));
        t.true(inPage.includes("Save the scenario file"), flags.join(" "));
      }
    },
  );
