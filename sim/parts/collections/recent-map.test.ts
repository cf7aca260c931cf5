import test from "ava";
import { RecentMap } from "./recent-map.ts";

test("the newest entries are kept, up to twice the capacity", (t) => {
  const map = new RecentMap<number, number>(10);
  for (let key = 0; key < 100; key += 1) {
    map.set(key, key);
    const known = Array.from({ length: key + 1 }, (_, each) => each).filter(
      (each) => map.get(each) !== undefined,
    );
    t.true(known.length >= Math.min(key + 1, 10) && known.length <= 20);
    t.is(known.at(-1)! - known[0]!, known.length - 1);
  }
});
