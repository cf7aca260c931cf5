import { writeFileSync } from "node:fs";
import test from "ava";
import { selectRequests } from "../../properties/outcome/request-selection.ts";
import type { RunRecording } from "../../properties/results/run-result.ts";
import backPressure from "../../scenarios/catalog/generated/index-back-pressure.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { traceScenario } from "../../scenarios/engine/runner/record/trace-printer.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import {
  findAccessibilityViolations,
  openBrowser,
  openPage,
  waitUntil,
} from "../browser.test-helper.ts";
import { renderAvailabilityLead } from "../lead/requests/request-charts.ts";
import { renderReport } from "../page.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { requestFlags } from "../viewer/request-table.ts";
import { splitLatency } from "./path-text.ts";
import { renderRequestCard } from "./request-card.ts";
import { buildRequestDetails } from "./request-data.ts";
import { readRequest } from "./request-details.ts";

const options = { seed: 1, mode: "fast", record: true } as const;

async function record(system: string, rest: string) {
  const scenario = await parseScenario(`systems: [${system}]
workload: { rate: 40/s, writes: 50%, reads: strong, keys: 12 }
${rest}`);
  return { scenario, run: runScenario(scenario, options).recording };
}

const isolate = (zone: string) => `faults: [{ at: 1s, isolate: ${zone}, for: 3s }]\nduration: 6s`;

function inspect({ cases: [recording] }: RunRecording, caseCount = 1) {
  const view = createCaseView(recording!, 1, caseCount);
  const data = {
    number: 1,
    table: view.requests,
    details: buildRequestDetails(view, caseCount, "trace"),
  };
  const requests = data.table.id.map((_, row) => readRequest(data, row));
  const explain = (id: number) => renderRequestCard(data, id).markup.replace(/<[^>]+>/g, "");
  const select = (flag: keyof typeof requestFlags) =>
    requests.filter(({ flags }) => flags & requestFlags[flag]);
  return { ...recording!, requests, explain, select };
}

for (const system of [
  "dynamodb",
  "dynamo",
  "{ system: cassandra, consistency: { writes: QUORUM } }",
  "mongodb",
  "postgres:on",
]) {
  test(`${system}: every request has a path whose times match the history and the trace [slow]`, async (t) => {
    const { scenario, run } = await record(system, isolate("a"));
    const { requests, operations, result, select } = inspect(run);
    const events = new Set<string>();
    traceScenario(scenario, { ...options, changes: {} }, (line) =>
      events.add(line.replace(/^ *(\S+) +(\S+) .* from /, "$1 $2 ")),
    );
    const { total, served } = result.facts!.requests!;
    t.deepEqual([requests.length, select("failed").length], [total, total - served]);
    for (const request of requests) {
      const own = operations.filter((each) => (each.retryOf ?? each.request) === request.id);
      const { invoked, completed = invoked, outcome } = own.at(-1)!;
      t.is(
        splitLatency(request).reduce((sum, { length }) => sum + length, 0),
        completed - own[0]!.invoked,
      );
      const { steps, criticalPath } = request.attempts.at(-1)!;
      if (outcome === "ok")
        t.true(
          criticalPath.some(({ to }) => to.includes("storage")),
          `r${request.id}`,
        );
      for (const { kind, from, to, end, label, fault } of steps) {
        if (kind === "message" && !label.startsWith("connection-"))
          t.true(events.has(`${(end / 1_000).toFixed(3)} ${to} ${from}`));
        if (fault !== undefined && kind !== "wait") t.not(/-a\b/.test(from), /-a\b/.test(to));
      }
    }
  });
}

test("each stale read of a deposed leader names the replica and the missed write", async (t) => {
  const { run } = await record(
    "dynamodb",

    `${isolate("leader-zone")}\nsettings: { bug: read-without-lease }`,
  );
  const { select, explain, operations, postures, result } = inspect(run);
  const leader = postures.find(({ look, from }) => look === "serving" && from < 1e6)!.role;
  t.true(select("stale").length > 1);
  t.is(
    select("stale").length,
    Math.round(
      result.measures.staleReads!.value *
        operations.filter(
          ({ kind, phase, outcome }) => kind === "get" && phase === "load" && outcome === "ok",
        ).length,
    ),
  );
  for (const { id, attempts } of select("stale")) {
    t.regex(
      explain(id),
      new RegExp(`is meant to return the latest write.*It was served after ${leader} `),
    );
    const missed = Number(/missed the write r(\d+)/.exec(explain(id))![1]);
    const [read, write] = [attempts.at(-1)!.id, missed].map((each) =>
      operations.find(({ request }) => request === each),
    );
    t.true(
      write!.key === read!.key &&
        write!.completed! < read!.invoked &&
        write!.version! > read!.version!,
    );
  }
});

