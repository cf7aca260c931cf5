import test from "ava";
import { formatPlanAnswer } from "../../../properties/capacity/capacity-answer.ts";
import { runEvents, sumUnits } from "./compare-models.test-helper.ts";
import { type PlanOptions, planCapacity } from "./plan.ts";

const isNear = (value: number, expected: number, tolerance: number): boolean =>
  Math.abs(value - expected) <= tolerance * expected;

const rareScans = {
  wcu: "5",
  start: "in-service",
  keys: "20000",
  itemBytes: "4KB",
  requests: "get=1799,scan=1",
  rate: "1/s",
};

test("a rare scan that needs more than the burst capacity is throttled", (t) => {
  const plan = planCapacity({ load: { ...rareScans, rcu: "10" } });
  const { isYes, sentence } = formatPlanAnswer(plan);
  t.false(isYes);
  t.regex(
    sentence,
    /one scan of table my-table needs [\d,]+ read units, and it has 10 RCU and 3,040/,
  );
  // Each of the 48 scans fails, and so do the gets of the next few seconds.
  t.true(plan.throttledRequests > 100 && plan.throttledRequests < 1_000);
});

test("rare scans are served if the burst capacity holds several, or if the table is on demand", (t) => {
  t.is(planCapacity({ load: { ...rareScans, rcu: "200" } }).throttledRequests, 0);
  const { wcu: _, start: __, ...onDemand } = rareScans;
  t.is(planCapacity({ load: onDemand }).throttledRequests, 0);
});

test("an abandoned scan leaves most of the capacity to other reads", (t) => {
  // The scans ask for ten times the capacity.
  const load = { ...rareScans, rcu: "10", requests: "get=49,scan=1" };
  const { throttledShare } = planCapacity({ load });
  t.true(throttledShare > 0.02 && throttledShare < 0.2, `${throttledShare}`);
});

test("rare scans throttle as many requests in the plan as in the event simulation [slow]", (t) => {
  const options = {
    load: { ...rareScans, rcu: "10", keys: "2500", requests: "get=99,scan=1", rate: "1/s:1500s" },
    settings: { burstSeconds: "50" },
  };
  const [events, plan] = [runEvents(options), planCapacity(options)];
  t.true(events.throttledShare > 0.03);
  t.true(Math.abs(plan.throttledShare - events.throttledShare) < 0.03);
});

test("a throttled transaction is not retried, and its other item consumes capacity", (t) => {
  const load = { wcu: "60", rcu: "5", keys: "100k", itemBytes: "1000B", rate: "30/s:10min" };
  const plan = planCapacity({ load: { ...load, requests: "transact-put" } });
  // The capacity would be enough for half of the transactions.
  t.true(plan.throttledShare > 0.57 && plan.throttledShare < 0.63, `${plan.throttledShare}`);
  t.true(isNear(sumUnits(plan.usage, "write"), 60 * 602, 0.001));
  t.true(plan.throttledAttempts <= plan.throttledRequests);
  t.deepEqual(plan.caveats, []);
});

test("a month of throttled transactions is priced as if all were served", (t) => {
  const load = {
    keys: "100k",
    items: "100k",
    itemBytes: "1000B",
    rate: "30/s:1h",
    requests: "transact-put",
  };
  const { monthlyCost } = planCapacity({ load });
  t.true(isNear(planCapacity({ load: { ...load, maxWcu: "5" } }).monthlyCost, monthlyCost, 0.01));
});

const throttledTransactions: readonly PlanOptions["load"][] = [
  { requests: "transact-put", wcu: "36", rcu: "5", rate: "30/s:20s" },
  { requests: "transact-get", wcu: "5", rcu: "84", rate: "30/s:20s" },
  { requests: "transact-put=1,put=3", wcu: "70", rcu: "5", rate: "60/s:20s" },
];

