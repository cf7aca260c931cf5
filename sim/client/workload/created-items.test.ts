import test from "ava";
import { createStreams } from "../../kernel/random/random.ts";
import { type CreatedItems, pickCreatedItem, rememberCreatedItem } from "./created-items.ts";

test("recent items are remembered and the oldest are forgotten", (t) => {
  const made: CreatedItems = [];
  for (let sort = 0; sort < 100; sort += 1)
    rememberCreatedItem(made, { key: "k", sort, counter: false });
  t.is(made.length, 64);
  t.is(made[0]?.sort, 36);
  t.is(made.at(-1)?.sort, 99);
});

test("counters and other items are picked separately, and an empty list gives nothing", (t) => {
  const stream = createStreams(1)("made");
  const u32 = (): number => stream.u32();
  t.is(pickCreatedItem(undefined, false, u32), undefined);
  const made: CreatedItems = [];
  for (let sort = 0; sort < 8; sort += 1)
    rememberCreatedItem(made, { key: "k", sort, counter: sort > 5 });
  const recalled = Array.from({ length: 60 }, () => pickCreatedItem(made, true, u32)?.sort);
  t.deepEqual([...new Set(recalled)].sort(), [6, 7]);
});
