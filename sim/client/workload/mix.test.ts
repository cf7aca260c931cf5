import test from "ava";
import { createStreams } from "../../kernel/random/random.ts";
import { computeCounterFraction, createKindSampler, createMix } from "./mix.ts";

test("request types are drawn by their weights, which need not add up to 1", (t) => {
  const kindOf = createKindSampler(createMix({ get: 6, put: 3, delete: 1 }));
  const stream = createStreams(1)("mix.test");
  const u32 = (): number => stream.u32();
  const counts = new Map<string, number>();
  for (let draw = 0; draw < 100_000; draw += 1) {
    const kind = kindOf(u32);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  t.deepEqual([...counts.keys()].sort(), ["delete", "get", "put"]);
  t.true(Math.abs(counts.get("get")! - 60_000) < 600, `${counts.get("get")}`);
  t.true(Math.abs(counts.get("delete")! - 10_000) < 400, `${counts.get("delete")}`);
});

test("the largest and smallest random numbers both map to a request type", (t) => {
  const kindOf = createKindSampler(createMix({ get: 0.1, put: 0.2, update: 0.7 }));
  t.is(
    kindOf(() => 0),
    "get",
  );
  t.is(
    kindOf(() => 0xffff_ffff),
    "update",
  );
});

test("the fraction of counter keys equals the fraction of writes that are updates", (t) => {
  t.is(computeCounterFraction(createMix({ get: 1, put: 1 })), 0);
  t.is(computeCounterFraction(createMix({ get: 1, update: 1 })), 1);
  t.is(computeCounterFraction(createMix({ increment: 1, conditionalIncrement: 1, put: 2 })), 0.5);
  t.is(
    computeCounterFraction(createMix({ get: 1, conditionalUpdate: 1, put: 2, conditionalPut: 1 })),
    0.25,
  );
  t.is(computeCounterFraction(createMix({ get: 1, delete: 1 })), 0);
});

test("a mix without a positive weight is rejected", (t) => {
  t.throws(() => createMix({}), {
    message: "the request mix is empty: expected at least one weight above 0",
  });
  t.throws(() => createMix({ get: 1, put: -1 }), {
    message: "expected a weight of 0 or more for put, got -1",
  });
});
