import test from "ava";
import { findMetricRecord } from "../metrics/metric-labels.ts";
import { findOldName, metricAliases, toStandardMetric } from "./metric-aliases.ts";
import { metricRecords } from "./metric-records/metric-records.ts";

test("every alias of a metric resolves to a metric, and is not one itself", (t) => {
  const aliases = [...metricRecords.keys()].flatMap((name) =>
    findOldName(name) === name ? [] : [[findOldName(name), name] as const],
  );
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

for (const [old, standard] of Object.entries({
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
  test(`${old} is now ${standard}`, (t) => {
    t.deepEqual([old, standard].map(toStandardMetric), [standard, standard]);
  });
}
