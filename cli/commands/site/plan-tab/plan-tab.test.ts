import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import test from "ava";
import {
  findAccessibilityViolations,
  openBrowser,
  openPage,
} from "../../../../reports/browser.test-helper.ts";
import { reportScript } from "../../../../reports/layout/page-scripts.generated.ts";
import { bundlePlayground } from "../../../../scripts/bundle-playground.ts";
import { describeScenarios } from "../../../catalog/describe-scenarios.ts";
import { createTestCli } from "../../../commands.test-helper.ts";
import { playgroundPage } from "../playground/page.ts";

const scenarios = new URL("../../../../scenarios/catalog/", import.meta.url);
const tag = "<img src=x onerror=alert(1)>";

/** One hour at 120 WCU. */
const metrics = [
  "Full label,ConsumedWriteCapacityUnits\nNamespace,AWS/DynamoDB\nStatistic,Sum\nPeriod,60",
  ...Array.from({ length: 60 }, (_, at) => `2025/03/01 00:${String(at).padStart(2, "0")}:00,7200`),
].join("\n");

const log = [
  "time,operation,key,bytes",
  ...Array.from({ length: 400 }, (_, at) => `${at / 20},put,${tag} café,1000`),
].join("\n");

const files = {
  "main.tf": `resource "aws_dynamodb_table" "events" {
  name           = "\${local.stage}-events"
  hash_key       = "id"
  read_capacity  = 5
  write_capacity = var.wcu
  attribute {
    name = "id"
    type = "S"
  }
}`,
  "inputs.tf": `variable "wcu" {}\nlocals {\n  stage = "prod"\n}`,
  "terraform.tfvars": "wcu = 100",
  "tables.yaml": readFileSync(new URL("../../../../docs/example/tables.yaml", import.meta.url)),
  "metrics.csv": metrics,
  "utf16.csv.gz": gzipSync(Buffer.from(`\ufeff${metrics.replaceAll("\n", "\r\n")}`, "utf16le")),
  "log.csv": log,
  "latin1.csv": Buffer.from(log, "latin1"),
  "huge.csv": "",
};

test("the plan tab gives the command line's answers and errors for dropped files [needs chromium]", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(directory, name), content);
  truncateSync(join(directory, "huge.csv"), 51 * 2 ** 20);
  const text = playgroundPage(await describeScenarios({ scenarios }), await bundlePlayground());
  const { page, errors, requests } = await openPage(t, await openBrowser(t), text, {
    hash: "#tab=plan&options=--wcu+100+--rate+120%2Fs%3A1h+--writes+1",
  });
  const read = async (selector: string) => {
    await page.locator("#panel-plan:not([data-state=running])").waitFor({ timeout: 120_000 });
    return (await page.locator(`#panel-plan ${selector}`).textContent()) ?? "";
  };
  const choose = (id: string, ...names: string[]) =>
    page.setInputFiles(
      id,
      names.map((name) => join(directory, name)),
    );
  const expectAnswer = async (...flags: string[]) => {
    const { out } = await type("plan", ...flags, "--json", "--no-report");
    t.is(await read("#plan-error"), "");
    const shown = `${await read(".outcome")}. ${await read(".finding + .answer")}`.replace(
      /^\W+/,
      "",
    );
    t.is(shown, JSON.parse(out).answer.sentence);
    return shown;
  };

  await expectAnswer("--wcu", "100", "--rate", "120/s:1h", "--writes", "1");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.click("#plan-download"),
  ]);
  t.true(
    readFileSync(await download.path(), "utf8").includes(`<script>${reportScript.text}</script>`),
  );
  await page.fill("#plan-options", "");
  await choose("#plan-table", "inputs.tf", "main.tf", "terraform.tfvars");
  const dataTransfer = await page.evaluateHandle(
    `(() => { const data = new DataTransfer(); data.items.add(new File([${JSON.stringify(metrics)}], "metrics.csv")); return data; })()`,
  );
  await page.dispatchEvent(".plan-drop:has(#plan-traffic)", "drop", { dataTransfer });
  const answer = await expectAnswer("--table", "main.tf", "--workload", "metrics.csv");
  t.regex(answer, /^No\. .*table prod-events needs 120 WCU and has 100 provisioned/);
  await choose("#plan-traffic", "utf16.csv.gz");
  t.is(await expectAnswer("--table", "main.tf", "--workload", "utf16.csv.gz"), answer);

  for (const [colorScheme, width] of [
    ["light", 1280],
    ["dark", 1280],
    ["light", 390],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 930 });
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.is(await page.evaluate("document.documentElement.scrollWidth"), width);
  }

  await page.setViewportSize({ width: 1280, height: 930 });
  const chart = (await page.locator("#capacity figure svg.chart").first().boundingBox())!;
  t.true(chart.y + chart.height <= 930, "the answer and its chart are on the first screen");

  await choose("#plan-traffic", "log.csv");
  await choose("#plan-table", "tables.yaml");
  t.regex(await read("#plan-result"), /defines 7 tables/);
  await page.getByRole("button", { name: "reports", exact: true }).click();
  await expectAnswer("--table", "tables.yaml#Reports", "--workload", "log.csv");
  await page.fill("#plan-name", "tables.yaml#Reports");
  await page.press("#plan-name", "Enter");
  await expectAnswer("--table", "tables.yaml#Reports", "--workload", "log.csv");
  await page.fill("#plan-name", "");
  await page.fill("#plan-options", "npx quorate plan --table 'in/tables.yaml#Reports'");
  await page.press("#plan-options", "Enter");
  await expectAnswer("--table", "tables.yaml#Reports", "--workload", "log.csv");
  t.true((await read("#hot-keys")).includes(`${tag} café`));
  await choose("#plan-traffic", "latin1.csv");
  t.regex(await read("#plan-error"), /latin1\.csv: .*save it as UTF-8/);
  await choose("#plan-traffic", "log.csv");
  await page.fill("#plan-options", "");
  await page.setInputFiles("#plan-table", [
    { name: "latin1.tf", mimeType: "text/plain", buffer: Buffer.from("# café", "latin1") },
    { name: "main.tf", mimeType: "text/plain", buffer: Buffer.from(files["main.tf"]) },
  ]);
  t.regex(await read("#plan-error"), /latin1\.tf: .*save it as UTF-8/);

  await page.fill("#plan-options", "--help");
  await page.press("#plan-options", "Enter");
  t.regex(await read("#plan-result"), /--max-throttled/);
  await page.fill("#plan-options", `'--${tag}'`);
  await page.press("#plan-options", "Enter");
  t.true((await read("#plan-error")).includes(`unknown option "--<img`));
  t.is(await read("#plan-result"), "");
  await choose("#plan-traffic", "huge.csv");
  t.regex(await read("#plan-error"), /have 5\d MB: expected at most 50 MB/);
  t.is(await page.locator("img").count(), 0);
  t.deepEqual([errors, requests], [[], []]);
});
