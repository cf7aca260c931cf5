import test from "ava";
import { describeFaultBand, getFaultFamily } from "./fault-descriptions.ts";

const fault = (name: string, about: string) => ({ name, about, from: 0, until: 1 });

test("a fault is described together with its target", (t) => {
  t.is(describeFaultBand(fault("zone-outage", "a")), "All machines in the zone down: a");
  t.is(describeFaultBand(fault("packet-loss", "")), "Messages lost at random");
});

test("an unknown fault is described by its name", (t) => {
  t.is(describeFaultBand(fault("constructor", "b")), "constructor: b");
  t.is(getFaultFamily(fault("constructor", "b")), "other");
  t.is(getFaultFamily(fault("clock-drift", "b")), "clock");
});
