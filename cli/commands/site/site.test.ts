import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { waysToStart } from "../../../reports/site/front-page.ts";
import { tourStops } from "../../../reports/site/tour-stops.ts";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { planPages } from "./page-plan.ts";
import { findLinkProblems, readSitePages } from "./site-links.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("every page of a partial site has the navigation, and every link resolves [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type("site", "all-well", "goes-wrong", "--out", "pages");
  t.is(code, 0);
  t.is(out, "open pages/index.html\n");
  const pages = readSitePages(join(directory, "pages"));
  t.deepEqual(findLinkProblems(pages), []);
  for (const [file, html] of pages) {
    const [navigation = ""] = /<nav class="site-nav".*?<\/nav>/s.exec(html) ?? [];
    t.regex(navigation, /action="(\.\.\/)*search\.html"/, file);
    t.is(navigation.split("aria-current").length - 1, file === "search.html" ? 0 : 1, file);
  }
  t.regex(pages.get("index.html")!, /<a href="all-well.html">Read the full report/);
  t.regex(pages.get("index.html")!, /built without a comparison/);
  t.is(pages.get("tour.html")!.match(/built without the scenario/g)?.length, 6);
  const [, passing = "", failing = ""] = pages.get("scenarios.html")!.split(' id="scenario-');
  t.regex(passing, /href="all-well.html".*badge outcome/);
  t.notRegex(passing, /Unexpected failure|✔/);
  t.regex(failing, /Unexpected failure/);
});

test("the link check finds missing files, missing fragments and repeated IDs", (t) => {
  const pages = new Map([
    ["a.html", '<a id="x" href="docs/b.html#y"><a id="x" href="history.jsonl"><a href="#y">'],
    ["docs/b.html", '<a id="y" href="../a.html#x"><a href="a.html">'],
  ]);
  t.deepEqual(findLinkProblems(pages), [
    "a.html links to history.jsonl",
    "a.html links to #y",
    "a.html repeats the ID x",
    "docs/b.html links to a.html",
  ]);
});

test("each scenario is simulated once, and only the whole site compares by default [slow]", async (t) => {
  const all = await readScenarioIndex(memoryIo({ directory: ".", scenarios }));
  const listEmbedded = (names: readonly string[], compare: boolean) =>
    planPages(all, names, compare)
      .filter(({ isEmbedded }) => isEmbedded)
      .map(({ scenario, isComparison }) => (isComparison ? `compare ${scenario}` : scenario));
  const stops = tourStops.map(({ scenario }) => scenario);
  t.is(planPages(all, [], false).length, all.length + 1);
  t.deepEqual(
    [...listEmbedded([], false)].sort(),
    ["compare network-partition", "leader-zone-outage", ...stops].sort(),
  );
  const some = ["quorum-writes", "network-partition", "gsi-lag"];
  t.deepEqual(listEmbedded(some, false), ["quorum-writes", "gsi-lag"]);
  t.is(listEmbedded(some, true)[0], "compare network-partition");
  const aliases = ["minority-cut", "network-partition"];
  t.deepEqual(planPages(all, [...aliases, "minority-cut"], false), [
    { scenario: "network-partition", names: aliases, isComparison: false, isEmbedded: true },
  ]);
});

test("the tour names scenarios and cases that exist", async (t) => {
  const stops = new Set(tourStops.map(({ scenario }) => scenario));
  for (const topic of coreScenarios) t.true(stops.has(topic), topic);
  const all = await readScenarioIndex(memoryIo({ directory: ".", scenarios }));
  for (const { scenario, lead } of tourStops) {
    const { cases } = all.find(({ name }) => name === scenario)!;
    t.deepEqual(lead?.cases.filter((name) => !cases.includes(name)) ?? [], [], scenario);
  }
});

test("the commands on the front page work [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  for (const { command } of waysToStart) {
    const { code, err } = await type(...command.split(" ").slice(2));
    t.is(code, 0, `${command}\n${err}`);
  }
});

test("an unknown scenario is rejected before anything is written", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, err } = await type("site", "all-wel", "--out", "pages");
  t.is(code, 254);
  t.is(err, 'quorate: unknown scenario "all-wel": did you mean all-well?\n');
  t.deepEqual(readdirSync(directory), []);
});

test("an output folder that is a file is rejected", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "pages"), "");
  const { code, err } = await type("site", "all-well", "--out", "pages");
  t.is(code, 254);
  t.regex(err, /^quorate: .*pages/);
});
