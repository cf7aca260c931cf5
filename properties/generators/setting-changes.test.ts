import test from "ava";
import * as fc from "fast-check";
import { dynamodb } from "../../scenarios/systems/dynamodb.ts";
import { findSettingValue } from "../../sim/parts/settings/setting.ts";
import { findCounterexample } from "./counterexample.test-helper.ts";
import { settingChanges } from "./setting-changes.ts";

const names = ["leaderLease", "maxAppendBatchSize", "eventualReadsAtLeader", "leadershipTransfer"];

test("overrides are strings that the system accepts, within the scale factors", async (t) => {
  const system = dynamodb();
  await fc.assert(
    fc.property(settingChanges(system, { names, minFactor: 0.5, maxFactor: 3 }), (changes) => {
      const { settings } = system.with(changes);
      const shown = (name: string) => findSettingValue(settings, name) ?? "";
      for (const name of Object.keys(changes)) t.true(names.includes(name));
      t.regex(shown("leaderLease"), /^[1-6](\.\d+)?s$/);
      const batch = Number(shown("maxAppendBatchSize"));
      t.true(batch >= 32 && batch <= 192, `${batch} records`);
    }),
  );
});

test("each setting is sometimes left unchanged, and overrides shrink to none", async (t) => {
  const drawn = await fc.sample(settingChanges(dynamodb(), { names }), { numRuns: 60, seed: 1 });
  for (const name of names) {
    const changed = drawn.filter((changes) => name in changes).length;
    t.true(changed > 5 && changed < 55, `${name} in ${changed} of 60`);
  }
  const changes = settingChanges(dynamodb(), { names });
  t.deepEqual(await findCounterexample(changes, () => false, { seed: 1 }), {});
});

test("rejects unknown settings and settings chosen from a list of words", (t) => {
  t.throws(() => settingChanges(dynamodb(), { names: ["leaderLeese"] }), {
    message: 'unknown setting "leaderLeese": expected a setting of dynamodb',
  });
  t.throws(() => settingChanges(dynamodb(), { names: ["routeCacheRefresh"] }), {
    message: /cannot vary routeCacheRefresh, which is a choice/,
  });
  t.throws(() => settingChanges(dynamodb(), { names, minFactor: 2, maxFactor: 1 }), {
    message: /with minFactor <= maxFactor, got 2 and 1$/,
  });
});
