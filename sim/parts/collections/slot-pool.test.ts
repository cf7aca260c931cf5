import test from "ava";
import { acquireSlot, createSlotPool, releaseSlot } from "./slot-pool.ts";

test("a released slot is reused, and no two items share a slot", (t) => {
  const places = createSlotPool<string>();
  t.deepEqual(
    ["a", "b", "c"].map((thing) => acquireSlot(places, thing)),
    [0, 1, 2],
  );
  releaseSlot(places, 1);
  releaseSlot(places, 1);
  t.is(acquireSlot(places, "d"), 1);
  t.is(acquireSlot(places, "e"), 3);
  t.deepEqual([...places.taken.values()].sort(), ["a", "c", "d", "e"]);
});
