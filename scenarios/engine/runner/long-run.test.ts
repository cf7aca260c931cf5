/**
 * A history that does not fit in memory must give the same verdicts and metrics as one that does.
 */

import test from "ava";
import { recorded } from "../../../sim/client/workload/workload.ts";
import { scratchInMemory } from "../../../sim/kernel/scratch.test-helper.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import aRecordedDay from "../../catalog/generated/request-log-replay.generated.ts";
import { readRequestLog } from "../../inputs/request-log/read-log.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { runScenario } from "../run.ts";
import { csvLog, jsonLog, twitterLog } from "./recorded-logs.test-helper.ts";

const given = { seed: 7, mode: "fast", record: false } as const;

for (const [name, lines] of Object.entries({ twitterLog, csvLog, jsonLog })) {
  test(`a log stored outside memory gives the same result: ${name} [slow]`, (t) => {
    const resultWith = (scratch?: Scratch) => {
      const options = scratch === undefined ? {} : { scratch };
      const log = readRequestLog(lines(), options);
      const workload = recorded({ log, reads: { strong: 0.5 } });
      return runScenario(aRecordedDay, { ...given, ...options, workload }).recording.result;
    };
    const scratch = scratchInMemory(50);
    t.deepEqual(resultWith(scratch), resultWith());
    t.true(scratch.taken > 0);
  });
}

test("a long log is sorted by time, and outlier timestamps are dropped", (t) => {
  const [header = "", ...lines] = csvLog();
  const mixed = [header, ...lines.slice(300), ...lines.slice(0, 300), "a,GetItem,99999999999,1"];
  const read = (options: object) => {
    const { scratch: _, ...log } = readRequestLog(mixed, options);
    return Object.entries(log).map(([name, of]) => [name, Array.isArray(of) ? [...of] : of]);
  };
  t.deepEqual(read({ scratch: scratchInMemory(70) }), read({}));
});

test("external storage gives the same result for a run with a crash, retries and unanswered requests [slow]", (t) => {
  const scratch = scratchInMemory(20);
  const long = runScenario(leaderCrash, { ...given, scratch }).recording.result;
  t.deepEqual(long, runScenario(leaderCrash, given).recording.result);
  t.true(scratch.taken > 0);
});

test("external storage gives the same request paths [slow]", async (t) => {
  const scenario = await parseScenario(
    "systems: [dynamodb]\nworkload: { rate: 2000/s, keys: 1000 }\nduration: 8s",
  );
  const recordWith = (storage = {}) =>
    runScenario(scenario, { ...given, record: true, ...storage }).recording.cases[0]!;
  const { result, paths } = recordWith();
  t.true(result.events > 200_000);
  t.deepEqual(recordWith({ scratch: scratchInMemory(70_000) }).paths, paths);
});

test("replicas are compared after more than 200,000 operations [slow]", (t) => {
  const lines = Array.from(
    { length: 200_001 },
    (_, index) => `${index * 500},${index % 100 === 0 ? "put" : "get"},key-${index % 1_001},100`,
  );
  const log = readRequestLog(["time_us,operation,key,bytes", ...lines], {});
  const { result } = runScenario(aRecordedDay, {
    ...given,
    workload: recorded({ log, reads: "strong" }),
  }).recording;
  t.is(result.cases[0]!.measures.divergentKeysAtEnd?.value, 0);
});
