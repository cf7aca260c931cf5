import test from "ava";
import { describeUnavailableZones } from "./place-names.ts";

test("a zone that is unavailable without faults is not unavailable until the fault ends", (t) => {
  const throttled = [{ zone: "a", access: "write", share: 0.5 }] as const;
  const down = [{ ...throttled[0], share: 1 }];
  t.is(
    describeUnavailableZones(throttled),
    "50\u00a0% of requests not served for writes until the fault ends",
  );
  t.is(
    describeUnavailableZones(throttled, throttled, throttled),
    "50\u00a0% of requests not served for writes",
  );
  t.is(
    describeUnavailableZones(down, down, throttled),
    "unavailable for writes until the fault ends",
  );
});
