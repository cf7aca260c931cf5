import test from "ava";
import { formatContext, parseContext, type Version } from "./versions.ts";

const version = (node: string, count: number): Version => ({
  node,
  count,
  bytes: 100,
  at: 0 as Version["at"],
  value: "v",
  clock: [{ node, count, at: 2_500 }],
});

test("a context round-trips, even if node names contain spaces", (t) => {
  const text = formatContext([version("rack 1", 7)], "rack 2" as never);
  t.deepEqual(parseContext(text), {
    clock: [{ node: "rack 1", count: 7, at: 2_500 }],
    fastest: "rack 2",
  });
  t.deepEqual(parseContext(formatContext([])), { clock: [], fastest: undefined });
});
