import test from "ava";
import { EffectBuffer } from "../../kernel/effect-buffer.ts";
import type { Address } from "../../kernel/role.ts";
import { replicaSet } from "./replica-set.test-helper.ts";
import { reviewSyncSource } from "./sync-source-selection.ts";

/** Returns the source that `b` chooses if it replicates from `c`, and the others from `sources`. */
function review(sources: Readonly<Record<string, string>>) {
  const set = replicaSet({ a: {}, b: {}, c: {}, d: {}, e: {} });
  set.run(10);
  const state = set.state("b");
  Object.assign(state, { source: "c" });
  for (const [peer, source] of Object.entries(sources))
    Object.assign(state.peers.get(peer as Address)!, { source });
  reviewSyncSource(state, new EffectBuffer());
  return state.source as string;
}

test("a secondary stays in a chain that leads to the primary", (t) => {
  t.is(review({ c: "d", d: "a" }), "c");
});

test("a secondary returns to the primary from a cycle of any length", (t) => {
  t.is(review({ c: "b" }), "a");
  t.is(review({ c: "d", d: "b" }), "a");
  t.is(review({ c: "d", d: "e", e: "b" }), "a");
});
