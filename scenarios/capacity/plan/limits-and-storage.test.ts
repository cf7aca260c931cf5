import test from "ava";
import type { CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import type { DescribedIndex } from "../../engine/described-table.ts";
import { planCapacity } from "./plan.ts";

const gsi: DescribedIndex = {
  name: "by-status",
  kind: "global",
  partitionKey: "status",
  sortKey: "at",
  projection: "all",
  capacity: { mode: "on-demand" },
};

const round = (value: number): number => Math.round(100 * value) / 100;
const joinAssumptions = ({ assumptions }: CapacityPlan) =>
  assumptions.map(({ text }) => text).join();

test("splits cannot spread a hot GSI key whose sort key increases", (t) => {
  const plan = (flags: object, table = {}) =>
    planCapacity({
      table: { indexes: [gsi], ...table },
      load: {
        rate: "4000/s",
        writes: "1",
        keys: "1e9",
        warmWcu: "10000",
        indexWarmWcu: "10000",
        attributes: "status=3",
        ...flags,
      },
    });
  for (const values of ["sequential:1e9", "latest:0.99:1000"]) {
    const ordered = plan({ attributes: `status=3,at=${values}` });
    t.is(round(ordered.throttledShare), 0.25);
    t.notRegex(joinAssumptions(ordered), /unordered/);
  }
  t.is(round(plan({ sortKeys: "time" }, { sortKey: "at" }).throttledShare), 0.25);
  t.true(plan({ sortKeys: "random" }, { sortKey: "at" }).throttledShare < 0.02);
  const unordered = plan({});
  t.true(unordered.throttledShare < 0.02);
  t.regex(joinAssumptions(unordered), /unordered.*--attributes at=sequential:1e9/);
});

test("an index without a size is estimated from its projection and coverage", (t) => {
  const plan = (index: Partial<DescribedIndex>) =>
    planCapacity({
      table: { bytes: 1e12, indexes: [{ ...gsi, ...index }] },
      load: { rate: "1/s" },
    });
  const terabytes = (index: Partial<DescribedIndex>) => round(plan(index).storedBytes.start / 1e12);
  t.deepEqual([{}, { coverage: 0.1 }, { bytes: 5e11 }].map(terabytes), [2, 1.1, 1.5]);
  const keysOnly = terabytes({ projection: "keys-only" });
  t.true(keysOnly > 1 && keysOnly < 1.1);
  t.regex(joinAssumptions(plan({})), /size of by-status is estimated/);
});

test("a limit that a tighter one masks is listed for as long as it is exceeded", (t) => {
  const list = (load: Record<string, string>) => {
    const { limits, length } = planCapacity({ load });
    return limits.filter(({ until }) => until >= length).map(({ kind }) => kind);
  };
  const reads = { rate: "30k/s", writes: "0", reads: "strong", itemBytes: "6KB" };
  t.deepEqual(list({ ...reads, keys: "hot:0.1:1e6", warmRcu: "100000" }), ["quota", "partition"]);
  const writes = { rate: "3000/s", writes: "1" };
  t.deepEqual(list({ ...writes, keys: "1", wcu: "2000" }), ["partition", "provisioned"]);
  t.deepEqual(list({ ...writes, keys: "1e6", wcu: "100" }), ["provisioned"]);
});

test("the table quota caps warm and provisioned throughput until it is raised", (t) => {
  const load = { rate: "50000/s:10min", writes: "1", keys: "1e8" };
  const changes = { tableQuota: "100000" };
  const warm = { ...load, warmWcu: "60000" };
  t.regex(planCapacity({ load: warm }).caveats.join(), /capped.*--set tableQuota=60000/);
  t.like(planCapacity({ load: warm, settings: changes }), { throttledRequests: 0, caveats: [] });
  t.throws(() => planCapacity({ load: { ...load, wcu: "60000" } }), { message: /tableQuota=/ });
  t.is(planCapacity({ load: { ...load, wcu: "60000" }, settings: changes }).throttledRequests, 0);
  const large = { ...load, wcu: "90000" };
  t.throws(() => planCapacity({ load: large, settings: changes }), {
    message: /--set accountQuota=/,
  });
  t.notThrows(() =>
    planCapacity({ load: large, settings: { ...changes, accountQuota: "100000" } }),
  );
});

test("sequential keys do not repeat, and overwriting stored items adds no storage", (t) => {
  const growth = (flags: object) => {
    const { start, end } = planCapacity({
      load: { rate: "4000/s", writes: "1", ...flags },
    }).storedBytes;
    return end - start;
  };
  const items = (flags: object) => round(growth(flags) / 1_100 / 1e8);
  t.is(items({ keys: "sequential:1e9" }), 3.46);
  t.is(items({ keys: "sequential:1e9", writes: "0.5" }), 1.73);
  t.is(items({ keys: "sequential:1e8" }), 1);
  t.is(growth({ keys: "1e8", stored: "5TB" }), 0);
  t.is(items({ keys: "latest:0.99:1000", stored: "5TB" }), 3.46);
});

test("writes that a hot GSI partition throttles do not split the table's partitions", (t) => {
  const { resources } = planCapacity({
    table: { indexes: [gsi] },
    load: {
      rate: "30000/s:1h",
      writes: "1",
      keys: "1e9",
      attributes: "status=1,at=sequential:1e9",
    },
  });
  // The GSI admits 1,000 WCU, which is 250 for each of the table's partitions.
  t.deepEqual(resources[0]!.partitions, { start: 4, end: 4 });
});
