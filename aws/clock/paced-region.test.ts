import test from "ava";
import { openServedRegion } from "../http/served-region.ts";

const orders = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};

async function openCalmRegion() {
  const options = {
    seed: 1,
    startTime: 0,
    tables: [orders],
    faults: [],
    delaysResponses: false,
    calm: true,
  };
  const region = await openServedRegion(options);
  const readClock = async (): Promise<number> =>
    Date.parse(((await region.control("GET", "", "")) as { now: string }).now);
  const put = () => region.call("PutItem", { TableName: "orders", Item: { id: { S: "a" } } });
  return { region, readClock, put };
}

test("real time that passes during a call is not lost [slow]", async (t) => {
  const { region, readClock, put } = await openCalmRegion();
  const call = put();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await call;
  region.catchUp();
  t.true((await readClock()) >= 299);
});

test("calm calls hardly move the clock ahead of real time [slow]", async (t) => {
  const started = performance.now();
  const { readClock, put } = await openCalmRegion();
  for (let count = 0; count < 1_000; count += 1) await put();
  // With a Region's latencies, 1,000 writes take more than two simulated seconds.
  t.true((await readClock()) - (performance.now() - started) < 500);
});

test("closing the Region ends a long skip", async (t) => {
  const { region, readClock } = await openCalmRegion();
  void region.control("POST", "/clock", "2h");
  await new Promise(setImmediate);
  await region.close();
  const closedAt = await readClock();
  for (let turn = 0; turn < 5; turn += 1) await new Promise(setImmediate);
  t.is(await readClock(), closedAt);
  t.true(closedAt < 3_600_000);
});
