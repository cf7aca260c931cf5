import test from "ava";
import { findMetricRecord } from "../metrics/metric-labels.ts";
import type { Measures } from "./measure.ts";
import {
  getMetrics,
  listMetricAliases,
  metricAliases,
  toReleasedMetric,
  toStandardMetric,
  withBothNames,
  withReleasedNames,
} from "./metric-aliases.ts";
import { metricRecords } from "./metric-records/metric-records.ts";

const count = (value: number) => ({ value, unit: "count" });

test("every alias of a metric resolves to a metric, and is not one itself", (t) => {
  const aliases = listMetricAliases([...metricRecords.keys()]);
  for (const [alias, name] of aliases) {
    t.is(toStandardMetric(alias), name);
    t.false(metricRecords.has(alias), alias);
  }
  for (const [alias, name] of metricAliases) {
    const suffix = alias.replace("*", "");
    if (alias.startsWith("*"))
      t.true(
        aliases.some(([each]) => each.endsWith(suffix)),
        alias,
      );
    else t.truthy(findMetricRecord(name.replace("*", "NoLeader")), name);
  }
  for (const side of [0, 1])
    t.is(new Set(metricAliases.map((pair) => pair[side])).size, metricAliases.length);
});

for (const [released, standard] of Object.entries({
  callsThatExist: "requestTypes",
  writeUnitsBought: "provisionedWcu",
  eventualUnlikeOwnWrites: "eventualOwnWriteMissRate",
  writeWaitServedOrNotP99: "writeLatencyWithFailuresP99",
  shardsAskedEach: "shardsPerQuery",
  slackRestoredAfter: "faultToleranceRestoredAfter",
  refusedByIndex: "throttledByGsi",
  unansweredNoAnswer: "failedWithoutResponse",
  refusedNoLeader: "rejectedWithNoLeader",
  "us-east-1.writesMissing": "us-east-1.writesNotReplicated",
  "handOffs.attempts|handOffs": "handOffs.attempts|hintedHandoffs",
})) {
  test(`${released} is now ${standard}`, (t) => {
    t.deepEqual([toStandardMetric(released), toReleasedMetric(standard)], [standard, released]);
    t.deepEqual([toStandardMetric(standard), toReleasedMetric(released)], [standard, released]);
  });
}

test("both names find a metric, also in a stored result, but only one is listed", (t) => {
  const measures = withReleasedNames({ throttledByGsi: count(3), lost: count(0) });
  const stored: Measures = JSON.parse(JSON.stringify(measures));
  t.deepEqual(Object.keys(stored), ["refusedByIndex", "lost"]);
  t.deepEqual(Object.keys(getMetrics({ measures: stored })), ["throttledByGsi", "lost"]);
  for (const each of [measures, getMetrics({ measures: stored }), withBothNames(stored)])
    t.deepEqual([each.refusedByIndex, each.throttledByGsi], [count(3), count(3)]);
});

test("acknowledgedRolledBack has a different key in each database, and is not counted twice", (t) => {
  const [mongodb, relational] = ["acknowledgedRolledBack", "acknowledgedThrownAway"].map((key) =>
    withBothNames(withReleasedNames({ [key]: count(2) })),
  );
  t.deepEqual(Object.getOwnPropertyNames(mongodb), ["acknowledgedRolledBack"]);
  t.deepEqual(Object.getOwnPropertyNames(relational), ["acknowledgedThrownAway"]);
  t.deepEqual(getMetrics({ measures: relational! }), { acknowledgedRolledBack: count(2) });
});

test("metrics of a user's own system keep their values if they have both names", (t) => {
  const measures = withBothNames({ handOffs: count(1), hintedHandoffs: count(2) });
  t.deepEqual(getMetrics({ measures }), { handOffs: count(1), hintedHandoffs: count(2) });
});
