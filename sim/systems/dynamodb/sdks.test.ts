import test from "ava";
import { computeBackoffRange, type ErrorClass, spendQuota } from "../../client/retry.ts";
import { applyClientChanges, getClientSettingDefinitions } from "../../client/sdk.ts";
import { type ClientSettings, clientSettings } from "../../client/settings.ts";
import { ms } from "../../kernel/time.ts";
import { defaults } from "../../parts/settings/setting.ts";
import { dynamodbDriver, sdks } from "./driver.ts";

const { retries } = dynamodbDriver;
const usual = defaults(getClientSettingDefinitions(retries)) as ClientSettings;
const of = (sdk: string) => applyClientChanges(usual, { sdk }, retries);

/**
 * Returns the minimum and maximum first backoff in ms, and the mean total backoff of one request in
 * seconds.
 */
function waits(settings: ClientSettings, kind: ErrorClass) {
  const ranges = Array.from({ length: settings.attempts - 1 }, (_, retry) =>
    computeBackoffRange(settings, kind, retry),
  );
  const [first] = ranges;
  const mean = ranges.reduce((sum, [shortest, longest]) => sum + (shortest + longest) / 2, 0);
  return { first: first!.map((wait) => wait / 1_000), mean: mean / 1_000_000 };
}

const tokens = (settings: ClientSettings, kind: ErrorClass) =>
  spendQuota({ quota: settings.retryQuota, setup: { settings } }, kind);

test("JavaScript (the default): 4 attempts, base delays of 25 ms and 1 s, full jitter, costs of 14 and 5 out of 500 tokens", (t) => {
  const settings = of("javascript");
  // The connection pool applies only when an SDK is selected, because other scenarios test only the
  // database.
  t.deepEqual(settings, { ...usual, maxConnections: 50, connectionTimeout: 131_000_000 });
  t.is(settings.attempts, 4);
  t.is(settings.retryQuota, 500);
  t.deepEqual(waits(settings, "transient").first, [0, 25]);
  t.deepEqual(waits(settings, "throttling"), { first: [0, 1_000], mean: 3.5 });
  t.is(tokens(settings, "transient"), 14);
  t.is(tokens(settings, "throttling"), 5);
});

test("Java retries as JavaScript does, but has its own timeouts", (t) => {
  t.deepEqual(of("java"), {
    ...of("javascript"),
    sdk: "java",
    connectionTimeout: 2_000_000,
    connectionAcquisitionTimeout: 10_000_000,
  });
  t.deepEqual(applyClientChanges(of("java"), { sdk: "javascript" }, retries), of("javascript"));
});

test("every preset names the versions that it stands for", (t) => {
  t.deepEqual(Object.keys(sdks.versions!), Object.keys(sdks.figures));
});

test("Java up to 2.57: 9 attempts, and a 500 ms base delay with half jitter and no token cost after throttling", (t) => {
  const settings = of("java-2.57");
  t.is(settings.attempts, 9);
  t.deepEqual(waits(settings, "transient").first, [0, 25]);
  const { first, mean } = waits(settings, "throttling");
  t.deepEqual(first, [250, 500]);
  t.is(Math.round(mean), 54);
  t.is(tokens(settings, "transient"), 5);
  t.is(tokens(settings, "throttling"), 0);
});

test("botocore up to 1.43: 10 attempts, 50 ms doubling without jitter for every error, and no retry quota", (t) => {
  const settings = of("botocore-1.43");
  t.is(settings.attempts, 10);
  for (const kind of ["transient", "throttling"] as const) {
    const { first, mean } = waits(settings, kind);
    t.deepEqual(first, [50, 50]);
    t.is(mean, 25.55);
    t.is(tokens(settings, kind), 0);
  }
});

test("explicit settings override the SDK's defaults, and settings unrelated to retries are kept", (t) => {
  const patient = applyClientChanges(usual, { timeout: ms(3_000), attempts: 7 });
  t.like(applyClientChanges(patient, { sdk: "java-2.57" }, retries), {
    timeout: 3_000_000,
    attempts: 9,
  });
  t.is(applyClientChanges(patient, { sdk: "java", attempts: 2 }, retries).attempts, 2);
  t.is(applyClientChanges(of("java-2.57"), { attempts: 3 }).throttlingBaseDelay, ms(500));
});

test("an unknown SDK is rejected with the closest match", (t) => {
  t.throws(() => of("jaava"), {
    instanceOf: RangeError,
    message:
      'invalid value "jaava" for setting client.sdk: expected one of javascript, java, java-2.57, botocore-1.43; the nearest is java',
  });
});

test("the sdk setting does not exist for a system without SDKs", (t) => {
  const plain = defaults(getClientSettingDefinitions()) as ClientSettings;
  t.deepEqual(plain, defaults(clientSettings));
  t.throws(() => applyClientChanges(plain, { sdk: "java" }), {
    instanceOf: RangeError,
    message: /^cannot set client.sdk to "java": this system has no SDK presets/,
  });
});
