import test from "ava";
import { workloadSummaryLines } from "./workload-summary.ts";

const count = (value: number) => ({ value, unit: "count" });
const ms = (value: number) => ({ value, unit: "ms" });

test("the summary shows served requests, throttled requests by limit, latency and cost", (t) => {
  const measures = {
    requests: count(5_950),
    requestsServed: { value: 2_406 / 5_950, unit: "share" },
    requestsRefused: count(3_544),
    refusedTableWriteProvisionedThroughputExceeded: count(945),
    refusedTableReadProvisionedThroughputExceeded: count(2_599),
    refusedByIndex: count(7),
    writeLatencyP50: ms(2.38),
    writeLatencyP99: ms(1_650),
    writeLatencyMax: ms(4_530),
    lost: count(0),
    overwrittenUpdates: count(1),
    streamLagP99: ms(9_100),
    onDemandCostPerMillion: { value: 0.25, unit: "$" },
  };
  const plain = workloadSummaryLines(measures).map((line) =>
    line.map((text) => text.replaceAll(/\s/g, " ")),
  );
  t.deepEqual(plain, [
    ["served", "2,406 of 5,950 requests, 40.4 %"],
    [
      "rejected",
      "3,544: 2,599 TableReadProvisionedThroughputExceeded, 945 TableWriteProvisionedThroughputExceeded",
    ],
    ["latency", "writes: median 2.38 ms, p99 1.65 s, max 4.53 s"],
    ["lost", "1 update, overwritten by another Region"],
    ["stream", "99 % of records were read within 9.10 s of being written"],
    ["cost", "$0.25 per million requests in on-demand mode"],
  ]);
});

test("there is no summary for a run without requests", (t) => {
  t.deepEqual(workloadSummaryLines({}), []);
});

test("the summary shows the latency of queries and the stream records that were not processed", (t) => {
  const lines = workloadSummaryLines({
    requests: count(952),
    requestsServed: { value: 1, unit: "share" },
    queryLatencyP50: ms(2),
    queryLatencyP99: ms(3),
    queryLatencyMax: ms(4),
    streamApplied: count(62),
    streamLagP99: ms(16_300),
    streamBacklog: count(880),
    streamBacklogAge: ms(16_400),
    streamDiscarded: count(10),
  });
  t.deepEqual(
    lines.slice(1).map(([, text]) => text.replaceAll(/\s/g, " ")),
    [
      "query pages: median 2 ms, p99 3 ms, max 4 ms",
      "62 of 952 records processed, 99 % of them within 16.3 s of being written",
      "880 still waiting when the run ended, the oldest for 16.4 s",
      "10 discarded after the last retry failed",
    ],
  );
});
