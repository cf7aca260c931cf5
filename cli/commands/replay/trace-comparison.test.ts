import test from "ava";
import {
  noCause,
  noIndex,
  Trace,
  type TraceKind,
  traceCodes,
} from "../../../sim/kernel/trace/trace.ts";
import { findEventDifference } from "./trace-comparison.ts";

/** Builds a trace from a text such as "timer a, mark b". */
function parseTrace(text: string): Trace {
  const records = text.split(", ").map((record) => record.split(" ") as [TraceKind, string]);
  const labels = [...new Set(records.map(([, label]) => label))];
  const trace = new Trace(["server"], labels);
  for (const [kind, label] of records)
    trace.append(0, traceCodes[kind], 0, noIndex, labels.indexOf(label), noCause);
  return trace;
}

for (const [change, stored, rerun, isSame] of [
  ["a renamed timer", "timer a, timer a", "timer b, timer b", true],
  ["a new coverage mark", "timer a, timer b", "timer a, mark m, timer b", true],
  ["a timer renamed only once", "timer a, timer a", "timer b, timer a", false],
  ["one timer split in two", "timer a, timer a", "timer b, timer c", false],
  ["two timers merged", "timer a, timer b", "timer c, timer c", false],
  ["two timers swapped", "timer a, timer b", "timer b, timer a", false],
  ["a crash of another machine", "crash a", "crash b", false],
  ["an added event", "timer a", "timer a, timer a", false],
  ["a missing event", "timer a, timer a", "timer a", false],
] as const) {
  test(`between versions, ${change} is ${isSame ? "no" : "a"} difference`, (t) => {
    const found = findEventDifference("case", parseTrace(stored), parseTrace(rerun), new Map());
    t.is(found === undefined, isSame);
  });
}
