import test from "ava";
import { findSettingValue } from "../../../parts/settings/setting.ts";
import { relational } from "../system.ts";

function adjust(texts: Record<string, string>) {
  const { settings, warnings = [] } = relational().with(texts);
  const values = ["leaderLockTtl", "leaderLockRenewalInterval", "retryTimeout"].map((name) =>
    findSettingValue(settings, name),
  );
  return { values: values.join(" "), warning: warnings.join() };
}

test("timeouts under Patroni's names are adjusted as Patroni adjusts them", (t) => {
  t.is(adjust({ ttl: "10", loop_wait: "2", retry_timeout: "2" }).values, "20s 2s 3s");
  t.is(adjust({ retry_timeout: "30" }).values, "30s 1s 14s");
  t.is(adjust({ ttl: "25" }).values, "25s 5s 10s");
  t.regex(adjust({ ttl: "25" }).warning, /changes loop_wait from 10s to 5s\.$/);
  t.deepEqual(adjust({ ttl: "40" }), { values: "40s 10s 10s", warning: "" });
});

test("the model's own names allow shorter timeouts", (t) => {
  const texts = { leaderLockTtl: "4s", leaderLockRenewalInterval: "1s", retryTimeout: "1s" };
  t.deepEqual(adjust(texts), { values: "4s 1s 1s", warning: "" });
});

test("0 is raised to Patroni's minimum, and is an error under the model's own names", (t) => {
  t.is(adjust({ retry_timeout: "0" }).values, "30s 10s 3s");
  t.regex(adjust({ retry_timeout: "0" }).warning, /changes retry_timeout from 0s to 3s\.$/);
  t.is(adjust({ loop_wait: "0" }).values, "30s 1s 10s");
  t.is(adjust({ ttl: "0" }).values, "20s 1s 9s");
  for (const [name, min] of [
    ["leaderLockTtl", "100ms"],
    ["leaderLockRenewalInterval", "10ms"],
    ["retryTimeout", "10ms"],
  ] as const) {
    const message = `invalid value "0s" for setting ${name}: expected at least ${min}`;
    t.throws(() => adjust({ [name]: "0s" }), { message });
  }
});
