/** The state of one zone's drivers. Each client has its own session, and they share connections. */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { DuplicateFilter } from "../../../parts/collections/duplicate-filter.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { CassandraMessage } from "../messages.ts";
import type { NodeSetup } from "../state.ts";
import type { TimestampClock } from "../timestamps.ts";

export interface DriverSetup extends NodeSetup {
  /** The nodes in the local data center. */
  readonly nodes: readonly Address[];
}

/** The connections to one node. */
interface Pool {
  /** Only an open pool gets requests. */
  isOpen: boolean;
  /** True while a heartbeat or a handshake has no response. */
  isProbing: boolean;
  /** True if the heartbeat did not fit into the send buffer, so its timeout has not started. */
  isProbeBlocked?: boolean;
  lastReadAt: number;
  /** The reconnection attempts since the pool was last open. */
  attempts: number;
}

/** One session's use of one node. */
export interface NodeLoad {
  /** The requests without a response, including the orphans. */
  inFlight: number;
  /** The requests in flight that have timed out. */
  orphans: number;
  /** The size of the requests since the node last responded, which fill the socket's send buffer. */
  bufferedBytes: number;
  /** The size to which large requests have made that buffer grow, if it exceeds the setting. */
  sendBufferSize: number;
  /** The requests that did not fit into that buffer. */
  unwritten: number;
  lastResponseAt: number;
  previousResponseAt: number;
}

export interface Session {
  /** Created on the first write. */
  clock: TimestampClock | undefined;
  readonly inFlight: Map<RequestId, { readonly node: Address; isOrphan: boolean }>;
  readonly loads: Map<Address, NodeLoad>;
  /** The nodes on which recent requests failed, which their retries skip. */
  readonly failedOn: Map<RequestId, Address>;
}

export interface DriverState {
  readonly setup: DriverSetup;
  readonly pools: Map<Address, Pool>;
  /** The node whose events the driver receives. Undefined while no pool is open. */
  controlNode: Address | undefined;
  /** The ring according to the control node. */
  ring: string;
  /** The nodes on the ring whose pools are open. */
  live: readonly Address[];
  readonly sessions: Map<Address, Session>;
  /** Recent timestamps by the ID of the first attempt. A full `stamps` replaces `olderTimestamps`. */
  timestamps: Map<RequestId, number>;
  olderTimestamps: Map<RequestId, number>;
  /** Recent request IDs, used to ignore network duplicates. */
  readonly received: DuplicateFilter;
  /** The round-robin counter for nodes that are not replicas. */
  roundRobin: number;
}

export type DriverEffects = Effects<CassandraMessage, never>;
