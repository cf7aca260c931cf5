/** A table as its owner describes it: what a file of theirs says, whatever the file is written in. */

import type { Duration } from "../../sim/kernel/time.ts";

export interface DescribedTable {
  readonly name: string;
  readonly partitionKey: string;
  readonly sortKey?: string;
  readonly capacity: DescribedCapacity;
  readonly indexes: readonly DescribedIndex[];
  /** What it holds when the load begins. */
  readonly bytes?: number;
  readonly stream?: StreamView;
  /** What reads the stream, where its owner says more of it. */
  readonly reader?: DescribedReader;
  /** The attribute that says when an item expires. */
  readonly expiry?: string;
  /** Regions with a replica, the first of them where its clients are. Absent: it is in one. */
  readonly regions?: readonly string[];
  /** Its clients ask for transactions. */
  readonly transactions?: true;
  /** What its owner changes while the load goes on, in the order of time. */
  readonly updates?: readonly DescribedUpdate[];
  /** Clients in every Region ask the replica there. Absent: only those in the first do. */
  readonly everywhere?: true;
  /** Strongly consistent over its Regions; of these the witness, if there is one, answers nobody. */
  readonly strong?: { readonly witness?: string };
}

/** From `at` on, counted from the start of the load: on demand, or so many units a second. */
export type DescribedUpdate = { readonly at: Duration } & (
  | { readonly onDemand: true }
  | { readonly read: number; readonly write: number }
);

/** Units a second. */
export interface DescribedCapacity {
  readonly mode: "provisioned" | "on-demand";
  /** Provisioned: what is bought. */
  readonly read?: number;
  readonly write?: number;
  /** Provisioned: auto scaling keeps it between these. */
  readonly scaling?: { readonly read?: DescribedScaling; readonly write?: DescribedScaling };
  /** What it takes at once, of tables that were warmed up or have been busy. */
  readonly warmRead?: number;
  readonly warmWrite?: number;
  /** On demand: the owner's own maximum. */
  readonly maxRead?: number;
  readonly maxWrite?: number;
}

export interface DescribedScaling {
  readonly least: number;
  readonly most: number;
  /** Share of the units that is to be used. Absent: 0.7. */
  readonly target?: number;
}

export interface DescribedIndex {
  readonly name: string;
  readonly kind: "global" | "local";
  /** A local index has the table's. */
  readonly partitionKey?: string;
  readonly sortKey?: string;
  /** What entries hold beside keys: everything, nothing, or some attributes. */
  readonly projection: "all" | "keys-only" | readonly string[];
  /** A global index's own; its mode is the table's. */
  readonly capacity?: DescribedCapacity;
}

/** As of a Lambda function with an event source mapping. */
export interface DescribedReader {
  /** Records per batch. */
  readonly batch?: number;
  /** The batching window. */
  readonly window?: Duration;
  /** The parallelization factor. */
  readonly parallel?: number;
  /** The event filter. */
  readonly only?: "insert" | "modify" | "remove" | "expired";
  /** The maximum number of retries of a failed batch. */
  readonly retries?: number;
  /** Whether a failed batch is split in half. */
  readonly bisect?: boolean;
  /** Whether the function reports partial batch failures. */
  readonly partial?: boolean;
  /** A partition key on which the function always fails. */
  readonly poison?: string;
}

export type StreamView = "keys-only" | "new-image" | "old-image" | "new-and-old-images";
