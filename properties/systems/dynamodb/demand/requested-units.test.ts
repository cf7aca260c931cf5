import test from "ava";
import type { Operation } from "../../../../sim/client/history.ts";
import { type ItemAccess, listDemandWindows, measureDemand } from "./requested-units.ts";

const measure = (...accesses: readonly Partial<ItemAccess>[]) =>
  measureDemand(
    accesses.map((each) => ({ attempt: 0, invoked: 0, ...each }) as ItemAccess),
    [{ from: 0, until: 1e6 }],
  );

test("a throttled scan is priced like other scans, and is unknown without one", (t) => {
  const get = { kind: "get", units: 1 } as const;
  t.is(measure(get, { kind: "scan" }, { kind: "scan", attempt: 1, units: 100 }), 101);
  t.is(measure(get, { kind: "scan" }), undefined);
});

test("a throttled write is priced by its own size", (t) => {
  t.is(measure({ kind: "put", bytes: 100, units: 1 }, { kind: "put", bytes: 20_480 }), 21);
});

test("neither the time between bursts nor late retries dilute the demand", (t) => {
  const attempts = [0, 4e6, 20e6].flatMap((start) =>
    Array.from({ length: 100 }, (_, index) => {
      const attempt = index < 50 ? 0 : 1;
      return { kind: "put", bytes: 2_048, attempt, invoked: start + index * 20e3 } as Operation;
    }),
  );
  t.is(measureDemand(attempts, listDemandWindows(attempts)), 2 * 50);
});
