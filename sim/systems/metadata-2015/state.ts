/**
 * The state of a storage server: its lease, its membership requests, their history, and its items.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { StoredItem } from "../../parts/items/item-store.ts";
import type { Bug } from "./bugs.ts";
import type { Config } from "./settings.ts";

export interface ServerSetup {
  /** The server's index across all zones, starting at 0. */
  readonly index: number;
  readonly service: Address;
  readonly config: Config;
}

/** A period out of service. `until` is undefined while it lasts. */
interface Absence {
  readonly from: LocalTime;
  until: LocalTime | undefined;
}

export interface ServerState {
  readonly setup: ServerSetup;
  serving: boolean;
  leaseEnd: LocalTime;
  /** The number of membership requests sent. */
  requestCount: number;
  /** The request that is waiting for a response. */
  pending: { readonly number: number; readonly at: LocalTime } | undefined;
  /** The number of consecutive timeouts. */
  failures: number;
  /**
   * With constant work: when each push was acknowledged, for pushes that the service may still
   * refer to.
   */
  acknowledged: Map<number, LocalTime>;
  /** The list version reached through pushes. */
  version: number;
  /** For metrics: the number of membership requests sent in each second. */
  readonly requestsPerSecond: number[];
  /** For metrics: how many of each second's requests got a response in time. */
  readonly answered: number[];
  readonly absences: Absence[];
  readonly items: Map<string, StoredItem>;
  /** The number of writes applied, which provides item versions. */
  writes: number;
}

export const createServerState = (setup: ServerSetup, at: LocalTime): ServerState => ({
  setup,
  serving: true,
  leaseEnd: at,
  requestCount: 0,
  pending: undefined,
  failures: 0,
  acknowledged: new Map(),
  version: 0,
  requestsPerSecond: [],
  answered: [],
  absences: [],
  items: new Map(),
  writes: 0,
});

export const buggy = ({ setup }: ServerState, bug: Bug): boolean => setup.config.bugs.includes(bug);

export function addToSecondCounter(list: number[], at: LocalTime, amount: number): void {
  const second = Math.max(0, Math.floor(at / 1_000_000));
  while (list.length <= second) list.push(0);
  list[second]! += amount;
}
