/** Sparse or unusual runs must not be reported as broken. */

import test from "ava";
import { recorded } from "../../../sim/client/workload/workload.ts";
import savedCapacity from "../../catalog/generated/burst-capacity.generated.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import pathOfARequest from "../../catalog/generated/path-of-a-request.generated.ts";
import anyWeather from "../../catalog/generated/random-faults.generated.ts";
import aRecordedDay from "../../catalog/generated/request-log-replay.generated.ts";
import { readRequestLog } from "../../inputs/request-log/read-log.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";

const plain = { seed: 1, mode: "fast", record: false } as const;

const readsAlone = (count: number): string[] => [
  "time,operation,key",
  ...Array.from({ length: count }, (_, index) => `${index * 5},GetItem,customer-${index % 7}`),
];

for (const count of [1, 300]) {
  test(`a log of only ${count} reads fails no check, because empty replicas agree [check]`, (t) => {
    const workload = recorded({ log: readRequestLog(readsAlone(count)), reads: "strong" });
    const { result } = runScenario(aRecordedDay, { ...plain, workload }).recording;
    t.is(result.verdict, "unknown", result.sentence);
    t.is(result.cases[0]!.measures.requestsServed?.value, 1);
  });
}

const stoppedAfter = (scenario: Scenario, seed: number, maxEvents: number) =>
  runScenario(scenario, { ...plain, seed, maxEvents }).recording.result;

test("a stopped run is unknown wherever it stopped, and has no outage after that point [slow]", (t) => {
  for (const [seed, maxEvents] of [
    [7, 300],
    [1, 3_000],
    [2, 12_000],
  ] as const) {
    const { verdict, sentence, cases } = stoppedAfter(leaderCrash, seed, maxEvents);
    t.is(verdict, "unknown", sentence);
    const [only] = cases;
    t.true(only!.properties.every((row) => row.verdict !== "broken"));
    t.true(only!.measures.longestOutage!.value <= only!.virtualTime / 1_000);
    const promised = only!.properties.filter(({ kind }) => kind !== "invariant");
    t.true(promised.every((row) => row.verdict === "unknown" || row.kind === "sometimes"));
  }
});

test("a read that finds no item after a delete is not stale [slow]", (t) => {
  const { measures } = runScenario(aRecordedDay, plain).recording.result.cases[0]!;
  t.true(measures.eventualReadAttemptsServed!.value > 100);
  t.is(measures.staleEventualReadShare?.value, 0);
});

test("the log position of every write is recorded even if the log is truncated every few writes [slow]", (t) => {
  const changes = { recordsPerCheckpoint: "50", retainedLogRecords: "5" };
  for (const seed of [4, 9, 10, 51]) {
    const { result } = runScenario(anyWeather, { ...plain, seed, settings: changes }).recording;
    t.is(result.verdict, "holds", result.sentence);
  }
});

for (const [scenario, name, seed] of [
  [pathOfARequest, "cached routes", 36],
  [savedCapacity, "60 s of burst capacity", 6],
] as const) {
  test(`${scenario.name}, ${name}: seed ${seed} is near the expected limit and passes [slow]`, (t) => {
    const cases = scenario.cases.filter((each) => each.name === name);
    t.is(cases.length, 1);
    const { result } = runScenario({ ...scenario, cases }, { ...plain, seed }).recording;
    t.is(result.verdict, "holds", result.sentence);
  });
}
