import test from "ava";
import type { RequestId, Scan } from "../../../client/operation.ts";
import { wholeRange, whyNotCovering } from "../../../parts/key-range.ts";
import { byIndex } from "./request-router.ts";
import { wantedRange } from "./requests.ts";

const scan: Scan = {
  kind: "scan",
  request: 1 as RequestId,
  table: "orders",
  key: "",
  consistency: "eventual",
  limit: undefined,
  startAfter: undefined,
};

test("segments of a scan cover the table, without a gap and each item once", (t) => {
  for (const length of [1, 2, 3, 7, 1_000]) {
    const parts = Array.from({ length }, (_, index) =>
      wantedRange({ ...scan, segment: { index, of: length } }),
    );
    t.is(whyNotCovering(parts, wholeRange), undefined, `${length} segments`);
  }
});

test("a scan by an index goes where its queries go", (t) => {
  const capacity = { mode: "on-demand" } as const;
  const indexes = [{ name: "by-date", key: "date" }, { name: "by-size", kind: "local" } as const];
  const tables = new Map([["orders", { name: "orders", capacity, indexes }]]);
  const routed = (request: Scan) => byIndex({ tables } as never, request, 0 as never);
  t.deepEqual(routed({ ...scan, index: "by-date" }), { ...scan, table: "orders/by-date" });
  t.deepEqual(routed({ ...scan, index: "by-size" }), { ...scan, index: "by-size" });
  t.is(routed({ ...scan, index: "by-date", consistency: "strong" }), undefined);
  t.is(routed({ ...scan, index: "by-name" }), undefined);
});
