import test from "ava";
import type { LocalTime } from "../../../../kernel/time.ts";
import { seconds } from "../../../../kernel/time.ts";
import { itemKey } from "../../../../parts/items/primary-key.ts";
import type { StreamRecord } from "../messages.ts";
import { getCompletedRecords } from "./apply.ts";
import { applyEventFilter, shouldWaitForMore } from "./batch-selection.ts";
import type { ConsumerSpec } from "./spec.ts";
import type { ConsumerState, ShardReader } from "./state.ts";

const consumer = (spec: Partial<ConsumerSpec>): ConsumerState =>
  ({ setup: { spec } }) as unknown as ConsumerState;
const reading = (): ShardReader => ({}) as ShardReader;
const change = (key: string, more: Partial<StreamRecord> = {}): StreamRecord =>
  ({ key: itemKey(key), event: "INSERT", ...more }) as StreamRecord;
const time = (second: number): LocalTime => seconds(second) as unknown as LocalTime;

const sized = (length: number, bytes = 100) =>
  Array.from({ length }, () => ({ bytes }) as StreamRecord);

test("records are held until the batch is full or the window ends", (t) => {
  const state = consumer({ batch: 3, window: seconds(5) });
  const shard = reading();
  t.true(shouldWaitForMore(state, shard, sized(1), time(10)));
  t.true(shouldWaitForMore(state, shard, sized(2), time(14)));
  t.false(shouldWaitForMore(state, shard, sized(2, 3 * 1_048_576), time(14)), "6 MB");
  t.false(shouldWaitForMore(state, shard, sized(3), time(14)));
  t.false(shouldWaitForMore(state, shard, sized(2), time(15)));
  t.false(shouldWaitForMore(consumer({}), reading(), sized(1), time(10)));
});

test("a filter passes only the event types that it names", (t) => {
  const gone = change("a", { event: "REMOVE" });
  const expired = change("b", { event: "REMOVE", byService: true });
  const all = [change("c"), gone, expired];
  const passed = (only: NonNullable<ConsumerSpec["only"]>) =>
    applyEventFilter(consumer({ only }), all);
  t.deepEqual(passed("remove"), [gone, expired]);
  t.deepEqual(passed("expired"), [expired]);
  t.deepEqual(passed("modify"), []);
});

test("code that reports a partial batch failure completes the records before the failure", (t) => {
  const all = ["a", "b", "c"].map((key) => change(key));
  t.is(getCompletedRecords(consumer({ partial: true, poison: "c" }), all).length, 2);
  t.is(getCompletedRecords(consumer({ partial: true, poison: "a" }), all).length, 3);
  t.is(getCompletedRecords(consumer({ poison: "c" }), all).length, 3);
});
