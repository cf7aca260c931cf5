import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import {
  compareHashes,
  emptyTree,
  getLeafIndex,
  hashAt,
  type MerkleTree,
  rehash,
  rootIndex,
} from "./merkle-tree.ts";

function treeOf(entries: readonly (readonly [position: number, hash: number])[]): MerkleTree {
  const tree = emptyTree(6);
  for (const [position, hash] of entries) rehash(tree, getLeafIndex(tree, position), 0, hash);
  return tree;
}

/**
 * Exchanges hashes between two trees, as over a network. Returns the differing leaves and the
 * number of hashes sent.
 */
function difference(one: MerkleTree, other: MerkleTree) {
  let sent = [{ place: rootIndex, hash: hashAt(one, rootIndex) }];
  let hashes = 0;
  const leaves: number[] = [];
  for (let turn = 0; sent.length > 0; turn += 1) {
    hashes += sent.length;
    const found = compareHashes(turn % 2 === 0 ? other : one, sent);
    leaves.push(...found.leaves);
    sent = [...found.children];
  }
  return { leaves, hashes };
}

const entries = fc.uniqueArray(fc.tuple(fc.nat(10_000), fc.integer({ min: 1, max: 2 ** 31 - 1 })), {
  selector: ([position]) => position,
  maxLength: 60,
});

testProp(
  "the order of entries makes no difference, and what is taken out is gone",
  [entries],
  (t, list) => {
    const tree = treeOf(list);
    t.deepEqual(treeOf([...list].reverse()).hashes.get(rootIndex), tree.hashes.get(rootIndex));
    t.deepEqual(difference(tree, treeOf([...list].reverse())).hashes, 1);
    for (const [position, hash] of list) rehash(tree, getLeafIndex(tree, position), hash, 0);
    t.is(tree.hashes.size, 0);
  },
);

testProp("exactly the leaves that differ are found", [entries, entries], (t, shared, extra) => {
  const known = new Set(shared.map(([position]) => position));
  const more = extra.filter(([position]) => !known.has(position));
  const [one, other] = [treeOf(shared), treeOf([...shared, ...more])];
  const expected = Array.from({ length: 64 }, (_, index) => 64 + index).filter(
    (leaf) => hashAt(one, leaf) !== hashAt(other, leaf),
  );
  t.deepEqual(
    difference(one, other).leaves.sort((left, right) => left - right),
    expected,
  );
});

test("finding one difference among 1,000 entries takes two hashes per level", (t) => {
  const all = Array.from({ length: 1_000 }, (_, index) => [index, index + 1] as const);
  t.deepEqual(difference(treeOf(all), treeOf(all.with(77, [77, 5]))), {
    leaves: [64 + 13],
    hashes: 1 + 2 * 6,
  });
});
