import test from "ava";
import type { RunResult } from "../../properties/results/run-result.ts";
import { sampleDrift } from "../test/sample/recording.ts";
import { renderAnnouncements } from "./announcements.ts";

const { result } = sampleDrift("holds");
const bug = {
  name: "bug",
  value: "read-without-lease",
  unit: "",
  isDefault: false,
  meaning: "A leader answers strong reads after its lease has ended.",
  source: "",
};

const withBugIn = (count: number): RunResult => ({
  ...result,
  cases: result.cases.map((one, index) =>
    index < count ? { ...one, settings: [...one.settings, bug] } : one,
  ),
});

const textOf = (run: RunResult): string =>
  renderAnnouncements(run)?.markup.replace(/<[^>]*>/g, "") ?? "";

test("an unmodified run has no announcements", (t) => {
  t.is(renderAnnouncements(result), undefined);
});

test("an injected bug is listed with its effect, and with its cases unless it is in all of them", (t) => {
  const does = "read-without-lease A leader answers strong reads after its lease has ended.";
  t.is(textOf(withBugIn(2)).trim(), `Deliberate bug: ${does}`);
  const [first] = result.cases;
  t.is(textOf(withBugIn(1)).trim(), `Deliberate bug in “${first!.name}”: ${does}`);
});

test("overrides are listed as escaped text", (t) => {
  const changes = [
    { name: "changed settings", text: "leaderLease=4s" },
    { name: "another load", text: "<b>log.csv" },
  ];
  const { markup } = renderAnnouncements({ ...result, changes })!;
  t.regex(markup, /<b>Changed settings:<\/b> leaderLease=4s/);
  t.true(markup.includes("&lt;b&gt;log.csv"));
});
