import test from "ava";
import { listNotableLags } from "../facts/notable-lags.ts";

const writes = { acknowledged: 36, checked: 36, losses: [] };
const percentiles = { p10: 4.6e6, p50: 8e6, p99: 12.7e6, max: 12.7e6 };
const lag = { kind: "region", count: 36, maxFrom: 1e6, ...percentiles } as const;

test("a lag is notable even if its fault covers most of the run, but a steady one is not", (t) => {
  const delayed = { ...lag, fault: { label: "outage", from: 1e6 } };
  t.deepEqual(listNotableLags({ writes, lags: [lag, delayed] }), [delayed]);
});
