import test from "ava";
import { Dependencies, excludeAdjacentRw, rw } from "./graph/dependency-graph.ts";
import { decideSnapshotOrder } from "./snapshot-order.ts";

/** Decides for two writers of one key. In each pair, the first missed a write of the second. */
function decide(...missedWrites: readonly (readonly [number, number])[]) {
  const graph = new Dependencies(2);
  for (const [reader, writer] of missedWrites) graph.add(reader, writer, rw, 0, 0);
  const budget = { steps: 1_000, words: 1_000 };
  return decideSnapshotOrder(excludeAdjacentRw(graph.digraph()), [[0, 1]], budget);
}

test("two writers of a key violate snapshot isolation only if each missed the other", (t) => {
  t.is(decide(), "holds");
  t.is(decide([0, 1]), "holds");
  t.is(decide([0, 1], [1, 0]), "broken");
});
