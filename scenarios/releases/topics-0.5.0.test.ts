import test from "ava";
import { coreScenarios } from "../catalog/core-scenarios.ts";
import { editScenario } from "../engine/overrides/edit-scenario.ts";
import { runScenario } from "../engine/run.ts";
import { getReleaseAdapter } from "./adapters.ts";

const { loadReleasedScenario, adaptScenario, fileOptions } = getReleaseAdapter({
  version: "0.5.0",
});

/** The fingerprints that 0.5.0 stored. */
const storedRuns = [
  ["leader-election", 7, {}, "02669ddf7e044274"],
  ["quorum-writes", 7, {}, "9b4f57cd2d55e97c"],
  ["cp-vs-ap", 7, {}, "c0069628edb22021"],
  ["gsi-lag", 7, {}, "2783c7ffc66a43d9"],
  ["hot-partition-throttling", 2, { "workload.shards": "2" }, "39b93cec0f36eaa8"],
] as const;

test("the five topics of 0.5.0 have the fingerprints that it stored", async (t) => {
  for (const [name, seed, changes, fingerprint] of storedRuns) {
    const scenario = adaptScenario(
      await editScenario(
        (await loadReleasedScenario!(name))!,
        changes,
        fileOptions.keepsCaseValues,
      ),
    );
    const { result } = runScenario(scenario, { seed, mode: "fast", record: false }).recording;
    t.is(result.fingerprint, fingerprint, name);
  }
});

test("only the topics of earlier releases come from their own files", async (t) => {
  for (const name of coreScenarios) t.is((await loadReleasedScenario!(name))?.name, name);
  t.is(await loadReleasedScenario!("leader-crash"), undefined);
  t.is(getReleaseAdapter({ version: "0.6.0" }).loadReleasedScenario, undefined);
});
