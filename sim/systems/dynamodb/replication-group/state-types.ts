/** Types for the parts of a replica's state. All of them are plain data. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { OrderedMap } from "../../../parts/collections/ordered-map.ts";
import type { KeyRange } from "../../../parts/items/key-range.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Consistency, RequestId, Response } from "../../../parts/requests/operation.ts";
import type { PagePart } from "../messages/internal-requests.ts";
import type { GroupState, Item } from "../messages/records.ts";
import type { Timestamp } from "../messages/transactions.ts";
import type { SingleWrite } from "./outcome.ts";

export interface JoinProgress {
  /** The next key to copy, or undefined once all items have been received. */
  cursor: string | undefined;
  /** Bytes of simulated bulk data received so far. */
  weighed: number;
  /** True once all simulated bulk data has been received. */
  allWeighed: boolean;
  /** The log position at which the snapshot starts, or undefined before the first part arrives. */
  upTo: Lsn | undefined;
  group: GroupState | undefined;
  /** The number of the next snapshot part to receive. */
  part: number;
  /** When the replica requested the part that it is waiting for. */
  requestedAt: LocalTime;
  /** When a leader last responded. */
  answered: LocalTime;
  /** The member to send requests to. Undefined sends them to all members. */
  source: Address | undefined;
  /** True once everything is on disk and the replica is waiting to be added to the group. */
  ready: boolean;
}

export interface ReplicaMove {
  readonly from: Address;
  readonly to: Address;
  /** When the control plane last requested the move. */
  readonly requestedAt: LocalTime;
}

/** State of a group's background work: healing, archiving and scrubbing. */
export interface Maintenance {
  /** Leader only: when each member last responded, or when a response first became due. */
  answered: Map<Address, LocalTime>;
  /** Leader only: true while the timer that checks for missing replicas is set. */
  healing: boolean;
  /** Leader only: the replica move in progress, if any. */
  moving: ReplicaMove | undefined;
  /** Leader only: the scrub that is waiting for checksums. */
  scrub: { readonly lsn: Lsn; readonly sums: Map<Address, number> } | undefined;
  /** The log is archived up to this position, and the archive matches this replica's log. */
  archived: Lsn;
  /** The last position to archive in the current round. */
  archiveUpTo: Lsn;
  /** Bytes applied since the archiving agent last ran. */
  unarchived: number;
  /** True while the archiving timer is set, which means that there is something to archive. */
  archiving: boolean;
  /** Leader only: true while the scrub and TTL timers are set. */
  keepsHouse: boolean;
}

/** A response that can be sent once the log is committed up to `lsn`. */
export interface PendingResponse {
  readonly lsn: Lsn;
  readonly to: Address;
  readonly response: Response;
}

/** A read whose page is being fetched from disk. */
export interface PendingRead {
  readonly from: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly consistency: Consistency;
  /** Set if the read is part of a read transaction. */
  readonly isPart?: true;
  /** Set for a batch read, whose response includes the item size. */
  readonly includesSize?: true;
  /** The read's position in the serial order, if transactions may be accepted out of order. */
  readonly stamp?: Timestamp;
}

/**
 * A strongly consistent read that this replica serves by quorum, because it is not the serving
 * leader.
 */
export interface QuorumRead {
  readonly from: Address;
  readonly key: string;
  readonly since: LocalTime;
  /** Ticket of the page fetch, or undefined once the fetch has completed. */
  ticket: number | undefined;
  /** Members that have reported their log position, including this one. */
  responders: Address[];
  /** The latest membership in each of those members' logs. */
  memberships: (readonly Address[])[];
  /** The position that this replica must apply before it responds. */
  upTo: Lsn;
}

/** A single write that waits for a transaction to release its item. */
export interface WaitingWrite {
  readonly from: Address;
  readonly write: SingleWrite;
}

export interface SizeMeasurement {
  readonly at: LocalTime;
  /** The commit position at the time of the measurement. */
  readonly upTo: Lsn;
  readonly bytes: number;
}

/** Timestamps left by read transactions, if that is enabled. */
export interface ReadTimestamps {
  /** Applies to all items that are not in `byKey`. */
  floor: Timestamp;
  byKey: Map<string, Timestamp>;
}

/** A page of a query or scan that is being fetched. */
export interface PendingPage {
  readonly from: Address;
  readonly page: PagePart;
  /** The key range that remains to be read. */
  readonly remainingRange: KeyRange;
}

/** A replica's LSI entries and item collection sizes. */
export interface LsiState {
  /** Entries by index name. */
  readonly entries: Map<string, OrderedMap<Item>>;
  /** Total bytes of items and LSI entries, by partition key. */
  readonly collections: Map<string, number>;
}

export interface PurgeState {
  /** Number of tombstones that this replica has counted. */
  tombstoneCount: number;
  /** Leader only: true while the purge timer is set. */
  armed: boolean;
  /** Leader only: the commit position when the timer was set. */
  upTo: Lsn;
}