for (const flags of throttledTransactions) {
  test(`the plan throttles ${flags!.requests} as the event simulation does [check]`, (t) => {
    const options = { load: { ...flags, keys: "100k", items: "0", itemBytes: "1000B" } };
    const [events, plan] = [
      runEvents(options).throttledShare,
      planCapacity(options).throttledShare,
    ];
    t.true(events > 0.15 && Math.abs(plan - events) < 0.05, `${events} and ${plan}`);
  });
}

test("the plan estimates the conflicts of transactions on one item [slow]", (t) => {
  const options = {
    load: { requests: "transact-put=1,transact-get=1", keys: "1", rate: "200/s:5s" },
  };
  const conflicts = runEvents(options).served.filter(({ error }) => error !== undefined).length;
  t.true(isNear(planCapacity(options).conflictedRequests!, conflicts, 0.2), `${conflicts}`);
});

test("transactions make auto scaling raise the capacity [slow]", (t) => {
  const { usage } = runEvents({
    load: {
      requests: "transact-put",
      wcu: "60..2000",
      rcu: "5",
      start: "new",
      itemBytes: "1000B",
      rate: "40/s:15s",
    },
    settings: { scalingPeriod: "2s", alarmDelay: "1s", capacityUpdateDelay: "1s" },
  });
  // The initial capacity allows 60 units for 15 s, and 2 s of initial tokens.
  t.true(sumUnits(usage, "write") > 1.1 * 60 * 17);
});

test("deleting a missing item is not replicated to other Regions", (t) => {
  const options = {
    table: { regions: ["us-east-1", "us-west-2"] },
    load: { requests: "delete", items: "0", rate: "20/s:1s" },
  };
  const { requests, usage } = runEvents(options);
  t.is(sumUnits(usage, "write"), requests.length);
  t.is(sumUnits(planCapacity(options).usage, "write"), 20);
});

const index = {
  name: "by-group",
  kind: "global",
  partitionKey: "group",
  projection: "all",
  capacity: { mode: "on-demand" },
} as const;

test("a query of many small entries is rounded up to whole units", (t) => {
  // About 200 entries of 25 bytes always need two units, or one if eventually consistent.
  const { usage } = planCapacity({
    table: { sortKey: "sk", indexes: [{ ...index, partitionKey: "sk", projection: "keys-only" }] },
    load: { keys: "210", sortKeys: "4", index: index.name, requests: "query", rate: "10/s:10s" },
  });
  t.is(sumUnits(usage, "read"), 100);
});

test("a sparse index gets all or none of the writes to a given hot key", (t) => {
  const table = { indexes: [{ ...index, coverage: 0.5 }] };
  const load = { writes: "1", itemBytes: "1000B", rate: "100/s:10s" };
  const plan = planCapacity({ table, load: { ...load, keys: "1" } });
  t.true([1_000, 2_000].includes(sumUnits(plan.usage, "write")));
  t.true(plan.assumptions.some(({ text }) => text.startsWith("A hash decides")));
  const byDefault = planCapacity({ table, load });
  t.is(sumUnits(byDefault.usage, "write"), 1_500);
  t.regex(byDefault.caveats.join(), /sparse index/);
});

test("a sparse index has the hot key on the same seeds as in the event simulation", (t) => {
  const table = { indexes: [{ ...index, coverage: 0.5 }] };
  const load = { writes: "1", itemBytes: "1000B", rate: "10/s:2s", keys: "1" };
  const seen = new Set<boolean>();
  for (let seed = 1; seed <= 6; seed += 1) {
    const { usage, requests } = runEvents({ table, load, seed });
    const isIndexed = sumUnits(usage, "write") > requests.length;
    seen.add(isIndexed);
    t.is(sumUnits(planCapacity({ table, load, seed }).usage, "write"), isIndexed ? 40 : 20);
  }
  t.is(seen.size, 2);
});

