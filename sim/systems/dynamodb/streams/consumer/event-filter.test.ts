import test from "ava";
import { itemKey } from "../../../../parts/items/primary-key.ts";
import type { StreamRecord } from "../messages.ts";
import { applyEventFilter } from "./event-filter.ts";
import type { ConsumerSpec } from "./spec.ts";
import type { ConsumerState } from "./state.ts";

const consumer = (spec: Partial<ConsumerSpec>): ConsumerState =>
  ({ setup: { spec } }) as unknown as ConsumerState;
const change = (key: string, more: Partial<StreamRecord> = {}): StreamRecord =>
  ({ key: itemKey(key), event: "INSERT", ...more }) as StreamRecord;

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
