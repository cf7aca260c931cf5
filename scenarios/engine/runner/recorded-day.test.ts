/** Replays request logs in three formats against a table with routers and partitions. */

import test from "ava";
import { recorded } from "../../../sim/client/workload/workload.ts";
import aRecordedDay from "../../catalog/generated/request-log-replay.generated.ts";
import { readRequestLog } from "../../inputs/request-log/read-log.ts";
import { runScenario } from "../run.ts";
import { csvLog, jsonLog, twitterLog } from "./recorded-logs.test-helper.ts";

const replay = (lines: readonly string[]) => {
  const workload = recorded({ log: readRequestLog(lines), reads: "strong" });
  const options = { seed: 7, workload, mode: "fast", record: false } as const;
  return runScenario(aRecordedDay, options).recording.result;
};

const shapes = [
  { name: "Twitter's seven columns", lines: twitterLog(), requests: 600 },
  { name: "a CSV with a header", lines: csvLog(), requests: 600 },
  { name: "a JSON object a line", lines: jsonLog(), requests: 500 },
];

for (const { name, lines, requests } of shapes) {
  test(`a log of ${name} replays twice in a Region with the same fingerprint [slow]`, (t) => {
    const [once, again] = [replay(lines), replay(lines)];
    t.is(once.fingerprint, again.fingerprint);
    const { measures, verdict } = once.cases[0]!;
    t.is(verdict, "holds", once.sentence);
    t.is(measures.requests?.value, requests);
    t.is(measures.requestsServed?.value, 1);
    // The log's keys are partition keys, so they spread over all partitions.
    t.is(measures.partitionsWritten?.value, 4);
  });
}

test("logs with different traffic patterns give different runs [slow]", (t) => {
  const fingerprints = shapes.map(({ lines }) => replay(lines).fingerprint);
  t.is(new Set(fingerprints).size, shapes.length);
});
