import test from "ava";
import { describeFaultBand, getFaultFamily } from "./fault-descriptions.ts";

const stored = { name: "zone-outage", about: "a", from: 0, until: 1 };
const readWording = [describeFaultBand, getFaultFamily];

test("a fault's wording comes from its band", (t) => {
  const band = { ...stored, summary: "zone a was down", label: "zone outage", family: "kill" };
  t.deepEqual(
    readWording.map((read) => read(band)),
    ["zone a was down", "kill"],
  );
});

test("a band stored before version 0.3.0 is described by its kind and target", (t) => {
  t.deepEqual(
    readWording.map((read) => read(stored)),
    ["zone-outage a", "other"],
  );
});
