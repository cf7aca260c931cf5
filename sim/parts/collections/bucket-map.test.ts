import { fc, testProp } from "@fast-check/ava";
import { emptyBucketMap, insert, lookUp } from "./bucket-map.ts";

const steps = fc.array(fc.tuple(fc.boolean(), fc.string({ maxLength: 3 }), fc.nat()), {
  maxLength: 200,
});

testProp("a bucket map agrees with a plain Map", [steps], (t, all) => {
  const map = emptyBucketMap<number>();
  const plain = new Map<string, number>();
  for (const [isInsert, key, value] of all) {
    if (isInsert) insert(map, key, value);
    if (isInsert) plain.set(key, value);
    t.is(lookUp(map, key), plain.get(key));
  }
  t.is(map.size, plain.size);
});
