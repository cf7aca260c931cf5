import test from "ava";
import type { Address } from "../kernel/role.ts";
import { type LocalTime, seconds } from "../kernel/time.ts";
import { type EntryUser, recordEntryResponse, selectEntry } from "./entry-failover.ts";

test("a client skips silent entry points, and returns when its own passes a health check", (t) => {
  const [a, b, c] = ["a", "b", "c"] as [Address, Address, Address];
  const entryFailover = {
    healthCheck: { after: seconds(3), interval: seconds(1) },
    alternatives: { a: [b, c] },
  };
  const user: EntryUser = { setup: { entryFailover } };
  const checked: Address[] = [];
  const select = (second: number) =>
    selectEntry(user, a, (second * 1e6) as LocalTime, { send: (to) => void checked.push(to) });
  t.deepEqual([0, 2, 3, 3.5, 6].map(select), [a, a, b, b, c]);
  t.deepEqual(checked, [a, a]);
  recordEntryResponse(user, c);
  t.is(select(60), c);
  recordEntryResponse(user, a);
  t.is(select(70), a);
});
