import test from "ava";
import { createStreams } from "../../../../sim/kernel/random/random.ts";
import { areDisjoint, type KeyRange } from "../../../../sim/parts/items/key-range.ts";
import { RangeIndex } from "./range-index.ts";

test("finds the same overlaps as a comparison with every entry", (t) => {
  const random = createStreams(1)("ranges");
  const index = new RangeIndex<{ id: number; range: KeyRange }>();
  const entries: { id: number; range: KeyRange }[] = [];
  const drawKey = () => ["", ..."abcdefgh"][random.below(9)]!;
  for (let id = 0; id < 500; id += 1) {
    if (entries.length > 6) index.delete(entries.splice(random.below(entries.length), 1)[0]!);
    const range = { from: drawKey(), to: random.below(8) === 0 ? undefined : drawKey() };
    const entry = { id, range };
    t.deepEqual(
      index.add(entry).sort((left, right) => left.id - right.id),
      entries.filter((other) => !areDisjoint(other.range, range)),
    );
    entries.push(entry);
  }
});
