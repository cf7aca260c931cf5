/** The report of a failed check opens with its timeline. */

import test from "ava";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { checkFailurePanel } from "../../test/file-fuzzer/page-oracle.test-helper.ts";
import { runForPage, toPlainSpaces } from "./failure-page.test-helper.ts";

const stale = `systems: [cassandra]
workload: { rate: 40/s, keys: 3 }
faults: [{ at: 1s, partition: [a, [b, c]], for: 2s }]
duration: 4s
expect: { holds: [no-stale-reads] }`;

test("the timeline of a shrunk failure has the lines that shrink prints [slow]", async (t) => {
  const { list, type } = await runForPage(t, stale);
  const { out } = await type("shrink", "run/report.html");
  const texts = list("#why li span:first-child");
  t.deepEqual(
    list("#why time").map((time, at) => `${time} ${texts[at]}`),
    out.match(/^ +\d+\.\d{6} s .*/gm)!.map(toPlainSpaces),
  );
  t.regex(list("#why .is-fault").join(), /zone a was partitioned from zones b and c$/);
  t.regex(list("#why > p").at(-1)!, /reads at LOCAL_ONE can miss/);
});

test("if shrinking does not finish, the timeline has the requests of the violation [slow]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 50/s, reads: strong, keys: 3 }
faults: [{ at: 1s, isolate: leader-zone, for: 3s }]
duration: 5s`;
  const { list } = await runForPage(t, file, "--bug", "read-without-lease");
  const [, cited] = /\((r\d+(?:, r\d+)+)\)/.exec(list(".failed-check")[0]!)!;
  t.deepEqual(
    list("#why .is-evidence").map((text) => /r\d+/.exec(text)![0]),
    cited!.split(", "),
  );
  t.regex(
    list("#why").join(),
    /did not finish.*is already leader.*zone b was partitioned.*lease has expired.*becomes leader.*this read missed.*passes without bug=read-without-lease/,
  );
});

test("the timeline of a lost write has the write, the failover and the read that misses it [slow]", async (t) => {
  const file = `systems: [postgres]
workload: { rate: 10/s, keys: 5 }
faults: [{ at: 1s, partition: [leader-zone, other-zones] }]
duration: 50s
expect: { holds: [acknowledged-writes-survive] }`;
  const { list, report } = await runForPage(t, file);
  t.regex(report, /Jump to the first lost write, at /);
  t.regex(
    list("#why").join(),
    /was partitioned.* (r\d+) put (key-\d)=\d+: ok at [\d.]+ s — this write was later lost.*becomes primary.* get \2 → .*this read missed \1.*the check fails.*rolled back/,
  );
});

test("a check of counters, which cites no request, shows a lost update [slow]", async (t) => {
  const file = `systems: [postgres]
workload: { rate: 200/s, keys: 2, requests: read-then-put, reads: strong }
duration: 1s
expect: { holds: [no-lost-updates] }`;
  const { list } = await runForPage(t, file, "--no-shrink");
  const [, kept] = /this write was lost, and (r\d+) was kept/.exec(list("#why").join())!;
  t.true(list("#why li").some((text) => text.includes(`${kept} put counter-`)));
});

const transfers = `systems: [mysql]
workload:
  rate: 20/s
  requests: interactive-transaction
  isolation: read-committed
  transactions: { accounts: 4, thinkTime: 10ms }
duration: 3s`;

for (const check of ["transactions-serializable", "no-lost-updates"])
  test(`transfers that lose updates fail ${check}, and the summary agrees [slow]`, async (t) => {
    const { out } = await runForPage(
      t,
      `${transfers}\nexpect: { holds: [${check}] }`,
      "--no-shrink",
    );
    const text = toPlainSpaces(out);
    t.regex(
      text,
      /updates lost \(clients overwrote values.* consistency lost update.*verdict: broken/,
    );
    t.notRegex(text, /no violation seen|counter/);
  });

test("stale reads are one incident, which opens the page of their failed check [slow]", async (t) => {
  const file = `systems: [cassandra:QUORUM]
workload: { rate: 20/s, keys: 2 }
faults: [{ at: 1s, clock-offset: clients-b, by: -2s }]
duration: 5s
expect: { holds: [no-stale-reads] }`;
  const { list } = await runForPage(t, file, "--no-shrink");
  t.deepEqual(list(".incident-list p > a"), ["22 stale reads", "1 write lost"]);
  t.regex(list('.incident-list [aria-current="true"]').join(), /22 stale reads/);
  t.regex(list("#why > p").at(-1)!, /by timestamp, due to clock skew;/);
});

test("a stale read on a secondary names the read preference and the initial value [slow]", async (t) => {
  const file = `systems: [mongodb:majority+local]
settings: { readPreference: secondary }
workload: { rate: 20/s, keys: 3 }
faults: [{ at: 2s, slow-link: 400ms, between: [leader, follower-2], for: 3s }]
duration: 6s
expect: { holds: [linearizable] }`;
  const { list } = await runForPage(t, file);
  t.regex(list(".failed-check").join(), /a read with readPreference=secondary can be stale/);
  t.regex(list("#why .is-failure").join(), /not linearizable: the initial value was 0; put r/);
  // A read-then-put is one step of a shrunk run, but two requests.
  t.notRegex(list("#why > p")[0]!, /\d/);
  // The first write of the proof preceded the fault.
  t.regex(list(".incident-list li")[0]!, /^2\.26 s ?Not linearizable during the slow link/);
});

test("the page oracle notices a missing timeline, and a missing request [slow]", async (t) => {
  const { report, out } = await runForPage(t, stale, "--no-shrink", "--json");
  const check = (page: string) => [...checkFailurePanel(page, JSON.parse(out).cases)].join();
  t.is(check(report), "");
  t.regex(check(report.replace('id="why"', "")), /is missing: 1 checks failed/);
  t.regex(
    check(report.replaceAll(/<li class="is-evidence">.*?<\/li>/g, "")),
    /cites r\d+, which is missing/,
  );
});

test("a case name that looks like markup stays text in the timeline and beside a limit [slow]", async (t) => {
  const file = `${stale}\ncases: [{ name: "<i>a</i>" }, { name: "<i>b</i>" }]`.replace(
    "expect: { ",
    "expect: { metrics: { writeLatencyP50: { max: 1µs } }, ",
  );
  const { list } = await runForPage(t, file, "--no-shrink");
  for (const part of ["#why", "#broken-limits"]) {
    t.regex(list(part).join(), /<i>a<\/i>/);
    t.deepEqual(list(`${part} i`), []);
  }
});

test("the timeline is open below the summary, and an example leads with its violation [needs chromium]", async (t) => {
  const file = "systems: [dynamodb:strong]\nduration: 1s";
  const { report } = await runForPage(t, file, "--bug", "ack-before-quorum");
  const { page, errors } = await openPage(t, await openBrowser(t), report);
  t.regex(
    await page.locator("#summary + #why").innerText(),
    /r\d+ put .*the check fails — .* before a majority/s,
  );
  const checkText = async () => {
    const sizes = await page.evaluate<number[]>(
      `[...document.querySelectorAll("#why :is(span, time)")].map((it) => parseFloat(getComputedStyle(it).fontSize))`,
    );
    t.true(Math.min(...sizes) >= 12);
    t.true(await page.locator("#why li").last().isVisible());
  };
  await checkBothLayouts(t, page, async () => {
    await checkText();
    t.true((await page.locator('a[href="#why"]').boundingBox())!.y < 100);
    t.true((await page.locator("#why ol").boundingBox())!.y < 2 * 844);
  });
  await page.emulateMedia({ media: "print" });
  await checkText();
  await page.emulateMedia({ media: "screen" });
  await page.locator("[data-example]").first().click();
  t.regex(
    await page.locator(".request-why p").first().innerText(),
    /^This request shows that "acknowledged writes are durable" fails: .* before a majority/,
  );
  t.deepEqual(errors, []);
});
