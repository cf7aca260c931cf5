/** Only outcomes are tested here. `scripts/measure-servers.ts` measures the durations. */

import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { pause, runOnRealSet } from "./real-faults.test-helper.ts";
import { withReplicaSet } from "./real-replica-set.test-helper.ts";
import { experiments, type Outcome, simulateExperiment } from "./simulated-faults.test-helper.ts";

/** A real write can fail if its one retry also fails, and may then be applied or not. */
const summarize = ({ sent, acknowledged, counter, hasNewPrimary }: Outcome) => ({
  isNoneLost: counter >= acknowledged,
  isNoneRepeated: counter <= sent,
  isMostAcknowledged: acknowledged > sent / 2,
  hasNewPrimary,
});

test("a real replica set and the model have the same outcomes under faults [needs mongod]", async (t) => {
  t.timeout(300_000);
  await withReplicaSet(async (set) => {
    const expected = {
      isNoneLost: true,
      isNoneRepeated: true,
      isMostAcknowledged: true,
      hasNewPrimary: true,
    };
    // A failover may roll back writes at w:1, so their outcome is a matter of timing.
    for (const experiment of experiments.slice(2).filter(({ writes }) => writes === "majority")) {
      const real = summarize(await runOnRealSet(set, experiment));
      t.deepEqual(real, expected, experiment.name);
      t.deepEqual(summarize(simulateExperiment(experiment, 1).outcome), real, experiment.name);
    }

    // Attempts time out and are retried while the secondaries are paused.
    const longPause = experiments[1]!;
    for (const { sent, acknowledged, counter, hasNewPrimary } of [
      await runOnRealSet(set, longPause, { socketTimeoutMS: 1_000 }),
      simulateExperiment(longPause, 1, { socketTimeout: seconds(1) }).outcome,
    ]) {
      t.true(acknowledged <= counter && counter <= sent, `${acknowledged}, ${counter}, ${sent}`);
      t.false(hasNewPrimary);
    }

    // Both write concern errors leave the write applied.
    const { secondaries } = await set.waitUntilHealthy();
    const collection = (await set.connect()).db("test").collection("concerns");
    const insert = (writeConcern: { w: number | "majority"; wtimeoutMS?: number }) =>
      collection.insertOne({}, { writeConcern }).then(
        () => 0,
        ({ code }) => code,
      );
    t.is(await insert({ w: 3 }), 0);
    t.is(await insert({ w: 4 }), 100);
    const paused = pause(secondaries, 4);
    t.is(await insert({ w: "majority", wtimeoutMS: 200 }), 64);
    await paused;
    t.is(await collection.countDocuments(), 3);
  });
});
