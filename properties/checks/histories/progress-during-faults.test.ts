import test from "ava";
import type { FaultPeriod, Operation } from "../../../sim/client/history.ts";
import { at, us } from "../../../sim/kernel/time.ts";
import { progressDuringFaults } from "./progress-during-faults.ts";

const ok = (invoked: number, fields = {}) =>
  ({
    kind: "put",
    process: "a",
    key: "x",
    invoked,
    completed: invoked + 1,
    outcome: "ok",
    ...fields,
  }) as Operation;
const failed = (invoked: number, error = "no-leader") => ok(invoked, { outcome: "fail", error });

const period: FaultPeriod = {
  from: at(us(0)),
  dueAt: 50,
  until: at(us(100)),
  failover: 10,
  recovery: 20,
  findPartition: ({ key }) => key,
  laggingFeeds: [],
};

for (const [title, verdict, operations, laggingFeeds = []] of [
  ["failures within the recovery time", "holds", [failed(10), failed(49), ok(60)]],
  ["a brief stall", "holds", [failed(50), failed(69), ok(70)]],
  ["a write in flight at the end", "holds", [ok(60), ok(99)]],
  ["a stall after a success", "broken", [ok(50), failed(60), failed(80), ok(85)]],
  ["a stall of one client", "broken", [failed(60), ok(65, { process: "b" }), failed(70)]],
  ["a stall of one partition", "broken", [failed(60), ok(65, { key: "y" }), failed(70)]],
  [
    "writes that only the healing serves",
    "broken",
    [ok(60, { completed: 101 }), ok(70, { completed: 101 })],
  ],
  ["an unfinished stall", "unknown", [ok(60), failed(70)]],
  ["only throttled writes", "unknown", [failed(60, "throttled"), failed(80, "throttled")]],
  ["a stopped GSI", "broken", [ok(60)], [{ name: "GSI", hasAdvanced: false }]],
  ["a slow GSI", "unknown", [ok(60)], [{ name: "GSI", hasAdvanced: true }]],
] as const) {
  test(`progress with ${title}: ${verdict}`, (t) => {
    const progress = { periods: [{ ...period, laggingFeeds }] };
    t.is(progressDuringFaults.check({ operations, progress }).verdict, verdict);
  });
}
