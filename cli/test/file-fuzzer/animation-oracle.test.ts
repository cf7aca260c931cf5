import test from "ava";
import { renderAnimation } from "../../../reports/animation/animation-section.ts";
import { renderData } from "../../../reports/viewer/page-data.ts";
import { checkAnimation, recordCases } from "./animation-oracle.test-helper.ts";

test("an isolated client's timeout is shown at its time, with its retry", async (t) => {
  const file = {
    systems: ["dynamo:R1W1"],
    workload: { rate: "20/s", keys: 4, writes: "50%" },
    faults: [{ at: "2s", isolate: "b", for: "4s" }],
    duration: "7s",
  };
  const recording = (await recordCases({ file, seed: 54 }))[0]!;
  const incident = recording.result.facts!.incidents!.find(({ kind }) => kind === "outage")!;
  const animation = recording.films![incident.id]!;
  const step = animation.steps.at(-1)!;
  t.is(step.at, step.from + 1e6);
  t.regex(step.text, /times out after 1\ss.* retries, and is served/);
  t.deepEqual([...checkAnimation(animation, incident, recording)], []);

  const steps = [{ ...step, at: 0, client: "other", text: step.text.split(".")[0]! }];
  t.deepEqual(
    [...checkAnimation({ ...animation, steps }, { ...incident, until: 0 }, recording)].map(
      (each) => each.split(":")[0],
    ),
    ["no overlap", "order", "client not drawn", "caption", "time"],
  );
  const { markup } = renderAnimation({ animation, operations: [] }, { id: "film" });
  t.true(markup.includes(`:${step.at}" data-steps`));
  t.true(markup.includes('<rect class="film-cut"'));
  t.false(markup.includes('<path class="film-cut"'));
});

test("PostgreSQL's outage shows the promotion that ended it [slow]", async (t) => {
  const file = {
    systems: ["postgres"],
    workload: { rate: "10/s", keys: 20 },
    faults: [{ at: "4s", crash: "leader", for: "40s" }],
    duration: "50s",
  };
  const { films, postures } = (await recordCases({ file, seed: 54 }))[0]!;
  t.is(
    films!["outage-1"]!.steps.find(({ name }) => name === "promotion")?.from,
    postures.find(({ as }) => as === "being promoted")!.from,
  );
});

test("a Region's lag ends with the write's arrival, and embedded text has display names [slow]", async (t) => {
  const file = {
    systems: ["dynamodb"],
    table: { regions: ["us-west-2", "ap-south-1"] },
    workload: { rate: "4/s", keys: 1000, writes: "100%" },
    faults: [{ at: "1s", isolate: "ap-south-1", for: "7s" }],
    duration: "9s",
  };
  const recording = (await recordCases({ file, seed: 5 }))[0]!;
  const { text } = recording.films!["lag-1"]!.steps.at(-1)!;
  t.regex(text, /receives it 5\.7\d\ss after/);
  const html = "<p>client-ap_south_1-ap_south_1-a-2\nap_south_1:my-table";
  t.regex(renderData("part", html, recording).markup, /client-ap-south-1-a-2\\nap-south-1:my/);
});

test("a delayed write says what it waited for", async (t) => {
  const faults = [{ at: "1s", pause: "leader", for: "3s" }];
  const file = { systems: ["mysql"], workload: { rate: "15/s" }, faults, duration: "5s" };
  const { films } = (await recordCases({ file, seed: 5 }))[0]!;
  t.regex(
    films!["outage-1"]!.steps.at(-1)!.text,
    /pause ends after the request has waited 2\.\d+\ss/,
  );
});

test("a lag follows a transaction's item, and an item that expires on the way [slow]", async (t) => {
  const regions = ["us-east-1", "us-east-2"];
  const base = {
    systems: ["dynamodb"],
    faults: [{ at: "3s", outage: "us-east-2" }],
    duration: "9s",
  };
  const workload = { rate: "4/s", keys: 1000, requests: { "transact-put": 1 } };
  const expiring = {
    table: { regions, ttl: "until", sortKey: "day", wcu: 100 },
    workload: {
      ...workload,
      rate: "20/s",
      requests: { put: 1 },
      sortKeys: "time",
      attributes: { until: "2s" },
    },
    settings: { maxTtlDeletionDelay: "1s", ttlScanInterval: "1s" },
  };
  for (const [file, caption] of [
    [{ ...base, table: { regions }, workload }, /The write propagates to another Region/],
    [{ ...base, ...expiring }, /its deletion propagates to another Region/],
  ] as const) {
    const { films } = (await recordCases({ file, seed: 5 }))[0]!;
    t.regex(
      Object.values(films!)
        .map(({ steps }) => steps.at(-1)!.text)
        .join(),
      caption,
    );
  }
});

test("an outage without a takeover shows a failed request", async (t) => {
  const workload = { rate: "3/s", requests: { "transact-add-one": 1 }, keys: 3 };
  const faults = [{ at: "2s", outage: "a" }];
  const file = { systems: ["postgres:local"], workload, faults, duration: "15s" };
  const { films } = (await recordCases({ file, seed: 62134 }))[0]!;
  t.is(films!["outage-1"]!.steps.at(-1)!.name, "transaction times out");
});

test("an outage's animation shows a write from within the outage [slow]", async (t) => {
  const file = {
    systems: ["dynamodb", "cassandra"],
    topology: { zones: { a: {}, b: { nodes: 2 }, c: {} }, placement: "random-keys" },
    workload: { rate: "10/s", requests: { "put-if-unchanged": 1 }, keys: 200 },
    duration: "6s",
    faults: [{ at: "1s", priorities: ["b", "c", "a"], delay: "200ms" }],
  };
  const [recording] = await recordCases({ file, seed: 130185 });
  const incident = recording!.result.facts!.incidents!.find(({ id }) => id === "outage-2")!;
  t.deepEqual([...checkAnimation(recording!.films![incident.id]!, incident, recording!)], []);
});

test("a global table's GSI lag ends with the update's arrival in its Region [slow]", async (t) => {
  const indexes = [{ name: "by-state", partitionKey: "state" }];
  const file = {
    systems: ["dynamodb"],
    table: { indexes, regions: ["us-east-1", "us-west-2"], wcu: 100, indexWcu: 3 },
    workload: { rate: "10/s", requests: "put", attributes: { state: 3 } },
    duration: "4s",
  };
  const recording = (await recordCases({ file, seed: 1 }))[0]!;
  const lags = recording.result.facts!.incidents!.filter(
    ({ scope }) => scope.lag?.kind === "index",
  );
  t.true(lags.length > 0);
  for (const incident of lags)
    t.deepEqual([...checkAnimation(recording.films![incident.id]!, incident, recording)], []);
});
