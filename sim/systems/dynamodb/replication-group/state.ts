/** What a storage replica knows. Plain data: the handlers beside this file change it. */

import type { RequestId } from "../../../client/operation.ts";
import type { Address } from "../../../kernel/role.ts";
import type { Ballot } from "../../../parts/ballot.ts";
import type { MemberState } from "../../../parts/consensus/state.ts";
import type { KeyRange } from "../../../parts/key-range.ts";
import type { OrderedMap } from "../../../parts/ordered-map.ts";
import type { ReplayWindow } from "../../../parts/replay-window.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import type { Bug } from "../bugs.ts";
import type { Propagating } from "../index-propagation/index-queues.ts";
import type { Locals } from "../index-propagation/locals.ts";
import type { Purging } from "../index-propagation/purging-state.ts";
import type { ChildGroup, Item, LogRecord, TableNow } from "../messages/records.ts";
import type { Timestamp } from "../messages/transactions.ts";
import type {
  Joining,
  Maintenance,
  PendingAnswer,
  PendingPage,
  PendingRead,
  ReadHere,
  ReadTimestamps,
  WaitingWrite,
  Weighed,
} from "./parts-of-state.ts";
import type { ReplicaSetup } from "./setup.ts";

export {
  ballotAt,
  isLeading,
  memberOf,
  nextLsn,
} from "../../../parts/consensus/state.ts";

/** Its part in the group (`sim/parts/consensus`), what it stores, and what its table has beside items. */
export interface ReplicaState extends MemberState<LogRecord> {
  /** What it was hosted with, and what its table has been changed to since. */
  setup: ReplicaSetup;
  /** Keys of this partition. */
  range: KeyRange;
  ballast: number;
  /** Partitions that splits have made of this one, oldest first; absent: none. */
  children?: readonly ChildGroup[];
  /** As leader: what the partition held when it looked last; absent: it never has. */
  weighed?: Weighed;
  /** As leader: keys from here on go to a child; a split is logged. */
  leaving: string | undefined;
  /** Grows with whatever changes the way to this partition. */
  routeVersion: Lsn;
  items: OrderedMap<Item>;
  /** Position up to which the last checkpoint holds the items. */
  checkpointed: Lsn;
  pending: PendingAnswer[];
  /** As leader: newest uncommitted write of a key. Undefined, like all such: there was none yet. */
  tentative: Map<string, Item> | undefined;
  /** As leader: single writes that wait for a transaction to be done with their item, by key. */
  waitingWrites?: Map<string, WaitingWrite[]>;
  /** As leader: of read transactions, where they leave timestamps. */
  readStamps?: ReadTimestamps;
  /** As leader of a table that is strong over Regions: where uncommitted writes come from, by key. */
  origins?: Map<string, string>;
  reads: Map<number, PendingRead> | undefined;
  /** Of a table that is strong over Regions: reads that wait for other members' word, by request. */
  readsHere?: Map<RequestId, ReadHere>;
  /** Where there are such reads: the last ballot that was `delegated`; its leader served. */
  servedIn?: Ballot;
  pages: Map<number, PendingPage> | undefined;
  nextTicket: number;
  seen: ReplayWindow;
  /** While recovering: the promised ballots that peers report. */
  recovered: Map<Address, Ballot> | undefined;
  /** As follower: the ballot whose leader's lease and liveness is left to the storage nodes. */
  delegated: Ballot | undefined;
  /** As leader: followers that left it to the nodes; heartbeats are for the others. */
  covered: Address[];
  /** While being built, and until the group has taken it in. */
  joining?: Joining | undefined;
  /** What a hosted replica sees to beside its group's work; absent: it is alone on its machine. */
  upkeep?: Maintenance;
  /** Highest timestamp of a delete, as far as it is applied; absent: none. */
  deleteStamp?: Timestamp;
  /** As leader: the same of deletes that it logged, committed or not. */
  deletesLogged?: Timestamp;
  /** How far those who follow the log are, as the log says; those it says nothing of are left out. */
  followed: Map<string, Lsn> | undefined;
  /** As leader: how far they are by now, where that is not yet logged. */
  following: Map<string, Lsn> | undefined;
  followTimer: boolean;
  /** As leader: the ballot in which it has begun to see to those who follow. */
  followedIn: Ballot;
  /** As leader: what of its log is in the stream; undefined: it has not begun. */
  publishing?: Publishing | undefined;
  /** Of a partition of an index, or of a global table old enough: what it will forget. */
  purging?: Purging;
  /** What it has of local indexes; undefined: nobody has asked, or the items are others by now. */
  locals?: Locals | undefined;
  /** As leader: what of its log is in the global indexes; undefined: it has not begun. */
  propagating?: Propagating | undefined;
  /** Where it goes on to look for expired items; absent: at the beginning. */
  expiryCursor?: string;
  /** What its table was changed to, as the log has it; absent: it never was. */
  tableIs?: TableNow;
  /** As leader: number of the last change that it logged. */
  tableLogged?: number | undefined;
  /** As leader: requests of its own asked so far. */
  ownRequests: number;
}

export const buggy = (state: ReplicaState, bug: Bug): boolean =>
  state.setup.config.bugs.includes(bug);

/** As leader: what the server of the shard has. */
export interface Publishing {
  /** On its disk, as far as it has said. */
  kept: Lsn;
  /** A batch is under way. */
  waiting: boolean;
}
