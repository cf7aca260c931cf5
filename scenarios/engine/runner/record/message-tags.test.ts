import test from "ava";
import { scratchInMemory } from "../../../../sim/kernel/scratch.test-helper.ts";
import { tagMessages } from "./message-tags.ts";

test("a long run spills the request IDs of its messages, and reads them back", (t) => {
  const scratch = scratchInMemory(100_000);
  const tags = tagMessages(scratch);
  const events = [70_000, 131_071, 131_072, 140_000, 400_000, 400_001, 500_000];
  for (const [request, event] of events.entries())
    tags.observer.onMessage!({ message: { request }, event, from: "client-1" } as never);
  t.is(scratch.taken, 3 * 4 * 65_536);
  t.deepEqual(events.map(tags.read), [...events.keys()]);
  t.deepEqual([0, 70_001, 135_536, 300_000, 900_000].map(tags.read), [-1, -1, -1, -1, -1]);
});
