import test from "ava";
import { explainVerdict } from "../properties/outcome/expectations.ts";
import { describeOutcome } from "../properties/outcome/outcome.ts";
import type { CaseRecording, RunRecording } from "../properties/results/run-result.ts";
import { renderReport } from "./page.ts";
import { sampleDrift, sampleNothing, sampleOutage } from "./test/sample/recording.ts";
import { createShortHistory } from "./test/sample/short-history.ts";
import { escapeMarkup } from "./text/escape.ts";

const outage = renderReport(sampleOutage(500));
const drift = renderReport(sampleDrift("broken"));

const withoutCode = (page: string): string => page.replaceAll(/<script>.*?<\/script>/gs, "");

test("the same recording produces the same bytes [slow]", (t) => {
  t.is(renderReport(sampleOutage(500)), outage);
});

test("a one-minute run with 30,000 operations produces a page under one megabyte [slow]", (t) => {
  t.true(sampleOutage(500).cases[0]!.operations.length >= 30_000);
  const bytes = new TextEncoder().encode(outage).length;
  t.true(bytes < 1_000_000, `it has ${bytes} bytes`);
});

test("a configuration that the real system would reject is noted in its case, as escaped text", (t) => {
  const recording = sampleDrift("broken");
  const cases = recording.cases.map((one) => ({
    ...one,
    result: { ...one.result, warnings: ["index <i>x</i> would be refused"] },
  }));
  const result = { ...recording.result, cases: cases.map((each) => each.result) };
  const page = renderReport({ ...recording, result, cases });
  t.regex(page, /warning: index &lt;i&gt;x&lt;\/i&gt; would be refused/);
});

