import test from "ava";
import { noCause, noIndex, Trace, traceCodes } from "../../sim/kernel/trace/trace.ts";
import { findFirstDifference } from "../../sim/kernel/trace/trace-text.ts";
import { decodeTraceFile, encodeTraceFile } from "./trace-file.ts";

function traceOf(label: string): Trace {
  const trace = new Trace(["storage-a"], [label]);
  trace.append(10, traceCodes.timer, 0, noIndex, 0, noCause);
  return trace;
}

const bytesOf = (...names: readonly string[]): Buffer =>
  Buffer.concat(
    [...encodeTraceFile(names.map((name) => ({ name, trace: traceOf(name) })))].map((piece) =>
      Buffer.from(piece),
    ),
  );

test("traces survive a round trip with their case names", (t) => {
  const read = decodeTraceFile(bytesOf("one", "two\n"));
  t.deepEqual(
    read.map(({ name }) => name),
    ["one", "two\n"],
  );
  t.is(findFirstDifference(read[0]!.trace, traceOf("one")), undefined);
  t.not(findFirstDifference(read[0]!.trace, traceOf("two")), undefined);
});

test("a truncated, extended or modified file is rejected", (t) => {
  const whole = bytesOf("one", "two");
  const altered = Buffer.from(whole);
  altered[altered.length - 12]! ^= 1;
  const wrong = [
    whole.subarray(0, -1),
    Buffer.concat([whole, whole]),
    altered,
    Buffer.of(),
    Buffer.from("x"),
  ];
  for (const bytes of wrong) t.throws(() => decodeTraceFile(bytes), { instanceOf: RangeError });
});
