/** What a machine of Dynamo knows. All machines are alike. */

import type { Request, RequestId } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { DuplicateFilter } from "../../parts/duplicate-filter.ts";
import type { MerkleTree } from "../../parts/merkle-tree.ts";
import type { Bug } from "./bugs.ts";
import type { Config } from "./settings.ts";
import type { Versions } from "./versions.ts";

export interface NodeSetup {
  /** Every machine, this one included: whom it may ask for news. */
  readonly machines: readonly Address[];
  /** Those of them that are on the ring from the start. */
  readonly members: readonly Address[];
  readonly config: Config;
}

export interface KeptKey {
  /** On the ring. */
  readonly position: number;
  readonly versions: Versions;
}

/** A machine that is to keep a copy. */
export interface Target {
  readonly node: Address;
  /** The machine whose copy it is, while that one does not answer. */
  readonly standsFor: Address | undefined;
}

/** One of the machines that a coordinator has asked. */
export interface Asked extends Target {
  status: "asked" | "answered" | "given-up";
}

/** A request that this machine coordinates. */
export interface Coordinated {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly since: LocalTime;
  readonly asked: Asked[];
  /** What a write leaves; undefined: it is a read. */
  readonly written: Versions | undefined;
  /** A read's answers, the first one first. */
  readonly found: { readonly from: Address; readonly versions: Versions }[];
  /** The client has its answer; late ones are still of use. */
  isAnswered: boolean;
}

/** As `Version` has them. */
interface MadeVersion {
  readonly node: string;
  readonly count: number;
}

/** A request passed on, until somebody has taken it. */
export interface PassedOn {
  readonly client: Address;
  readonly request: Request;
  readonly hops: number;
  readonly to: Address;
}

export interface NodeState {
  readonly self: Address;
  readonly setup: NodeSetup;
  /** Machines that have joined the ring since, as far as this one has heard: their names in order. */
  joined: string;
  /** In vector clocks. */
  name: string;
  /** How many versions it has made. */
  count: number;
  /** By key: the latest version under each name that it has used. Absent: it does not tell writes apart. */
  made?: Map<string, readonly MadeVersion[]>;
  readonly keys: Map<string, KeptKey>;
  /** Copies kept for others: by machine, then by key. */
  readonly hints: Map<Address, Map<string, Versions>>;
  /** By the last position of the range that each is of. */
  readonly trees: Map<number, MerkleTree>;
  /** Who does not answer this machine; others may think otherwise. */
  readonly failed: Set<Address>;
  readonly received: DuplicateFilter;
  calls: number;
  readonly coordinated: Map<number, Coordinated>;
  readonly passedOn: Map<RequestId, PassedOn>;
}

export const buggy = ({ setup }: NodeState, bug: Bug): boolean => setup.config.bugs.includes(bug);