test("the page makes no network requests", (t) => {
  for (const page of [outage, drift].map(withoutCode)) {
    t.notRegex(page, /https?:\/\//);
    t.notRegex(page, /<(link|img|iframe|object|embed)|@import|url\((?!#)| src=/);
    t.regex(page, /default-src &#39;none&#39;/);
  }
});

test("no coordinate or text contains the result of invalid arithmetic", (t) => {
  const visible = outage.replace(/<script[\s\S]*?<\/script>/g, "");
  t.notRegex(visible, /NaN|Infinity|undefined|\[object/);
});

test("the banner shows the question, outcome and verdict, and the replay command follows [slow]", (t) => {
  const { result } = sampleOutage(500);
  const banner = outage.slice(outage.indexOf("<header"), outage.indexOf("</header>"));
  t.true(banner.includes(describeOutcome(result).label));
  t.true(outage.indexOf(result.replay) > outage.indexOf('id="lead"'));
  for (const fact of ["leader-zone-outage", escapeMarkup(explainVerdict(result))]) {
    t.true(banner.includes(fact), fact);
  }
  const run = outage.slice(outage.indexOf('<section id="run">'));
  for (const fact of [result.fingerprint, result.configHash]) t.true(run.includes(fact), fact);
});

test("the panels appear in order, with the verdict first", (t) => {
  const order = ["<header", "operations", "checks", "numbers"];
  const places = [...order, "configuration"].map((name) =>
    outage.indexOf(name === "<header" ? name : `<details class="panel" id="case-1-${name}"`),
  );
  t.true(places.every((place) => place > 0));
  t.deepEqual(
    [...places].sort((one, other) => one - other),
    places,
  );
});

test("the banner has the scenario's explanation, but does not repeat the outcome", (t) => {
  const recording = sampleDrift("broken");
  const text = { sentence: "Writes stopped.", explanation: "The old lease has to run out." };
  const page = renderReport({ ...recording, result: { ...recording.result, ...text } });
  const [banner] = /<header.*?<\/header>/s.exec(page)!;
  t.true(banner.includes(text.explanation));
  t.false(banner.includes(text.sentence));
});

test("defaults appear once in a collapsed section, and each case shows its own overrides", (t) => {
  const recording = sampleDrift("broken");
  const setting = { unit: "ms", meaning: "how long", source: "ours" };
  const usual = { ...setting, name: "leaseLength", value: "2000", isDefault: true };
  const changed = { ...setting, name: "clockDrift", value: "15", isDefault: false };
  const settings = [usual, changed];
  const cases = recording.cases.map((one) => ({ ...one, result: { ...one.result, settings } }));
  const page = renderReport({
    result: { ...recording.result, cases: cases.map(({ result }) => result) },
    cases,
  });
  t.is(page.split("<code>leaseLength</code>").length - 1, 1);
  t.is(page.split("<code>clockDrift</code>").length - 1, cases.length);
  const defaults = page.slice(page.indexOf('id="defaults"'));
  t.regex(defaults, /^[\s\S]*?<details><summary>[^<]+: 1 setting<\/summary>[\s\S]*?leaseLength/);
});

test("with several cases, the summary compares the scenario's metrics", (t) => {
  const recording = sampleDrift("broken");
  const cases = recording.cases.map((one, index) => ({
    ...one,
    result: {
      ...one.result,
      measures: { splitBrainDuration: { value: index * 250_000, unit: "µs" } },
    },
  }));
  const figures = ["splitBrainDuration", "none such"];
  const result = { ...recording.result, figures, cases: cases.map((each) => each.result) };
  const page = renderReport({ ...recording, result, cases });
  const [, picture = ""] = / id="cases"([\s\S]*?)<\/table>/.exec(page) ?? [];
  t.regex(picture, /two serving leaders[\s\S]*None[\s\S]*250\sms/);
  t.is(picture.match(/data-heading="[^"]*(two serving leaders|none such)"/gi)?.length, 2);
});

test("every check of every case has a row [slow]", (t) => {
  const { cases } = sampleDrift("broken").result;
  for (const [page, wanted] of [
    [outage, sampleOutage(500).result.cases.flatMap(({ properties }) => properties)],
    [drift, cases.flatMap(({ properties }) => properties)],
  ] as const) {
    t.is(page.match(/<tr class="check/g)?.length, wanted.length);
  }
});

test("the summary appears before the individual cases", (t) => {
  t.true(drift.indexOf('id="cases"') < drift.indexOf('id="case-1"'));
  t.true(drift.indexOf('id="case-1"') < drift.indexOf('id="case-2"'));
  t.true(outage.indexOf('id="cases"') < outage.indexOf('id="lead"'));
});

test("a control run is shown as an expected failure, and a violation as a violation", (t) => {
  t.regex(drift, /As the scenario predicts[\s\S]+>control run</);
  t.notRegex(drift, /Jump to the expected violation/, "the headline is about the other case");
  const control = sampleDrift("broken");
  const result = { ...control.result, lead: { cases: [1] as const } };
  t.regex(renderReport({ ...control, result }), /Jump to the expected violation/);
  const broken = renderReport(sampleDrift("holds"));
  t.regex(broken, /class="result broken".*class="failed-check".*?Failed: /s);
  t.regex(broken, /href="#case=2&amp;t=12.430">Jump to the first violation/);
  t.notRegex(broken, /expected to fail/);
  t.regex(broken, /<code>npx quorate shrink [^<]+<\/code>/);
  t.notRegex(drift, /quorate shrink/);
});

test("a run in which nothing happened is unknown, and the page explains why", (t) => {
  const page = renderReport(sampleNothing());
  t.regex(page, /class="answer">Unknown: /);
  t.regex(page, /the history is empty/);
  t.regex(page, /No requests were sent in this run/);
});

test("IDs are unique, and every link to an element has a target", (t) => {
  for (const page of [outage, drift].map(withoutCode)) {
    const ids = [...page.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
    t.is(new Set(ids).size, ids.length);
    for (const [, target] of page.matchAll(/ href="#([^"=]*)"/g)) {
      t.true(ids.includes(target), `#${target} leads nowhere`);
    }
  }
});

test("the lead picture is drawn without scripts, and every chart has its data", (t) => {
  const figures = withoutCode(outage).match(/<figure.*?<\/figure>/gs)!;
  t.is(figures.filter((figure) => figure.includes('data-chart="timeline"')).length, 1);
  t.regex(figures[0], /<svg class="chart"[^>]* aria-label="Requests and nodes over time/);
  for (const figure of figures) t.regex(figure, /data-name="chart"/);
});

test("the page embeds the results as JSON that parses back to the same value [slow]", (t) => {
  const json = /<script type="application\/json" id="results">([\s\S]*?)<\/script>/.exec(
    outage,
  )?.[1];
  const { result } = sampleOutage(500);
  const expected = { ...result, outcome: describeOutcome(result) };
  t.deepEqual(JSON.parse(json ?? ""), JSON.parse(JSON.stringify(expected)));
});

/** Injects markup everywhere that text from a run can appear. */
function poisoned(evil: string): RunRecording {
  const poison = <T>(value: T): T =>
    JSON.parse(
      JSON.stringify(value, (key, part: unknown) =>
        typeof part === "string" && !keywords.has(key) ? part + evil : part,
      ),
    ) as T;
  const { cases, result } = sampleDrift("holds");
  const operations = createShortHistory([
    { key: `k7${evil}`, argument: evil, process: evil, invoked: 12_400_000, completed: 12_500_000 },
    { kind: "get", key: `k7${evil}`, result: evil, invoked: 12_450_000, completed: 12_460_000 },
  ]);
  return {
    result: poison(result),
    cases: cases.map((one): CaseRecording => ({ ...poison(one), operations })),
  };
}

/** Fields whose values come from fixed enumerations. */
const keywords = new Set(["verdict", "expected", "outcome", "fate", "phase", "as"]);

test("markup in names, keys, values, reasons and settings is escaped everywhere", (t) => {
  const scripts = renderReport(poisoned("x")).match(/<script/g)!.length;
  for (const evil of [`<img src=x onerror=alert(1)>`, `"><i>`, `'--></script><script>alert(1)//`]) {
    const page = renderReport(poisoned(evil));
    t.false(page.includes(evil));
    t.is(page.match(/<script/g)?.length, scripts);
    t.is(page.match(/<\/script>/g)?.length, scripts);
    t.true(page.split(escapeMarkup(evil)).length > 100, "the markup is there, as text");
  }
});
