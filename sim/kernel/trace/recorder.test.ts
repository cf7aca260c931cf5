import test from "ava";
import { Recorder } from "./recorder.ts";
import { noIndex, traceCodes } from "./trace.ts";

const printOf = (role: number, peer: number): string => {
  const recorder = new Recorder(false);
  recorder.record(1, traceCodes.message, role, peer, 0, 0);
  return recorder.fingerprint.hex();
};

test("a fingerprint distinguishes roles up to the highest index that a trace supports", (t) => {
  const indices = [0, 1, 0x7fff, 0x8000, 0x8001, noIndex - 1, noIndex];
  const prints = indices.flatMap((role) => indices.map((peer) => printOf(role, peer)));
  t.is(new Set(prints).size, indices.length * indices.length);
});

test("a trace includes the names of roles that were added after it was created", (t) => {
  const recorder = new Recorder(true);
  recorder.roles.push("a");
  recorder.record(1, traceCodes.start, 0, noIndex, recorder.labels.of("kind"), 0);
  recorder.record(2, traceCodes.start, 1, noIndex, recorder.labels.of("kind"), 0);
  recorder.roles.push("b");
  const roles = [...recorder.trace!.records()].map(({ role }) => role);
  t.deepEqual(roles, ["a", "b"]);
});