test("the answer names a GSI that is falling behind, but not one that is catching up", (t) => {
  const answer = (rate: string): string =>
    formatPlanAnswer(
      planCapacity({
        table: { indexes: [index] },
        load: {
          wcu: "100",
          rcu: "5",
          indexWcu: "10",
          indexRcu: "5",
          writes: "1",
          itemBytes: "1000B",
          rate,
        },
      }),
    ).sentence;
  t.regex(answer("20/s:10s"), /GSI by-group is falling behind/);
  t.notRegex(answer("20/s:10s,5/s:2s"), /falling behind/);
});

test("auto scaling has a caveat only if the load is close to an alarm's threshold", (t) => {
  const listCaveats = (rate: string) =>
    planCapacity({
      load: { wcu: "100..1000", rcu: "5", start: "new", writes: "1", itemBytes: "1000B", rate },
    }).caveats.join();
  t.regex(listCaveats("70/s:3min,500/s:10min"), /a period earlier or later/);
  t.is(listCaveats("40/s:3min,500/s:10min"), "");
});

test("an increasing GSI sort key keeps a hot key on one partition in both models [slow]", (t) => {
  const options = {
    table: { indexes: [{ ...index, sortKey: "at" }] },
    load: {
      writes: "1",
      itemBytes: "500B",
      rate: "80/s:40s",
      keys: "1M",
      items: "0",
      attributes: "group=1,at=sequential:1e9",
    },
    settings: {
      partitionWriteLimit: "40",
      gsiMinQueueSize: "20",
      gsiQueueDuration: "1ms",
      consumptionWindow: "2",
      splitTriggerDelay: "15s",
      minSplitDuration: "1s",
      maxSplitDuration: "1s",
    },
  };
  const [events, plan] = [runEvents(options).throttledShare, planCapacity(options).throttledShare];
  t.true(events > 0.35 && Math.abs(plan - events) < 0.07, `${events} and ${plan}`);
});

test("large writes that arrive at random are throttled although the mean demand fits", (t) => {
  const load = { rate: "30/h", writes: "1", itemBytes: "380KB", keys: "200", length: "14d" };
  // A Monte Carlo model of a token bucket that holds 300 s and allows debt gives these shares.
  const short = planCapacity({ load: { ...load, wcu: "3" } });
  t.true(isNear(short.throttledShare, 0.178, 0.05));
  t.regex(formatPlanAnswer(short).sentence, /needs 3\.17 WCU and has 3 provisioned/);
  const plan = planCapacity({ load: { ...load, wcu: "4" } });
  t.true(isNear(plan.throttledShare, 0.051, 0.05));
  t.regex(formatPlanAnswer(plan).sentence, /one write to table my-table needs 380 write units/);
  t.is(planCapacity({ load: { ...load, wcu: "30", start: "in-service" } }).throttledRequests, 0);
});

const abandonedScans = { requests: "scan=1", wcu: "5", start: "in-service" };

test("abandoned scans consume the table's capacity, and do not split its partitions", (t) => {
  const { resources, usage } = planCapacity({
    load: { ...abandonedScans, rcu: "500", stored: "25GB", rate: "20/s:30min" },
    settings: { "client.retries": "off" },
  });
  // A partition splits at 2,400 RCU, which is more than the whole table has.
  t.deepEqual(resources[0]!.partitions, { start: 3, end: 3 });
  t.true(isNear(sumUnits(usage, "read"), 500 * (1_800 + 300), 0.01));
});

test("abandoned scans consume as many units in the plan as in the event simulation", (t) => {
  const options = {
    load: { ...abandonedScans, rcu: "100", keys: "600", itemBytes: "4KB", rate: "5/s:20s" },
    settings: { "client.retries": "off", burstSeconds: "5" },
  };
  const [events, plan] = [runEvents(options), planCapacity(options)];
  t.true(isNear(sumUnits(plan.usage, "read"), sumUnits(events.usage, "read"), 0.1));
});
