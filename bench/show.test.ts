import test from "ava";
import type { BenchmarkResult } from "./benchmark.ts";
import { formatResultsJson, parseResultsJson, readMachineInfo } from "./show.ts";

test("benchmark results survive a JSON round trip", (t) => {
  const figures: BenchmarkResult[] = [
    { name: "plain", value: 1.5, unit: "s", repetitions: 2, notes: [] },
    {
      name: "whole",
      value: 3,
      unit: "MB",
      ratio: 0.5,
      ratioTo: "another",
      atReference: 6,
      goal: { of: "ratio", atLeast: 0.6 },
      repetitions: 1,
      notes: ["seen"],
    },
  ];
  t.like(parseResultsJson(formatResultsJson(readMachineInfo(), figures)), figures);
});
