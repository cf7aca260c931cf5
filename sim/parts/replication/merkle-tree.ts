/**
 * Merkle trees (Merkle 1987), which let two replicas find their differences without transferring
 * equal data. Each leaf covers a bucket of entries.
 */

/** A sparse tree in plain data. A missing node has hash 0, as does an empty bucket. */
export interface MerkleTree {
  /** The number of levels below the root. There are 2^depth leaves. */
  readonly depth: number;
  /** Hashes by node index. The root is 1, and the children of node n are 2n and 2n + 1. */
  readonly hashes: Map<number, number>;
}

export interface NodeHash {
  /** The node's index in the tree. */
  readonly place: number;
  readonly hash: number;
}

export const emptyTree = (depth: number): MerkleTree => ({ depth, hashes: new Map() });

/** Returns the number of leaves, which is also the index of the first leaf. */
const countLeaves = (depth: number): number => 1 << depth;

export const rootIndex = 1;

export const hashAt = ({ hashes }: MerkleTree, nodeIndex: number): number =>
  hashes.get(nodeIndex) ?? 0;

/**
 * Returns the leaf index for an entry at this ring position. Adjacent positions map to different
 * leaves.
 */
export const getLeafIndex = ({ depth }: MerkleTree, position: number): number =>
  countLeaves(depth) + (position % countLeaves(depth));

/**
 * Updates the tree after the hash of one entry in `leaf` changes from `before` to `now`. A hash of
 * 0 means no entry.
 */
export function rehash(tree: MerkleTree, leaf: number, before: number, now: number): void {
  const { hashes } = tree;
  let nodeIndex = leaf;
  // XOR makes the leaf hash independent of the order in which entries were added.
  let hash = hashAt(tree, leaf) ^ before ^ now;
  setHash(hashes, nodeIndex, hash);
  while (nodeIndex > rootIndex) {
    const sibling = hashAt(tree, nodeIndex ^ 1);
    hash = (nodeIndex & 1) === 0 ? combineHashes(hash, sibling) : combineHashes(sibling, hash);
    nodeIndex >>>= 1;
    setHash(hashes, nodeIndex, hash);
  }
}

function setHash(hashes: Map<number, number>, nodeIndex: number, hash: number): void {
  if (hash === 0) hashes.delete(nodeIndex);
  else hashes.set(nodeIndex, hash);
}

/** Combines two child hashes. The result is 0 only if both are 0, except with probability 2^-32. */
function combineHashes(left: number, right: number): number {
  if (left === 0 && right === 0) return 0;
  let hash = Math.imul(left ^ 0x9e3779b9, 0x85ebca6b) ^ (left >>> 15);
  hash = Math.imul(hash ^ right, 0xc2b2ae35) ^ (hash >>> 13);
  return Math.imul(hash ^ (hash >>> 16), 0x27d4eb2f) | 0;
}

/**
 * Compares the peer's hashes with this tree. For the nodes that differ, returns the child hashes to
 * send back and the leaves whose entries must be compared individually.
 */
export function compareHashes(
  tree: MerkleTree,
  peerHashes: readonly NodeHash[],
): { readonly children: readonly NodeHash[]; readonly leaves: readonly number[] } {
  const differingNodes = peerHashes
    .filter(({ place: nodeIndex, hash }) => hash !== hashAt(tree, nodeIndex))
    .map(({ place: nodeIndex }) => nodeIndex);
  const isLeaf = (nodeIndex: number): boolean => nodeIndex >= countLeaves(tree.depth);
  return {
    leaves: differingNodes.filter(isLeaf),
    children: differingNodes
      .filter((nodeIndex) => !isLeaf(nodeIndex))
      .flatMap((nodeIndex) => [2 * nodeIndex, 2 * nodeIndex + 1])
      .map((nodeIndex) => ({ place: nodeIndex, hash: hashAt(tree, nodeIndex) })),
  };
}
