/** Every kind of page opens with what the terminal prints, and with a picture of it. */

import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { recordCases } from "../../test/file-fuzzer/animation-oracle.test-helper.ts";
import {
  checkChart,
  countDrawnRequests,
  getOpenText,
  listOmissions,
} from "../../test/file-fuzzer/page-oracle.test-helper.ts";

const root = new URL("../../../", import.meta.url);
const scenarios = new URL("scenarios/catalog/", root);

const failover = {
  workload: { rate: "50/s", writes: "100%" },
  faults: [{ at: "2s", crash: "leader" }],
  duration: "10s",
};
const limits = {
  maxOutage: "1s",
  metrics: { writeLatencyP99: { max: "200ms" }, requestsServed: { min: "80%" } },
};
const files = {
  "slo.yaml": { ...failover, systems: ["dynamodb"], expect: limits },
  "met.yaml": { ...failover, systems: ["dynamodb"], expect: { maxOutage: "5s" } },
  "two.yaml": { ...failover, systems: ["dynamodb", "mongodb:majority"], duration: "20s" },
  "lasting.yaml": {
    systems: ["dynamodb"],
    table: { wcu: 80 },
    workload: { rate: "96/s", writes: "100%" },
    duration: "3s",
    expect: { metrics: { requestsThrottled: { max: 0 }, writeLatencyP99: { max: "1ms" } } },
  },
  "pause.yaml": {
    systems: ["dynamodb"],
    workload: { rate: "40/s", writes: "100%" },
    faults: [{ at: "2s", pause: "leader", for: "1s" }],
    duration: "12s",
    expect: { maxOutage: "2s" },
  },
  "ledger.yaml": {
    question: "Is the ledger safe?",
    systems: ["postgres:local"],
    expect: { survives: ["crash"], maxOutage: "20s" },
  },
  "rollback.yaml": {
    ...failover,
    systems: ["mongodb:w:1"],
    faults: [{ at: "1s", isolate: "leader-zone" }],
    duration: "28s",
  },
  "restart.yaml": {
    ...failover,
    faults: [
      { at: "1s", restart: "follower-1" },
      { at: "6s", crash: "leader" },
    ],
    systems: ["dynamodb", "mongodb:majority", "postgres"],
  },
  "table.yaml": {
    systems: ["dynamodb"],
    table: { wcu: 7 },
    workload: { rate: "90/s" },
    duration: "3s",
  },
};

async function run(t: ExecutionContext, line: string) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  cpSync(
    new URL("docs/example/survives.yaml", root),
    join(directory, "docs/example/survives.yaml"),
  );
  for (const [name, file] of Object.entries(files))
    writeFileSync(join(directory, name), JSON.stringify(file));
  const { code, out, err } = await type(...line.split(" "), "--out", "out");
  t.true(code <= 2, out + err);
  const name = readdirSync(join(directory, "out")).find((each) => each.endsWith(".html"))!;
  return { out, html: readFileSync(join(directory, "out", name), "utf8") };
}

const screen = { width: 1280, height: 900 };

/** The manual shows the pages that have a file name, below their commands. */
const pages: readonly [line: string, picture: string, count: number, file?: string][] = [
  ["run slo.yaml --seed 1", ".viewer .canvas", 1],
  ["run table.yaml --seed 1", ".viewer .canvas", 1],
  ["run two.yaml --seed 1", ".bar", 6],
  ["run leader-election --seed 7", ".bar", 6],
  ["run leader-zone-outage --seed 1", ".viewer .canvas", 1],
  ["run stream-readers --seed 3", ".bar", 15],
  ["compare cp-vs-ap --seed 1", ".strip", 20, "docs/comparison.png"],
  ["compare two.yaml --seed 1", ".strip", 2],
  ["compare two.yaml --seeds 1..2", ".spread", 2],
  ["run slo.yaml --vary leaderLease=1s,3s --seeds 3", ".spread .limit", 4],
  [
    "run docs/example/survives.yaml --faults each",
    "#summary .tinted td",
    20,
    "docs/fault-matrix.png",
  ],
  ["fuzz dynamo --seeds 8", "#seeds .wide svg", 1],
];

