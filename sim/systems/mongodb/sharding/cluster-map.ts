/**
 * The cluster map assigns ranges of shard key hashes to shards. The config servers store it as a
 * document, shards keep a copy in their oplogs, and routers cache it. A shard rejects a request
 * that was routed with a stale map.
 */

import type { KeyRange } from "../../../parts/items/key-range.ts";
import { evenRanges } from "../../../parts/items/key-range.ts";

/** A range of hashes that extends to the start of the next chunk. */
interface Chunk {
  readonly from: string;
  readonly shard: string;
}

interface ShardVersion {
  /** The map version at which the shard's ranges last changed. */
  readonly version: number;
  /** The term of the shard's latest primary that has requested the map. */
  readonly term: number;
}

/**
 * A range migration between two shards. The donor owns the range until the recipient has all of its
 * documents.
 */
export interface Move {
  /** The version of the map that started the migration. */
  readonly id: number;
  readonly from: string;
  /** The end of the chunk. The migration may move only part of it. */
  readonly to: string | undefined;
  readonly donor: string;
  readonly recipient: string;
}

export interface ClusterMap {
  /** Increases with each change. */
  readonly version: number;
  readonly chunks: readonly Chunk[];
  readonly shards: Readonly<Record<string, ShardVersion>>;
  readonly moves: readonly Move[];
}

/** The name of the document that holds the map, on config servers and on shards. */
export const mapDocumentName = "config.chunks";

/** Creates the initial map, dividing the hash space equally among the shards with data. */
export function createInitialMap(
  shards: readonly string[],
  shardsWithData = shards.length,
): ClusterMap {
  const chunks = evenRanges(shardsWithData).map(({ from }, index) => ({
    from,
    shard: shards[index]!,
  }));
  return {
    version: 1,
    chunks,
    shards: Object.fromEntries(
      shards.map((name, index) => [name, { version: index < shardsWithData ? 1 : 0, term: 0 }]),
    ),
    moves: [],
  };
}

/** Returns the shard that owns a hash. Any string that starts with the hash also works. */
export function findShardForHash({ chunks }: ClusterMap, hash: string): string {
  let [low, high] = [0, chunks.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (chunks[middle]!.from <= hash) low = middle;
    else high = middle - 1;
  }
  return chunks[low]!.shard;
}

export const getShardVersion = ({ shards }: ClusterMap, shard: string): number =>
  shards[shard]?.version ?? 0;

export const listShardsWithChunks = ({ chunks }: ClusterMap): readonly string[] => [
  ...new Set(chunks.map(({ shard }) => shard)),
];

export const listShardRanges = ({ chunks }: ClusterMap, shard: string): readonly KeyRange[] =>
  chunks.flatMap((chunk, index) =>
    chunk.shard === shard ? [{ from: chunk.from, to: chunks[index + 1]?.from }] : [],
  );

/** Records a shard's new primary term and cancels the migrations that involve the shard. */
export function withPrimary(map: ClusterMap, shard: string, term: number): ClusterMap {
  return {
    ...map,
    version: map.version + 1,
    shards: { ...map.shards, [shard]: { version: getShardVersion(map, shard), term } },
    moves: map.moves.filter(({ donor, recipient }) => donor !== shard && recipient !== shard),
  };
}

export const withMoves = (map: ClusterMap, planned: readonly Omit<Move, "id">[]): ClusterMap => {
  const version = map.version + 1;
  return {
    ...map,
    version,
    moves: [...map.moves, ...planned.map((move) => ({ ...move, id: version }))],
  };
};

/**
 * Ends a migration. `moved` gives the end of the part that was moved, or is "nothing" if the
 * migration was aborted.
 */
export function withoutMove(
  map: ClusterMap,
  move: Move,
  moved: "nothing" | { readonly until: string | undefined },
): ClusterMap {
  const version = map.version + 1;
  const moves = map.moves.filter((each) => each !== move);
  if (moved === "nothing") return { ...map, version, moves };
  const { from, to, donor, recipient } = move;
  const donorRemainder = moved.until === to ? [] : [{ from: moved.until!, shard: donor }];
  const chunks = map.chunks.flatMap((chunk) =>
    chunk.from === from ? [{ from, shard: recipient }, ...donorRemainder] : [chunk],
  );
  const { shards } = map;
  return {
    version,
    moves,
    // Merge adjacent chunks of the same shard.
    chunks: chunks.filter(({ shard }, index) => shard !== chunks[index - 1]?.shard),
    shards: {
      ...shards,
      [donor]: { ...shards[donor]!, version },
      [recipient]: { ...shards[recipient]!, version },
    },
  };
}
