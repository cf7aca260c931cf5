import test from "ava";
import { crash } from "../../sim/faults/crash.ts";
import { ms, seconds, us } from "../../sim/kernel/time.ts";
import type { Response } from "../../sim/parts/requests/operation.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import { type OpenRegion, openRegion, type RegionOptions } from "./open-region.ts";
import type { RegionProcess } from "./region-process.ts";

const open = (more: Partial<RegionOptions> = {}): OpenRegion =>
  openRegion({
    seed: 1,
    startTime: Date.UTC(2026, 0, 1),
    processes: ["app"],
    record: true,
    system: { tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }] },
    ...more,
  });

/** Advances simulated time until the program finishes, for at most one minute. */
async function run<Result>(
  region: OpenRegion,
  program: (process: RegionProcess) => Promise<Result>,
): Promise<Result | undefined> {
  let result: Result | undefined;
  let isOver = false;
  void program(region.processes.get("app")!).then((value) => {
    result = value;
    isOver = true;
  });
  const limit = 60_000;
  do await new Promise(setImmediate);
  while (!isOver && region.advance(limit));
  return result;
}

const ask = (process: RegionProcess, wanted: RegionRequest): Promise<Response> =>
  new Promise((resolve) => process.send(wanted, resolve));
const wait = (process: RegionProcess, length: number): Promise<void> =>
  new Promise((resolve) => process.after(length, resolve));

const get = { kind: "get", key: "o-1", table: "orders", consistency: "strong" } as const;

test("an external program calls a simulated table, and its calls appear in the history", async (t) => {
  const region = open();
  t.like(await run(region, (process) => ask(process, get)), { kind: "done", units: 1 });
  t.like(region.history().operations, [{ kind: "get", process: "caller-app", outcome: "ok" }]);
});

test("the history records the old and new value of each item change", async (t) => {
  const tables = [{ name: "orders", capacity: { mode: "on-demand" }, documents: true }] as const;
  const region = open({ system: { tables } });
  const put = (state: string): RegionRequest => ({
    kind: "change-document",
    table: "orders",
    key: "o-1",
    change: { write: { kind: "put", item: { state: { S: state } } } },
    bytes: 10,
  });
  await run(region, async (process) => {
    await ask(process, put("new"));
    await ask(process, put("paid"));
  });
  const [first, second] = ["new", "paid"].map((S) => JSON.stringify({ state: { S } }));
  t.like(region.history().operations, [
    { kind: "put", argument: first, condition: { kind: "absent" } },
    { kind: "put", argument: second, condition: { kind: "equals", value: first } },
  ]);
});

test("a wait takes only simulated time and can be canceled", async (t) => {
  const took = await run(open(), async (process) => {
    const start = process.now();
    process.after(4_000, () => t.fail())();
    await Promise.all([wait(process, 5_000), wait(process, 1), wait(process, 5_000)]);
    return process.now() - start;
  });
  t.is(took, 5_000);
});

test("a request without a timely response is reported as a timeout", async (t) => {
  const region = open({ timeout: us(1) });
  const answer = await run(region, (process) => ask(process, get));
  t.like(answer, { kind: "failed", reason: "no-answer" });
  t.like(region.history().operations[0], { outcome: "info", error: "time-out" });
});

test("a crash cancels a process's calls without invoking their callbacks", async (t) => {
  const region = open({ faults: [crash({ machine: "app", from: ms(100), until: seconds(1) })] });
  t.is(await run(region, (process) => wait(process, 500).then(() => "told")), undefined);
  t.is(region.pendingCallCount, 0);
});

test("the same seed produces responses at the same times", async (t) => {
  const times = async (seed: number) => {
    const region = open({ seed });
    await run(region, async (process) => {
      for (let count = 0; count < 20; count += 1) await ask(process, get);
    });
    return region.history().operations.map(({ completed }) => completed);
  };
  t.deepEqual(await times(3), await times(3));
  t.notDeepEqual(await times(3), await times(4));
});
