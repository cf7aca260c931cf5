import test from "ava";
import hotPartition from "../catalog/generated/hot-partition.generated.ts";
import { runScenario } from "../engine/run.ts";
import { estimateRunSize } from "../engine/run-size.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";
import { getReleaseAdapter } from "./adapters.ts";

const { adaptScenario } = getReleaseAdapter({ version: "0.4.0" });

const countRequests = (scenario: Scenario) =>
  prepare(scenario, { seed: 3, changes: {} }).map(
    ({ assembled }) => estimateRunSize(assembled).requests,
  );

test("hot-partition has its seven cases, and a burst of small writes only in a replay", (t) => {
  t.deepEqual(countRequests(hotPartition), [900, 4500, 4500, 4500, 5550, 4500, 4500]);
  t.deepEqual(
    countRequests(adaptScenario(hotPartition)),
    [900, 8700, 8700, 4500, 5550, 4500, 4500],
  );
  const { topic: _, ...copy } = hotPartition;
  t.deepEqual(countRequests(adaptScenario(copy)), countRequests(hotPartition));
});

test("splits during a burst of small writes pass their checks, with the events of 0.4.0", (t) => {
  const scenario = adaptScenario({ ...hotPartition, cases: hotPartition.cases.slice(0, 3) });
  const { recording, fingerprints } = runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: false,
  });
  t.is(recording.result.verdict, "holds");
  t.deepEqual(
    fingerprints.map(({ parts }) => parts.events),
    ["0fdbb4554ddd0b4c", "f181a1d6ad01c215", "89401ab58d24ebb6"],
  );
});
