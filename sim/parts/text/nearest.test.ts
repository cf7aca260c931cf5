import test from "ava";
import { didYouMean, findNearestName, oneOf } from "./nearest.ts";

const names = ["healthy-day", "leader-crash", "leader-zone-outage"];

test("a misspelled name matches the intended name", (t) => {
  t.is(findNearestName("leader-zone-outge", names), "leader-zone-outage");
  t.is(findNearestName("Leader-Crash", names), "leader-crash");
  t.is(findNearestName("helthyday", names), "healthy-day");
});

test("a name matches without its prefix before the dot", (t) => {
  t.is(findNearestName("timeot", ["heartbeat", "client.timeout"]), "client.timeout");
});

test("a fragment matches the shortest name that contains it", (t) => {
  t.is(findNearestName("crash", names), "leader-crash");
  t.is(findNearestName("hot", ["hot-index-partition", "hot-partition"]), "hot-partition");
  t.is(findNearestName("leadr-zone", ["leader-crash", "leader-zone-outage"]), "leader-zone-outage");
  t.is(findNearestName("ea", names), undefined);
});

test("several words match the shortest name that has them, in any order", (t) => {
  const metrics = ["writeLatencyWithFailuresP99", "writeLatencyP99", "readLatencyP99"];
  for (const input of ["p99WriteLatency", "writeP99", "p99_write"])
    t.is(findNearestName(input, metrics), "writeLatencyP99");
  t.is(findNearestName("writeCost", metrics), undefined);
});

test("a name that is not close to any valid name has no match", (t) => {
  t.is(findNearestName("split", names), undefined);
  t.is(findNearestName("", names), undefined);
  t.is(findNearestName("x", []), undefined);
});

test("an error suggests the nearest name or lists all valid names", (t) => {
  t.is(didYouMean("healthyday", names), ": did you mean healthy-day?");
  t.is(didYouMean("split", names), ": expected healthy-day, leader-crash or leader-zone-outage");
});

test("a long list of names is abbreviated", (t) => {
  const many = Array.from({ length: 40 }, (_, index) => `setting-${index}`);
  t.is(oneOf(many), `one of 40 names, such as ${many.slice(0, 8).join(", ")}`);
  t.is(oneOf(["one"]), "one");
});
