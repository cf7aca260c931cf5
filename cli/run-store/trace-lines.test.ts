import test from "ava";
import { decodeLines } from "../../properties/export/text-writer.ts";
import { noCause, noIndex, Trace, traceCodes } from "../../sim/kernel/trace/trace.ts";
import { type CaseTrace, traceLines } from "./trace-lines.ts";

/** Creates a trace in which a timer of storage-a fires every 10 µs. */
function createTimerTrace(count: number, windows: CaseTrace["windows"] = []): CaseTrace {
  const trace = new Trace(["storage-a"], ["tick"]);
  for (let index = 0; index < count; index += 1) {
    trace.append(index * 10, traceCodes.timer, 0, noIndex, 0, index === 0 ? noCause : index - 1);
  }
  return { name: "dynamodb", trace, windows };
}

const parsed = (cases: readonly CaseTrace[], most: number): Record<string, unknown>[] =>
  [...decodeLines(traceLines(cases, most))].map(
    (line) => JSON.parse(line) as Record<string, unknown>,
  );

test("every record is one line, after a header line with the counts", (t) => {
  const [first, ...rest] = parsed([createTimerTrace(2)], 10);
  t.deepEqual(first, {
    records: 2,
    shown: 2,
    leftOut: 0,
    cases: [{ case: "dynamodb", records: 2, shown: 2 }],
  });
  t.deepEqual(rest[1], {
    case: "dynamodb",
    event: 1,
    time: 10,
    kind: "timer",
    role: "storage-a",
    label: "tick",
    cause: 0,
  });
});

test("records over the limit are counted, and records inside a window are kept", (t) => {
  const [first, ...rest] = parsed([createTimerTrace(100, [{ from: 900, until: 920 }])], 5);
  t.like(first, { records: 100, shown: 5, leftOut: 95 });
  t.deepEqual(
    rest.map(({ time }) => time),
    [0, 10, 900, 910, 920],
  );
});

test("windows are truncated if they alone exceed the limit", (t) => {
  const [first, ...rest] = parsed([createTimerTrace(100, [{ from: 0, until: 990 }])], 3);
  t.like(first, { shown: 3, leftOut: 97 });
  t.is(rest.length, 3);
});

test("several cases share one file and one total count", (t) => {
  const [first, ...rest] = parsed(
    [createTimerTrace(3), { ...createTimerTrace(4), name: "other" }],
    2,
  );
  t.like(first, { records: 7, shown: 4, leftOut: 3 });
  t.deepEqual(
    rest.map((record) => record.case),
    ["dynamodb", "dynamodb", "other", "other"],
  );
});
