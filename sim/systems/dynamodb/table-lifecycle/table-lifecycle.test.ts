import test from "ava";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import { expiredItemsAreGone } from "../../../../properties/systems/dynamodb/finals/expired-items-are-gone.ts";
import { indexesConverge } from "../../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { documentRegion } from "../document-region.test-helper.ts";
import { streamServer } from "../streams/stream-server.ts";
import type { TableSpec } from "../tables.ts";

const orders: TableSpec = {
  name: "orders",
  documents: true,
  capacity: { mode: "on-demand" },
  partitions: 2,
};

const put = (table: string, key: string) => ({
  kind: "change-document",
  table,
  key,
  change: { write: { kind: "put", item: { id: { S: key } } } },
  bytes: 10,
});
const get = (table: string, key: string) => ({ kind: "get", table, key, consistency: "strong" });

test("a table created during the run can be written and read until it is deleted", (t) => {
  const { setTable, run, answer, runChecks, simulation } = documentRegion({ mode: "check" });
  run(ms(500));
  t.like(answer(get("orders", "x")), { kind: "rejected", reason: "unsupported" });
  setTable("orders", orders);
  run(ms(200));
  t.is(answer(put("orders", "x"))?.kind, "done");
  t.is(answer(put("orders", "y"))?.kind, "done");
  t.like(answer(get("orders", "x")), { value: '{"id":{"S":"x"}}' });
  setTable("orders", undefined);
  run(ms(200));
  t.like(answer(get("orders", "x")), { kind: "rejected", reason: "unsupported" });
  run(seconds(2));
  t.deepEqual(
    [...simulation.marks].filter(([name]) => name === "table-set"),
    [["table-set", 2]],
  );
  const { broken, checked } = runChecks([linearizable]);
  t.deepEqual(broken, []);
  t.true(checked.get("linearizable")! > 0);
});

const byColour = {
  name: "by-colour",
  documents: { partition: [{ name: "colour", type: "S" }], sort: [], projection: "all" },
} as const;
const coloured = (key: string, colour: string) => ({
  ...put("orders", key),
  change: { write: { kind: "put", item: { id: { S: key }, colour: { S: colour } } } },
});
const red = (index = "by-colour") => ({
  kind: "query",
  table: "orders",
  key: "red",
  index,
  wanted: { kind: "all" },
  backwards: false,
  consistency: "eventual",
  limit: undefined,
  startAfter: undefined,
});

const found = (answer: Response | undefined) =>
  answer?.kind === "done" ? answer.page?.items.map(({ of }) => of?.key).toSorted() : answer;

test("an index can be added to a table in use, deleted, and added again under the same name", (t) => {
  const { setTable, run, answer, runChecks } = documentRegion();
  setTable("orders", orders);
  run(ms(200));
  answer(coloured("x", "red"));
  answer(coloured("y", "blue"));
  setTable("orders", { ...orders, indexes: [byColour] });
  run(seconds(2));
  t.deepEqual(found(answer(red())), ["x"]);
  answer(coloured("y", "red"));
  run(seconds(1));
  t.deepEqual(found(answer(red())), ["x", "y"]);
  setTable("orders", orders);
  run(ms(200));
  t.like(answer(red()), { kind: "rejected", reason: "unsupported" });
  answer(coloured("x", "blue"));
  setTable("orders", { ...orders, indexes: [byColour] });
  run(seconds(2));
  t.deepEqual(found(answer(red())), ["y"]);
  const { broken, checked } = runChecks([linearizable, indexesConverge]);
  t.deepEqual(broken, []);
  t.true(checked.get("indexes-converge")! > 0);
});

const streamed: TableSpec = { ...orders, stream: { view: "new-and-old-images" } };

const shardsIn = ({ simulation }: ReturnType<typeof documentRegion>) =>
  simulation.world
    .instancesOf(streamServer)
    .flatMap(({ state }) => [...state.shardsByPartition.values()])
    .flatMap((shelf) => shelf.shards);

