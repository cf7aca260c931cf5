import test from "ava";
import { scratchInMemory } from "./scratch.test-helper.ts";
import { Trace } from "./trace/trace.ts";

test("a trace that is mostly spilled to scratch storage has the same records", (t) => {
  const scratch = scratchInMemory(1);
  const [held, long] = [new Trace([], []), new Trace([], [], scratch)];
  const count = 200_000;
  for (let index = 0; index < count; index += 1) {
    for (const trace of [held, long]) {
      trace.append(index * 3, index % 16, index % 7, index % 5, index % 11, index);
    }
  }
  t.true(scratch.taken > 0);
  for (const index of [0, 65_535, 65_536, 131_071, 7, 150_000, count - 1]) {
    t.deepEqual(long.row(index), held.row(index));
  }
  const from = 65_530;
  const [one, other] = [held.records(from), long.records(from)];
  for (let index = 0; index < 100; index += 1) t.deepEqual(other.next(), one.next());
});

test("lookup by time works in a long trace, whether in memory or spilled", (t) => {
  const trace = new Trace([], [], scratchInMemory(1));
  const count = 200_000;
  // Three records at each instant.
  for (let index = 0; index < count; index += 1) {
    trace.append(Math.floor(index / 3) * 10, index % 16, 0, 0, 0, 0);
  }
  const events = (index: number) =>
    Array.from({ length: index }, (_, each) => each % 16).filter((kind) => kind < 8).length;
  for (const index of [0, 3, 65_535, 65_538, 131_073, 150_000, 199_998]) {
    const time = Math.floor(index / 3) * 10;
    t.is(trace.indexAt(time), index - (index % 3));
    t.is(trace.indexAt(time - 1), index - (index % 3));
    const [first] = trace.records(index);
    t.is(first!.time, time);
    if (first!.event !== undefined) t.is(first!.event, events(index));
  }
  t.is(trace.indexAt(1e9), count);
  t.is(new Trace([], []).indexAt(5), 0);
});
