import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { tallyWorkload } from "./workload-tally.ts";

const { operations: sample } = readSample(`# a write, a retried write and a rejected write
client-1  put k=1         0..5      ok
client-1  put k=2         20..22    fail
client-1  put k=2         30..33    ok
client-1  put k=3         60..100   fail`).history;

const operations = sample.map(
  (operation, index): Operation =>
    index === 2 ? { ...operation, attempt: 1, retryOf: sample[1]!.request } : operation,
);

test("keeps request, attempt and failure latencies apart after a retry", (t) => {
  const { writes } = tallyWorkload(operations, [{ from: 25_000, until: 26_000 }], 200_000);
  const metrics = writes.metrics("write");
  t.like(Object.fromEntries(Object.entries(metrics).map(([name, { value }]) => [name, value])), {
    writeAttempts: 4,
    writeAttemptsServed: 2,
    writeAttemptsRejected: 2,
    writeLatencyP50: 5,
    writeLatencyMax: 13,
    writeAttemptLatencyP50: 3,
    writeAttemptLatencyMax: 5,
    writeLatencyWithFailuresMax: 40,
    writeLatencyBeforeFaultsP50: 5,
    writeLatencyDuringFaultsP50: 13,
  });
});