test("a rolled-back write names the primary that acknowledged it", async (t) => {
  const { run } = await record(
    '"mongodb:w:1"',

    "faults: [{ at: 1s, isolate: leader-zone, for: 14s }]\nduration: 17s",
  );
  const { select, explain, result } = inspect(run);
  t.is(select("lost").length, result.facts!.writes.losses[0]!.count);
  t.regex(
    explain(select("lost")[0]!.id),
    /rolled back.*acknowledged by storage-.-1 \(primary\)\. storage-.-1 became the primary at 1\d\./,
  );
});

test("a failed request states its quorum, and a dropped message has no duration [slow]", async (t) => {
  const { run } = await record(
    '"cassandra:ALL", dynamodb',
    "faults: [{ at: 1s, crash: follower, for: 3s }]\nduration: 4s",
  );
  const { select, explain, result } = inspect(run);
  const text = select("failed")
    .map(({ id }) => explain(id))
    .join();
  t.regex(text, /needed 3 replicas.*heard from storage-.-1\. .*When it failed, at/);
  t.regex(text, /, dropped\+\d+\sµs–/);
  t.notRegex(text, /the timer|write-acknowledged/);
  t.true(result.facts!.incidents!.some(({ reads = 0, count }) => reads > 0 && reads < count));
});

test("a path excludes a replicator's request that has the same ID [slow]", async (t) => {
  const { run } = await record(
    "dynamodb",
    `table: { regions: [us-west-2, ap-south-1] }\n${isolate("ap-south-1")}`,
  );
  const { requests } = inspect(run);
  t.true(requests.length > 100);
  for (const { id, steps, criticalPath } of requests.flatMap(({ attempts }) => attempts)) {
    t.true(
      criticalPath.some(({ to }) => to.includes("storage")),
      `r${id}`,
    );
    t.false(
      steps.some(({ label }) => label === "replicate"),
      `r${id}`,
    );
  }
});

test("the explanations agree with the history and the trace [slow]", async (t) => {
  const checked = new Set<string>();
  for (const system of ["cassandra:ONE", "cassandra:ALL", "dynamo:R1W1", "mongodb"]) {
    const { scenario, run } = await record(`"${system}", postgres`, isolate("a"));
    const { requests, operations, explain } = inspect(run);
    const events: string[][] = [];
    traceScenario(scenario, { ...options, changes: {} }, (line) =>
      events.push(line.trim().split(/ +/)),
    );
    const listArrivals = (to: string, from?: string) =>
      events
        .filter((words) => words[1] === to && (!from || words.includes(from)))
        .map(([at]) => Math.round(Number(at) * 1_000));
    for (const request of requests) {
      const text = explain(request.id);
      const { invoked, completed, key } = operations.find(
        (each) => each.request === request.attempts.at(-1)!.id,
      )!;
      const check = (pattern: RegExp, isTrue: (first: string, second: string) => boolean) => {
        const match = pattern.exec(text);
        if (match === null) return;
        checked.add(pattern.source);
        t.true(isTrue(match[1]!, match[2]!), `${system} r${request.id}: ${match[0]}`);
      };
      const arrivesAfter = (limit: number) => (role: string, seconds: string) =>
        Number(seconds) * 1e6 > limit &&
        listArrivals(role).includes(Math.round(Number(seconds) * 1e6));
      const isDuring = (at: number) => invoked <= at && at <= completed!;
      check(/reached (\S+) at ([\d.]+)\ss, after the request/, arrivesAfter(completed!));
      check(/reached (\S+) later, at ([\d.]+)/, arrivesAfter(invoked));
      check(/(\S+) heard from ([\w-]+)/, (to, from) => listArrivals(to, from).some(isDuring));
      check(/It was served after (\S+)/, (role) => listArrivals(role).some(isDuring));
      check(/missed the write r(\d+)/, (id) =>
        operations.some(
          (each) => each.request === Number(id) && each.key === key && each.completed! < invoked,
        ),
      );
      check(
        /largest part was (.+?),/,
        (part) => request.end - request.start < 1e6 || part !== "network and processing",
      );
      const retry = request.attempts[1]?.id;
      if (retry !== undefined) t.true(explain(retry).startsWith(`r${retry} `));
    }
  }
  t.is(checked.size, 6, [...checked].join("\n"));
});

