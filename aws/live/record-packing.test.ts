import test from "ava";
import { packing } from "./record-packing.ts";

test("packed records are smaller and unpack to the same data", (t) => {
  const records = Array.from({ length: 100 }, (_, index) => ({ key: `größe-${index}` }));
  const packed = packing.pack(records);
  t.true(packed.length < JSON.stringify(records).length / 2);
  t.deepEqual(packing.unpack(packed), records);
});
