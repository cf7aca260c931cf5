/** What members of a replica set and drivers say to one another, and what members write to disk. */

import type { Request, Response, SessionRequest } from "../../client/operation.ts";
import type { Address, Effects } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Version } from "./documents.ts";
import type { Entry, TermStart } from "./entry.ts";
import type { OpTime } from "./optime.ts";
import type { ClusterMessage } from "./sharding/messages.ts";

/** By itself, or of a transaction. */
export type Asked = Request | SessionRequest;

/** A client's request, on its way from its driver to a member. */
export interface Ask {
  readonly kind: "ask";
  /** Rises with each message of this driver: a copy that the network makes has an old one. */
  readonly turn: number;
  readonly client: Address;
  readonly request: Asked;
  /** A read that a secondary may answer. */
  readonly mayBeSecondary?: true;
  /** The answer goes to the driver, which keeps a session. */
  readonly isInSession?: true;
  /** What the session has seen: a read has to show all up to there. */
  readonly after?: OpTime;
  /** Of a router: the version of the shard's ranges by which it asks. Absent: of no matter. */
  readonly shardVersion?: number;
  /** Other shards are asked the same: the answer says which question it is to. */
  readonly isPart?: true;
}

/** The receiver may not answer this: it is no primary, or not yet ready. Nothing was done. */
export interface NotPrimary extends Omit<Ask, "kind"> {
  readonly kind: "not-primary";
  readonly term: number;
}

/** A router sent it by an old map of the cluster. Nothing was done. */
export interface StaleConfig extends Omit<Ask, "kind"> {
  readonly kind: "stale-config";
  /** The map that the shard goes by. */
  readonly known: number;
}

/** An answer to a request of a session, by way of its driver. */
export interface Answer {
  readonly kind: "answer";
  readonly client: Address;
  readonly response: Response;
  readonly at: OpTime;
  /** Of a part: that of the question. */
  readonly turn?: number;
}

/** Asked by drivers, who so find the primary; a member also tells them when it becomes one. */
export interface Hello {
  readonly kind: "hello";
}

export interface HelloReply {
  readonly kind: "hello-reply";
  readonly term: number;
  readonly isPrimary: boolean;
  /** Whether it has data that it may show. */
  readonly isReadable: boolean;
  /** When the newest entry that it shows was written, by the clock of the primary that wrote it. */
  readonly lastAt: LocalTime;
}

/** Send me the oplog from behind this entry, and go on sending. */
export interface Tail {
  readonly kind: "tail";
  readonly after: OpTime;
}

/** I read from somebody else now. */
export interface StopTailing {
  readonly kind: "stop-tailing";
}

/** Entries of the oplog, in order; none: the sender tells what is committed, and that it is alive. */
export interface Batch {
  readonly kind: "batch";
  /** The entry before the first one. */
  readonly after: OpTime;
  readonly entries: readonly Entry[];
  readonly committed: OpTime;
  readonly term: number;
  readonly primary: PrimarySeen;
  /** The primary has nothing to send, but has not heard that the receiver has its whole oplog. */
  readonly wantsPosition?: true;
}

/** Whom a member takes for the primary, and how long ago somebody has heard of him. */
export interface PrimarySeen {
  readonly member: Address | undefined;
  readonly ago: number;
}

/** The sender's oplog does not have the entry that was asked for. */
export interface CannotTail {
  readonly kind: "cannot-tail";
  /** It is behind; or has another history; or has forgotten that part. */
  readonly why: "behind" | "diverged" | "forgotten";
  readonly last: OpTime;
  /** From where on it has entries of which term, so that the common point can be found at once. */
  readonly terms: readonly TermStart[];
}

/** So much of the oplog this member has; passed on towards the primary. */
export interface Position {
  readonly kind: "position";
  readonly member: Address;
  readonly has: OpTime;
  /** How many members have passed it on. */
  readonly passed: number;
  /** The member's term, if it is later than the term of `has`. */
  readonly term?: number;
}

/** How a member is, and what it knows. */
export interface Status {
  readonly term: number;
  readonly configVersion: number;
  readonly isPrimary: boolean;
  /** Of a new primary: it fetches what others have, and takes no writes yet. */
  readonly isCatchingUp: boolean;
  /** It restarted with an empty disk and has not yet copied the data. */
  readonly hasLostData?: true;
  readonly primary: PrimarySeen;
  readonly last: OpTime;
  /** When its newest entry was written, by the clock of the primary that wrote it. */
  readonly lastAt: LocalTime;
  readonly committed: OpTime;
}

export interface Heartbeat extends Status {
  readonly kind: "heartbeat" | "heartbeat-reply";
}

export interface RequestVote {
  readonly kind: "request-vote";
  /** Whether the sender only wants to know if it would be elected: no term rises. */
  readonly isDryRun: boolean;
  readonly term: number;
  readonly last: OpTime;
  readonly configVersion: number;
}

export interface Vote {
  readonly kind: "vote";
  readonly isDryRun: boolean;
  /** That of the request. */
  readonly term: number;
  readonly isGranted: boolean;
  /** The voter's own, which may be higher. */
  readonly own: number;
}

/** The primary steps down, and you have all that it has. */
export interface StandNow {
  readonly kind: "stand-now";
}

/** A member without data asks for all of it. */
export interface AskCopy {
  readonly kind: "ask-copy";
}

export interface Copy {
  readonly kind: "copy";
  readonly term: number;
  readonly data: DataCopy;
  /** The oplog after `data`. */
  readonly entries?: readonly Entry[];
}

/** All documents as one entry left them. */
export interface DataCopy {
  readonly at: OpTime;
  readonly documents: readonly (readonly [string, Version])[];
  readonly terms: readonly TermStart[];
}

export type MemberMessage =
  | Ask
  | Hello
  | HelloReply
  | Tail
  | StopTailing
  | Batch
  | CannotTail
  | Position
  | Heartbeat
  | RequestVote
  | Vote
  | StandNow
  | AskCopy
  | Copy
  | ClusterMessage;

export type MongoMessage = MemberMessage | NotPrimary | StaleConfig | Answer | Asked | Response;

export type MongoRecord =
  /** The journal. */
  | { readonly kind: "entries"; readonly entries: readonly Entry[] }
  /** Told to the candidate once it is on disk. */
  | ({ readonly kind: "voted" } & LastVote)
  | Undone
  /** All that a member has: it takes the place of whatever was written before. */
  | {
      readonly kind: "checkpoint";
      readonly data: DataCopy;
      readonly entries: readonly Entry[];
      readonly vote: LastVote;
    };

export interface LastVote {
  readonly term: number;
  readonly for: Address;
}

/** A rollback, and its record: what was undone is kept for people to look at. */
export interface Undone {
  readonly kind: "undone";
  /** The last entry that this member and the others have in common. */
  readonly after: OpTime;
  readonly entries: readonly Entry[];
}

export type MongoEffects = Effects<MongoMessage, MongoRecord>;