test("side-by-side cases share their scales [slow]", async (t) => {
  const { cases, result } = (
    await record("dynamo, mongodb", "duration: 5s\nfaults: [{ at: 1s, isolate: a, for: 1s }]")
  ).run;
  const views = cases.map((each, index) => createCaseView(each, index + 1));
  const { markup } = renderAvailabilityLead({ result, cases: views, leadCases: views })!;
  const [, left, right] = markup.split('class="pane"').map((pane) => pane.match(/"max":[\d.]+/g));
  t.is(left!.length, 4);
  t.deepEqual(left, right);
});

test("a throttled request names its limit, even on a page that has only examples [slow]", (t) => {
  const { answer: _, lead: __, cases, ...rest } = backPressure;
  const run = runScenario({ ...rest, cases: cases.slice(0, 1) }, options).recording;
  const { requests, explain, result, operations } = inspect(run, 400);
  const { examples } = result.facts!.incidents!.find(({ kind }) => kind === "throttling")!;
  t.is(requests.length, 50);
  t.regex(
    explain(examples[0]!),
    /provisioned capacity of GSI by-customer: 60 WCU.*reports “throttled-by-index”/s,
  );
  const omitted = operations.find(
    ({ request }) => !requests.some(({ id }) => id === request),
  )!.request;
  t.regex(explain(omitted), new RegExp(`has no request.*trace --request r${omitted} `));
  const kept = selectRequests(run.cases[0]!, 1).flat();
  t.true(examples.every((id) => kept.some(({ request }) => request === id)));
});

test("[needs chromium] a request can be filtered, found, selected and followed", async (t) => {
  const { run } = await record("dynamodb", `${isolate("leader-zone")}\nclient: { timeout: 1s }`);
  const { select, result, paths, operations } = inspect(run);
  const key = "</script><img src=x onerror=alert(1)>";
  const first = operations.find(({ phase }) => phase === "load");
  const renamed = operations.map((each) => (each === first ? { ...each, key } : each));
  const html = renderReport({ ...run, cases: [{ ...run.cases[0]!, operations: renamed }] });
  const { page, errors } = await openPage(t, await openBrowser(t), html, {
    hash: "#case-1-operations",
  });
  const [card, search] = [page.locator(".request-card"), page.getByLabel("Find requests")];
  const failed = select("failed");
  const { total, served } = result.facts!.requests!;
  const readCount = async () =>
    Number(/of (\d+)/.exec((await page.textContent(".inspector output"))!)?.[1]);

  await search.fill("failed");
  t.is(await readCount(), total - served);
  await search.fill("key-1");
  t.is(
    await readCount(),
    renamed.filter(
      (each) => each.key === "items/key-1" && each.phase === "load" && each.attempt === 0,
    ).length,
  );
  await search.fill("onerror");
  await page.click(".request-list td code");
  t.true((await card.textContent())!.includes(key));
  t.is(await page.locator(".inspector img").count(), 0);

  await search.fill("");
  await page.getByRole("radio", { name: `failed ${total - served}` }).check();
  await page.locator(".request-list a").last().press("ArrowDown");
  await page.keyboard.press("Enter");
  t.regex(page.url(), new RegExp(`[#&]op=${failed[10]!.id}(&|$)`));
  for (const query of [`${failed[1]!.id}`, `r${failed[0]!.attempts.at(-1)!.id}`]) {
    await search.fill(query);
    await search.press("Enter");
    t.true((await card.locator("[open] summary").first().textContent())!.includes(`${query})`));
  }
  t.regex(
    (await card.textContent())!,
    /This request failed after.*dropped because zone . was partitioned/s,
  );
  await card.getByRole("button").click();
  await page.waitForSelector(`[data-chart=timeline] .hop[data-op="${failed[0]!.id}"]`, {
    state: "attached",
  });
  t.deepEqual(await findAccessibilityViolations(page), []);
  await page.setViewportSize({ width: 390, height: 800 });
  await waitUntil(page, "document.documentElement.scrollWidth <= 390");

  const event = paths!.messages.map((each) => each[3]).find((each) => each !== undefined);
  t.true(paths!.messages.some(([hop]) => paths!.hops[hop]!.group === "membership"));
  for (const [hash, text] of [
    [`ev=${event}`, "and handled"],
    ["op=999999", "--request r999999"],
  ]) {
    await page.evaluate(`location.hash = "${hash}"`);
    await card.getByText(text!).waitFor();
  }
  const copy = new URL("Bo's run (1).html", page.url());
  writeFileSync(copy, html.replace("<main>", "<main><code>npx quorate replay report.html</code>"));
  await page.goto(copy.href);
  t.is(await page.textContent("main > code"), `npx quorate replay "Bo's run (1).html"`);
  t.deepEqual(errors, []);
});
