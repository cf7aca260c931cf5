/** A broken limit is explained like a broken check. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

async function runFile(t: ExecutionContext, fault: string, ...flags: string[]) {
  const cli = createTestCli(t);
  writeFileSync(
    join(cli.directory, "limit.yaml"),
    `systems: [dynamodb]
workload: { rate: 20/s, writes: 100% }
faults: [{ ${fault} }]
duration: 5s
expect: { maxOutage: 1s }`,
  );
  const { out } = await cli.type("run", "limit.yaml", "--seed", "1", "--out", "run", ...flags);
  return { out, report: readFileSync(join(cli.directory, "run/report.html"), "utf8") };
}

test("the report of a broken limit has its minimal run and its cause [needs chromium]", async (t) => {
  const { report } = await runFile(t, "at: 1s, crash: leader");
  const { page, errors } = await openPage(t, await openBrowser(t), report);
  await page.locator("#why > summary").click();
  const text = await page.locator("#why").innerText();
  t.regex(
    text,
    /A minimal run with 1 request and 1 fault still violates "write outage at most 1\ss"/,
  );
  t.regex(text, /In a rerun without storage-\S+ down .*, the same requests do not fail/);
  t.notRegex(text, /nearest run|heartbeat|leader-serves/, "no internal events");
  await checkBothLayouts(t, page);
  t.deepEqual(errors, []);
});

test("a rerun names the cause of an outage for which no replica recorded a reason [slow]", async (t) => {
  const { out } = await runFile(t, "at: 0ms, pause: leader, for: 1113ms", "--no-shrink");
  t.regex(out, /cause +the leader \(\S+\) was paused \(confirmed by a rerun\)/);
  t.regex(out, /without the pause: no write outage/);
});