for (const [line, picture, count, file] of pages)
  test.serial(
    `the page of ${line} opens with its answer and picture [needs chromium]${file ? " [golden topics]" : ""}`,
    async (t) => {
      const { out, html } = await run(t, line);
      t.deepEqual([...listOmissions(out, html)], []);
      const { page, errors } = await openPage(t, await openBrowser(t), html, { viewport: screen });
      t.is(await page.locator(".result").count(), 1);
      const tops = await page
        .locator(picture)
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
      // A chart needs about 150 px for its first row.
      const bottom = screen.height - (count === 1 ? 150 : 22);
      t.is(tops.filter((top) => top < bottom).length, count, `${tops}`);
      if (file) {
        const manual = ["docs/comparing.md", "docs/writing-scenarios.md"].map((path) =>
          readFileSync(new URL(path, root), "utf8"),
        );
        t.true(manual.join("").includes(`npx quorate ${line}\n`));
        const { y, height } = (await page.locator("#summary").boundingBox())!;
        const clip = { x: 56, y: 0, width: 1_168, height: y + height + 16 };
        if (process.env.UPDATE_GOLDEN === "1")
          await page.screenshot({ path: fileURLToPath(new URL(file, root)), clip, fullPage: true });
      }
      const sheets = (await page.pdf({ format: "A4" }))
        .toString("latin1")
        .match(/\/Type \/Page\b/g)!;
      t.true(sheets.length <= 4, `${sheets.length} pages`);
      await checkBothLayouts(t, page);
      t.deepEqual(errors, []);
    },
  );

test("only a broken verdict makes the headline red, and each expectation has a row [slow]", async (t) => {
  const { out, html } = await run(t, "run slo.yaml --seed 1");
  t.regex(html, /class="result broken"/);
  t.regex(
    getOpenText(html),
    /✖ dynamodb .* 2 of 3 expectations failed\. .* write outage at most 1 s 1\.97 s ✖ failed write p99 .* ✖ failed requests served at least 80 % 87\.3 % ✔ met/,
  );
  t.deepEqual([...listOmissions(out, html)], []);
  const falsified = html.replaceAll("write p99", "latency").replaceAll("87.3", "88");
  t.regex([...listOmissions(out, falsified)].join(), /expectation: write p99.*figure: 87\.3/);
  const met = await run(t, "run met.yaml --seed 1");
  t.regex(met.html, /class="result"/);
  t.regex(getOpenText(met.html), /The expectation was met\. .* at most 5 s 1\.97 s ✔ met/);
});

test("a topic's answer and a table of cases each appear once [slow]", async (t) => {
  const { html } = await run(t, "run leader-election --seed 7");
  t.is(getOpenText(html).split("when the leader crashes").length, 2);
  t.is(html.split('<table class="scorecard').length, 2);
});

test("a chart has the requests that were still waiting when its axis ended [slow]", async (t) => {
  const recordings = await recordCases({ file: files["two.yaml"], seed: 1 });
  t.is(countDrawnRequests(recordings[1]!).get("still waiting"), 850);
  for (const each of recordings) t.deepEqual([...checkChart(each)], []);
  const [first] = recordings;
  const incomplete = {
    ...first!,
    operations: first!.operations.filter(({ invoked }) => invoked < 1e6 || invoked > 2e6),
  };
  t.regex([...checkChart(incomplete)].join(), /^total: /);
});

test("a limit that cannot last is explained beside a failed one [slow]", async (t) => {
  const { out, html } = await run(t, "run lasting.yaml --seed 1");
  const [duration = "none"] = /A duration of \S+ would break it/.exec(out) ?? [];
  t.true(getOpenText(html).includes(duration), out);
});

test("a study says where bounds leave its limit unknown [slow]", async (t) => {
  const { html } = await run(t, "run pause.yaml --vary faults.0.for=500ms,3s --seeds 6");
  t.regex(getOpenText(html), /500ms met on 6 of 6 seeds .* 3s \? unknown on \d of 6 seeds/);
  t.regex(html, /<i class="bound" style/);
});

test("a matrix has its file's question, and opens with the fault that broke it [slow]", async (t) => {
  const text = getOpenText((await run(t, "run ledger.yaml --faults each")).html);
  t.regex(text, /Is the ledger safe\? .* ✖ The expectation failed\. ✖ Crash of storage-a-1/);
  t.regex(text, /survives crash ✖ failed for 1 of \d faults/);
});

test("a baseline's passes do not contradict the runs with faults [slow]", async (t) => {
  const { out } = await run(t, "run rollback.yaml --seeds 2 --baseline");
  t.regex(out, /writes lost on 2 of 2 seeds/i);
  t.notRegex(out, /acknowledged-writes-survive/);
});

test("faults that end at other times on each database are not called other faults [slow]", async (t) => {
  const text = getOpenText((await run(t, "run restart.yaml --seed 1")).html);
  t.regex(text, /In the other cases, such faults start at the same times\./);
});
