import test from "ava";
import { defaults } from "../parts/settings/setting.ts";
import { computeMaxBackoff, earnQuota, spendQuota } from "./retry.ts";
import { clientSettings } from "./settings.ts";

const settings = defaults(clientSettings);

test("the maximum backoff doubles from 25 ms, or from 1 s when throttled, up to 20 s", (t) => {
  const transient = [0, 1, 2, 20].map(
    (retry) => computeMaxBackoff(settings, "transient", retry) / 1000,
  );
  t.deepEqual(transient, [25, 50, 100, 20_000]);
  t.deepEqual(
    [0, 1, 5].map((retry) => computeMaxBackoff(settings, "throttling", retry) / 1000),
    [1_000, 2_000, 20_000],
  );
});

test("35 transient retries exhaust the quota of 500, and a first-attempt success earns one token up to 500", (t) => {
  const account = { quota: settings.retryQuota, setup: { settings } };
  let retries = 0;
  while (spendQuota(account, "transient") !== undefined) retries += 1;
  t.is(retries, 35);
  t.is(account.quota, 10);
  t.is(spendQuota(account, "throttling"), 5);
  for (let index = 0; index < 600; index += 1) earnQuota(account, undefined);
  t.is(account.quota, 500);
});

test("a successful retry refunds its cost: 5 after throttling and 14 otherwise", (t) => {
  const account = { quota: 100, setup: { settings } };
  earnQuota(account, spendQuota(account, "throttling"));
  t.is(account.quota, 100);
  earnQuota(account, spendQuota(account, "transient"));
  t.is(account.quota, 100);
  // The second of two retries succeeds, so the cost of the first is not refunded.
  spendQuota(account, "transient");
  earnQuota(account, spendQuota(account, "throttling"));
  t.is(account.quota, 86);
});
