import test from "ava";
import type { World } from "../../contracts/property.ts";
import { atMost } from "./at-most.ts";

const world: World = {
  now: 0 as World["now"],
  instancesOf: () => [],
  at: () => undefined,
  traffic: () => ({ sent: 0, copied: 0, delivered: 0, dropped: 0, inFlight: 0 }),
};

const property = atMost("election-won", 1, "Nobody is elected twice.");

test("holds at the limit and is broken by one more mark", (t) => {
  t.is(property.check(world, new Map([["election-won", 1]])).verdict, "holds");
  const finding = property.check(world, new Map([["election-won", 2]]));
  t.is(finding.verdict, "broken");
  t.is(finding.reason, '"election-won" happened 2 times, expected at most 1');
});

test("an absent mark reports all other marks as checked", (t) => {
  const finding = property.check(world, new Map([["write-refused", 12]]));
  t.is(finding.verdict, "holds");
  t.is(finding.checked, 12);
});
