/** What went wrong for clients and where they were, as plain data for reports. Times are in µs. */

export interface ClientImpact {
  /** The request numbers of the reads that definitely missed an acknowledged write. */
  readonly staleReads: readonly number[];
  /** The times at which writes were acknowledged that were later lost. */
  readonly lostWrites: readonly number[];
  /** The same for deletes whose item came back. They are not part of `lostWrites`. */
  readonly undoneDeletes: readonly number[];
  /** The zone of each client, by its `process` name. */
  readonly clientZones?: Readonly<Record<string, string>>;
  /** Empty if there was no network partition. */
  readonly sides: readonly NetworkSide[];
}

/** Machines that every network partition of the run kept together. */
export interface NetworkSide {
  /** The zones whose storage nodes and clients are all on this side. */
  readonly zones: readonly string[];
  /** The Regions that `zones` make up. Absent if they are not whole Regions. */
  readonly regions?: readonly string[];
  /** The storage nodes on this side. */
  readonly nodes: readonly string[];
  /** Those nodes that are not in `zones`. */
  readonly otherNodes: readonly string[];
  /** The `process` names of the clients on this side. */
  readonly clients: readonly string[];
  /** One entry for each network partition, in the order of the fault schedule. */
  readonly partitions: readonly SideInPartition[];
}

export interface SideInPartition {
  readonly from: number;
  readonly until: number;
  /** This network partition kept the sides with the same number together. */
  readonly group?: number;
  /**
   * "majority", "half" and "minority" compare the nodes that the side can reach with all storage
   * nodes. In an asymmetric partition, a "sender" loses its messages to a "receiver". An "outside"
   * machine can reach all sides. A "region" has whole Regions of a global table, which need no majority.
   * A "bridged" side is one of several that reach a majority, because of nodes that reach them all.
   */
  readonly position:
    | "majority"
    | "half"
    | "bridged"
    | "minority"
    | "sender"
    | "receiver"
    | "outside"
    | "region";
}
