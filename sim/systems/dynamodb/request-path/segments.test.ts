import test from "ava";
import { findCoverageError, wholeRange } from "../../../parts/items/key-range.ts";
import type { RequestId, Scan } from "../../../parts/requests/operation.ts";
import { resolveIndexRequest } from "./index-requests.ts";
import { getFullRequestRange } from "./requests.ts";

const scan: Scan = {
  kind: "scan",
  request: 1 as RequestId,
  table: "orders",
  key: "",
  consistency: "eventual",
  limit: undefined,
  startAfter: undefined,
};

test("the segments of a parallel scan cover each item exactly once", (t) => {
  for (const length of [1, 2, 3, 7, 1_000]) {
    const parts = Array.from({ length }, (_, index) =>
      getFullRequestRange({ ...scan, segment: { index, of: length } }),
    );
    t.is(findCoverageError(parts, wholeRange), undefined, `${length} segments`);
  }
});

test("an index scan is routed like an index query", (t) => {
  const capacity = { mode: "on-demand" } as const;
  const indexes = [{ name: "by-date", key: "date" }, { name: "by-size", kind: "local" } as const];
  const tables = new Map([["orders", { name: "orders", capacity, indexes }]]);
  const routed = (request: Scan) => resolveIndexRequest({ tables } as never, request, 0 as never);
  t.deepEqual(routed({ ...scan, index: "by-date" }), { ...scan, table: "orders/by-date" });
  t.deepEqual(routed({ ...scan, index: "by-size" }), { ...scan, index: "by-size" });
  t.is(routed({ ...scan, index: "by-date", consistency: "strong" }), undefined);
  t.is(routed({ ...scan, index: "by-name" }), undefined);
});
