/** A broken limit is explained by the run itself, without shrinking. */

import test from "ava";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { runForPage, toPlainSpaces } from "./failure-page.test-helper.ts";

const formatFile = (faults: string, expect: string, system = "dynamodb") => `systems: [${system}]
workload: { rate: 20/s, writes: 100% }
faults: [${faults}]
duration: 5s
expect: { ${expect} }`;

const crash = "{ at: 1s, crash: leader }";

test("the outage that broke a limit says so once, and its example is the worst request [needs chromium]", async (t) => {
  const { report, list, out } = await runForPage(t, formatFile(crash, "maxOutage: 1s"));
  t.deepEqual(list("#why, #broken-limits"), []);
  const [row, ...others] = list(".incident-list li");
  t.deepEqual(others, []);
  t.regex(
    row!,
    /Writes unavailable for [\d.]+ s .* of failure detection.*This broke the limit "write outage at most 1 s"/,
  );
  const [, id, wait] = /The worst request, r(\d+), failed after (.*?s)\..*Example: r\1$/.exec(
    row!,
  )!;
  t.true(toPlainSpaces(out).includes(`longest wait ${wait}`));
  t.regex(list(".steps").join(), new RegExp(`quorate shrink report.html.*--request r${id} `));

  const { page, errors } = await openPage(t, await openBrowser(t), report);
  t.regex(await page.locator("#lead").innerText(), /the leader \(storage-\S+\) crashed/);
  await checkBothLayouts(t, page, async () => {
    t.true((await page.locator(".broken-limit").boundingBox())!.y < 1_200);
  });
  await page.locator("[data-example]").click();
  t.true(
    toPlainSpaces(await page.locator(".request-card").innerText()).includes(`Latency: ${wait}`),
  );
  t.deepEqual(errors, []);
});

test("a latency limit names its incident, and the shrink command of the page works [slow]", async (t) => {
  const expect = "metrics: { writeLatencyP99: { max: 50ms } }";
  const { list, type } = await runForPage(t, formatFile(crash, expect));
  t.regex(
    list(".incident-list [aria-current=true]").join(),
    /Writes unavailable.*This broke the limit "write p99 at most 50 ms"\. In it, \d+ of the \d+ requests/,
  );
  t.is(list(".steps code")[0], "npx quorate shrink report.html");
  t.regex((await type("shrink", "run/report.html")).out, /^Shrunk to \d requests? and 1 fault/);
});

test("an incident is not blamed for a limit that ordinary requests break [slow]", async (t) => {
  const expect =
    "metrics: { writeLatencyP50: { max: 100µs }, requestsServed: { min: 99% }, failovers: { min: 2 } }";
  const { list } = await runForPage(t, formatFile(crash, expect));
  t.regex(
    list(".incident-list .broken-limit").join(),
    /^✖ This broke the limit "requests served at least 99 %"\. The/,
  );
  const [text, ...others] = list("#broken-limits p");
  t.regex(
    text!,
    /Slow requests broke the limit "write p50.*Outside the incidents, (\d+) of the \1 requests/,
  );
  t.deepEqual(others, []);
});

test("without an incident, the page has the worst request, its time shares and its fault [slow]", async (t) => {
  const expect = "metrics: { writeLatencyMax: { max: 3ms } }";
  const file = formatFile("{ at: 1s, slow-disk: leader, for: 2s }", expect, "postgres:on");
  const { list } = await runForPage(t, file);
  const [, measured] = list(".expectations td");
  t.regex(
    list("#broken-limits").join(),
    new RegExp(
      `The worst was r\\d+, put .* served after ${measured} \\(.+: .*the disk of the primary`,
    ),
  );
});

test("without an incident, a limit on the steady state shows the overload [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { wcu: 40, rcu: 20 }
workload: { rate: "10/s:1s,50/s", writes: 100% }
duration: 2s`;
  const { list } = await runForPage(t, file, "--max-throttled", "1%");
  t.regex(
    list("#broken-limits").join(),
    /An overload broke the limit .* needs 50 WCU and sustains 40\.$/,
  );
  t.notRegex(list(".steps").join(), /shrink/, "shrink would reject this run");
});

test("the page opens with the incident that broke the limit, not with the outcome's [slow]", async (t) => {
  const file = `systems: [cassandra:QUORUM+ONE]
workload: { rate: 40/s, keys: 3 }
faults: [{ at: 1s, partition: [a, [b, c]], for: 2s }]
duration: 4s
expect: { metrics: { staleReads: { max: 0 } } }`;
  const { list } = await runForPage(t, file);
  t.regex(
    list(".incident-list [aria-current=true]").join(),
    /stale reads .*This broke the limit "stale reads/,
  );
  t.is(list(".incident-list .broken-limit").length, 1);
});

test("a rerun names the cause of an outage for which no replica recorded a reason [slow]", async (t) => {
  const { out } = await runForPage(
    t,
    formatFile("{ at: 0ms, pause: leader, for: 1113ms }", "maxOutage: 1s"),
  );
  t.regex(out, /cause +the leader \(\S+\) was paused \(confirmed by a rerun\)/);
  t.regex(out, /without the pause: no write outage/);
});
