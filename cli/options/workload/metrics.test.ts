import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { metricsAsLog } from "../../../scenarios/inputs/metrics/metrics-as-log.ts";
import { looksLikeMetrics, readMetrics } from "../../../scenarios/inputs/metrics/metrics-file.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const minute = 60_000_000;

const at = (minutes: number): string => `2026-05-04T10:0${minutes}:00+00:00`;

test("get-metric-statistics output has one metric, with values in any order", (t) => {
  const text = JSON.stringify({
    Label: "ConsumedWriteCapacityUnits",
    Datapoints: [
      { Timestamp: at(1), Sum: 90, SampleCount: 30, Unit: "Count" },
      { Timestamp: at(0), Sum: 60, SampleCount: 20, Unit: "Count" },
    ],
  });
  t.true(looksLikeMetrics(text));
  const metrics = readMetrics(text);
  t.deepEqual(
    metrics.write.map(({ units, requests }) => [units, requests]),
    [
      [60, 20],
      [90, 30],
    ],
  );
  // Three units per request imply 3 KB items, so there are 20 and 30 requests.
  const lines = [...metricsAsLog(metrics, {}).pieces].slice(1).map((line) => line.split(","));
  t.is(lines.length, 50);
  t.is(lines.filter(([time]) => Number(time) < minute).length, 20);
  t.true(lines.every(([, operation, , bytes]) => operation === "put" && bytes === "3072\n"));
});

test("get-metric-data output and the console's CSV can contain several metrics", (t) => {
  const data = {
    MetricDataResults: [
      { Id: "r", Label: "orders ConsumedReadCapacityUnits", Timestamps: [at(0)], Values: [10] },
      { Id: "w", Label: "orders ConsumedWriteCapacityUnits", Timestamps: [at(0)], Values: [6] },
      { Id: "t", Label: "ThrottledRequests", Timestamps: [at(0)], Values: [99] },
    ],
  };
  const table = [
    "Label,ConsumedReadCapacityUnits,ConsumedWriteCapacityUnits,ThrottledRequests",
    "2026/05/04 10:00:00,10,6,99",
    "2026/05/04 10:01:00,,7,",
  ].join("\n");
  t.true(looksLikeMetrics(table));
  const [first, second] = [readMetrics(JSON.stringify(data)), readMetrics(table)];
  t.deepEqual([first.read[0]?.units, first.write[0]?.units], [10, 6]);
  t.deepEqual(
    [second.read.map(({ units }) => units), second.write.map(({ units }) => units)],
    [[10], [6, 7]],
  );
  // An eventually consistent read of 1 KB consumes half a unit.
  const lines = [...metricsAsLog(first, { itemBytes: 1_000 }).pieces];
  t.is(lines.filter((line) => line.includes(",get,")).length, 20);
  t.is(lines.filter((line) => line.includes(",put,")).length, 6);
});

test("a run replays the requests derived from metrics, over the configured keys [slow]", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  const rows = ["Label,ConsumedWriteCapacityUnits", "2026-05-04 10:00,300", "2026-05-04 10:01,0"];
  writeFileSync(join(directory, "metrics.csv"), rows.join("\n"));
  const words = [
    "--workload",
    "metrics.csv",
    "--scale",
    "20",
    "--keys",
    "3",
    "--item-bytes",
    "2KB",
  ];
  const first = await type(
    "run",
    "my-table",
    "--seed",
    "1",
    ...words,
    "--out",
    "here",
    "--verbose",
  );
  t.is(first.code, 0, first.err);
  t.regex(
    first.out,
    /converted\s+to\s+0\s+eventual\s+reads\s+and\s+150\s+writes\s+with\s+an\s+item\s+size\s+of\s+2\s+KB,\s+spread\s+over\s+the/,
  );
  t.regex(first.out, /150 acknowledged writes to 3\s+keys/);
  t.regex((await type("replay", "here")).out, /\nidentical — /);

  writeFileSync(join(directory, "log.csv"), "time,operation,key\n1,GetItem,a\n");
  const other = await type("run", "my-table", "--workload", "log.csv", "--keys", "3");
  t.is(other.code, 254);
  t.is(
    other.err,
    "quorate: --keys can be combined with --workload only for CloudWatch metrics; log.csv defines its own requests\n",
  );
});
