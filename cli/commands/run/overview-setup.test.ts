/** An overview says and draws what was simulated, before its measurements. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseHTML } from "linkedom";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { createCatalogCli } from "./stored-run.test-helper.ts";

const plain = "systems: dynamodb\nworkload: { rate: 20/s }\nduration: 1s\n";

const collapse = (text: string | null | undefined) => (text ?? "").replaceAll(/\s+/g, " ");

async function runOverview(t: ExecutionContext, command: string, files = {}) {
  const { type, directory } = createCatalogCli(t, files);
  const { out, err, code } = await type(...`run ${command} --seed 7 --jobs 1`.split(" "));
  t.is(code, 0, err);
  return { text: collapse(out), directory };
}

async function readPage(t: ExecutionContext, command: string, files = {}) {
  const { text, directory } = await runOverview(t, `${command} --report-only --out o`, files);
  const { document } = parseHTML(readFileSync(join(directory, "o/overview.html"), "utf8"));
  const sections = [...document.querySelectorAll(".scenario")].map((section) => ({
    setup: collapse(section.querySelector(".setup")?.textContent),
    summary: collapse(section.querySelector(".setup:not([open]) summary")?.textContent),
    caption: collapse(section.querySelector(".cluster figcaption")?.textContent),
    alternative: collapse(section.querySelector(".cluster svg")?.getAttribute("aria-label")),
    order: [...section.querySelectorAll("h2, .setup, .lesson, .cluster, .picture")].map(
      ({ className }) => className,
    ),
    bytes: section.querySelector(".cluster")?.outerHTML.length ?? 0,
    count: (selector: string) => section.querySelectorAll(`.cluster ${selector}`).length,
    readCircles: () => [...section.querySelectorAll(".film-copy")].map((it) => it.textContent),
  }));
  return { text, title: document.querySelector("h1")!.textContent, sections };
}

test("each topic has its setup and a picture of its cluster, under a title with the databases [slow]", async (t) => {
  const { text, title, sections } = await readPage(t, coreScenarios.join(" "));
  t.is(title, "A simulation of DynamoDB, compared with Dynamo and Cassandra");
  for (const { setup, summary, order } of sections) {
    t.regex(setup, /^Simulated: .*DynamoDB.* Workload: \d+ requests per second/);
    t.true(text.includes(summary.replace("Simulated:", "setup")), "the terminal has the same line");
    t.deepEqual(order, ["", "setup", "lesson", "cluster", "picture"]);
  }
  t.true(sections.reduce((sum, { bytes }) => sum + bytes, 0) < 40_000);
  const [election, quorum, cap, gsi, hot] = sections;

  t.regex(
    election!.setup,
    /From 1 s to 5 s, the leader crashed\. Workload.*, a follower crashed\./,
  );
  t.regex(election!.alternative, /old leader, down.*new leader, waiting/);
  t.is(election!.count(".film-lease"), 1);

  t.regex(quorum!.caption, /^W=2, one down, .* With 1 of these 3 replicas down, .* acknowledgment/);
  const written = /writes (\d+)/.exec(quorum!.caption)![1]!;
  t.deepEqual(quorum!.readCircles(), [written, written]);

  t.regex(
    cap!.setup,
    /DynamoDB \(strong reads\)\..*Dynamo \(R1W1 quorums\)\..*Cassandra \(ONE\)\./,
  );
  t.regex(cap!.caption, /separates zone a from zones b, c\. .* this attempt is not served/);
  t.regex(cap!.alternative, /zone a: leader.*zone c: follower/);
  t.is(cap!.count(".film-arrow"), 1, "the request that cannot reach the leader");
  t.is(cap!.count(".film-cut"), 1);

  t.regex(gsi!.setup, / crashed\..*a GSI \(provisioned, 200 RCU and 10 WCU\).*gsiMinQueueSize=20/);
  t.regex(gsi!.alternative, /table leader.*old GSI leader, down/);
  t.regex(gsi!.caption, /the GSI, where \S+ receives it 1\.95 s after/);
  t.is(gsi!.count(".film-arrow"), 1);

  t.regex(
    hot!.setup,
    /No faults\. Table: .*10,000 WCU\..* 1 key, .* 1 key in 50 shards, 50 KB items/,
  );
  // The workload has 243 writes of 50 WCU in 6 s.
  t.regex(hot!.caption, /busiest of 10 partitions received 2,025 WCU .* limit is 1,000\.$/);
  const countBars = (tone: string) => hot!.count(`rect[fill="var(--${tone})"]`);
  t.deepEqual(["hair", "ok", "throttled"].map(countBars), [20, 11, 1]);
});

test("under another write quorum, the picture shows the effect on clients [slow]", async (t) => {
  const files = { "a.yaml": `${plain}controls: { quorum: { set: writeQuorum, values: [1, 2] } }` };
  const { sections } = await readPage(t, "quorum-writes a.yaml --set quorum=1", files);
  t.regex(sections[0]!.caption, /^W=1, .* was acknowledged, but it is missing/);
  t.is(sections[0]!.count(".film-core"), 3);
});

test("the setup follows controls, paths and flags, also without a report [slow]", async (t) => {
  const controlled = `${plain}table: { wcu: 100 }
faults: [{ at: 200ms, crash: follower, for: 300ms }]
controls: { wcu: { set: table.wcu, values: [100, 200] } }`;
  const files = { "a.yaml": controlled, "b.yaml": controlled };
  for (const [flags, expected] of [
    ["--set wcu=200", /Table: provisioned, .* 200 WCU\./],
    ["--set faults.0.for=500ms", /From 200 ms to 700 ms, a follower crashed\. Table: /],
    [
      "--rate 30/s --item-bytes 2KB --duration 2s",
      /30 requests per second .* for 2 s, .* 2 KB items/,
    ],
    ["--system mongodb", /MongoDB[^.]*\. From .* a secondary crashed\. Workload: /],
  ] as const)
    t.regex(
      (await runOverview(t, `a.yaml b.yaml --no-report --verbose ${flags}`, files)).text,
      expected,
    );
});

test("other deployments have a setup, a title and a legible picture [slow]", async (t) => {
  const faults = [1, 2, 3].map((at) => `{ at: ${at}00ms, pause: follower, for: 50ms }`);
  const { title, sections } = await readPage(t, "a.yaml b.yaml", {
    "a.yaml": `${plain.replace("dynamodb", "[postgres, mysql]")}faults: [${faults}]`,
    "b.yaml": `${plain}table: { regions: [us-east-1, eu-west-1] }`,
  });
  t.is(title, "A simulation of PostgreSQL, MySQL and DynamoDB");
  t.regex(
    sections[0]!.setup,
    /PostgreSQL[^.]*\. From 100 ms to 150 ms, [^.]*; from 300 ms to 350 ms, [^.]*\. Workload.*MySQL[^.]*\. From 100 ms /,
  );
  t.regex(sections[1]!.setup, /in 2 Regions\. Workload of 2 groups of clients, per group: 10 req/);
  t.deepEqual([".film-zone", '.film-zone[x="0"]'].map(sections[1]!.count), [6, 2]);
});