test("a stream starts when it is enabled and includes old images of existing items", (t) => {
  const region = documentRegion();
  const { setTable, run, answer, runChecks } = region;
  setTable("orders", orders);
  run(ms(200));
  answer(coloured("x", "red"));
  setTable("orders", streamed);
  run(ms(500));
  answer(coloured("x", "blue"));
  run(seconds(2));
  t.like(
    shardsIn(region).flatMap(({ records }) => records),
    [{ event: "MODIFY", before: { value: '{"id":{"S":"x"},"colour":{"S":"red"}}' } }],
  );
  t.deepEqual(runChecks([linearizable]).broken, []);
});

test("a stream that is disabled and enabled again continues in shards with no parent", (t) => {
  const region = documentRegion();
  const { setTable, run, answer, runChecks } = region;
  setTable("orders", streamed);
  run(ms(200));
  answer(coloured("x", "red"));
  run(seconds(1));
  setTable("orders", orders);
  run(ms(500));
  answer(coloured("x", "green"));
  setTable("orders", streamed);
  run(ms(500));
  answer(coloured("x", "blue"));
  run(seconds(2));
  const shards = shardsIn(region).filter(({ records }) => records.length > 0);
  t.like(shards, [
    { records: [{ event: "INSERT" }], next: [] },
    {
      records: [{ event: "MODIFY", before: { value: '{"id":{"S":"x"},"colour":{"S":"green"}}' } }],
    },
  ]);
  t.not(shards[0]!.to, undefined);
  t.deepEqual(runChecks([linearizable]).broken, []);
});

test("a table whose throughput is lowered throttles requests beyond the new limit", (t) => {
  const { setTable, run, ask, answers } = documentRegion();
  setTable("orders", { ...orders, capacity: { mode: "provisioned", read: 1_000, write: 1_000 } });
  run(ms(200));
  setTable("orders", { ...orders, capacity: { mode: "provisioned", read: 1, write: 1 } });
  run(seconds(400));
  const asked = Array.from({ length: 1_000 }, () => ask(put("orders", "x")));
  run(seconds(5));
  const refused = asked.filter((request) => {
    const answer = answers.get(request);
    return answer?.kind === "rejected" && answer.reason === "throttled";
  });
  t.true(refused.length > 500, `${refused.length} refused`);
});

test("documents expire by Unix time once TTL is enabled", (t) => {
  const config = { maxTtlDeletionDelay: seconds(2), ttlScanInterval: seconds(1) };
  const { setTable, run, answer, runChecks } = documentRegion({ system: config });
  setTable("orders", orders);
  run(ms(200));
  const began = 1_700_000_000;
  const until = (key: string, second: number) => ({
    ...put("orders", key),
    change: { write: { kind: "put", item: { id: { S: key }, until: { N: `${began + second}` } } } },
  });
  answer(until("x", 5));
  answer(until("y", 1_000));
  run(seconds(10));
  t.not((answer(get("orders", "x")) as { value?: string }).value, undefined);
  setTable("orders", { ...orders, expiry: { attribute: "until", began } });
  run(seconds(10));
  t.like(answer(get("orders", "x")), { kind: "done", value: undefined });
  t.not((answer(get("orders", "y")) as { value?: string }).value, undefined);
  const { broken, checked } = runChecks([linearizable, expiredItemsAreGone]);
  t.deepEqual(broken, []);
  t.true(checked.get("expired-items-are-gone")! > 0);
});

test("a new table has burst capacity, as in AWS", (t) => {
  const { setTable, run, ask, answers } = documentRegion();
  setTable("orders", { ...orders, capacity: { mode: "provisioned", read: 10, write: 10 } });
  run(seconds(1));
  let taken = 0;
  for (let second = 1; second <= 5; second += 1) {
    const asked = Array.from({ length: 100 }, () => ask(put("orders", "x")));
    run(seconds(1));
    taken += asked.filter((request) => answers.get(request)?.kind === "done").length;
  }
  t.true(taken > 300, `${taken} taken`);
});
