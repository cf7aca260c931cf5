/**
 * Chooses the item for a request: its partition key, and its sort key if the table has one. A
 * "handed-out" key is an ID that an insert first allocates from a counter item. `state.created` holds
 * the items that this client created recently.
 */

import type { LocalTime } from "../../kernel/time.ts";
import { type ItemKey, toItemKey } from "../../parts/requests/item-key.ts";
import type { SortKey } from "../../parts/requests/operation.ts";
import type { IdSource } from "../call.ts";
import { pickCreatedItem, rememberCreatedItem } from "./created-items.ts";
import { chooseKeyName, firstKeyState, type KeyChoice, type KeyState } from "./keys.ts";
import type { MixKind } from "./mix.ts";
import {
  firstSortState,
  hasNumericSortKeys,
  isGeneratedSortKey,
  nextSortKey,
} from "./sort-keys.ts";
import type { DrawnWorkload } from "./workload.ts";

export interface ItemChoice {
  readonly item: ItemKey;
  /** Present if the ID must first be allocated from a counter. It is spread into the put. */
  readonly idFrom?: { readonly idFrom: IdSource };
}

/** The properties of the request that affect the choice. */
interface RequestPurpose {
  /** True if the request may create an item, with a new key if keys are generated. */
  readonly inserts: boolean;
  /** True if the request addresses an item that holds a number. */
  readonly counter: boolean;
  readonly kind: MixKind;
}

type KeyLayout = Pick<DrawnWorkload, "keys" | "sort" | "table">;

export function createWorkloadKeyState(
  workload: KeyLayout,
  client: number,
  clients: number,
): KeyState {
  const state = firstKeyState(workload.keys, client, clients);
  return {
    ...state,
    ...(workload.sort === undefined ? {} : { sorts: firstSortState(client, clients) }),
    ...(generatesKeys(workload) ? { created: [] } : {}),
  };
}

/** True if keys are generated during the run, so that only the creating client knows them. */
const generatesKeys = ({ keys, sort }: KeyLayout): boolean =>
  isGeneratedSortKey(sort) ||
  unwrapKeyChoice(keys).kind === "auto-increment" ||
  unwrapKeyChoice(keys).kind === "handed-out";

function unwrapKeyChoice(keys: KeyChoice): KeyChoice {
  if (keys.kind === "prefixed" || keys.kind === "sharded") return unwrapKeyChoice(keys.keys);
  return keys.kind === "hot-spot" ? unwrapKeyChoice(keys.others) : keys;
}

/** Mutates `state` if keys are sequential or generated. */
export function chooseItem(
  workload: KeyLayout,
  state: KeyState,
  purpose: RequestPurpose,
  u32: () => number,
  at: LocalTime,
): ItemChoice {
  const recentItem = purpose.inserts
    ? undefined
    : pickCreatedItem(state.created, purpose.counter, u32);
  if (recentItem !== undefined) return { item: toItemKey(recentItem) };
  const { keys, sort: choice, table } = workload;
  const key = chooseKeyName(keys, state, purpose, u32, at);
  const { sorts } = state;
  // A query needs no sort key, so none is generated for it.
  const needsSortKey = purpose.kind !== "query" || !isGeneratedSortKey(choice);
  const sort =
    choice === undefined || sorts === undefined || !needsSortKey
      ? undefined
      : nextSortKey(choice, sorts, at, u32);
  const item = toItemKey({ key, sort, table });
  const idFrom = purpose.inserts ? findIdSource(workload) : undefined;
  if (idFrom !== undefined) return { item, idFrom: { idFrom } };
  if (state.created !== undefined && createsItem(purpose)) {
    rememberCreatedItem(state.created, { ...item, counter: purpose.counter });
  }
  return { item };
}

/** An insert creates an item, and so does the first update of a counter. */
const createsItem = ({ inserts, kind }: RequestPurpose): boolean =>
  inserts || kind === "update" || kind === "conditionalUpdate";

/**
 * Returns the counter item that allocates IDs, and whether an ID becomes the partition key or the
 * sort key. Returns undefined if the workload has no handed-out keys.
 */
function findIdSource({ keys, sort, table }: KeyLayout): IdSource | undefined {
  const prefix = keys.kind === "prefixed" ? keys.prefix : "";
  const counterAt = (counter: string, counterSortKey: SortKey | undefined): ItemKey =>
    toItemKey({ key: prefix + counter, sort: counterSortKey, table });
  if (sort?.kind === "handed-out") {
    return { counter: counterAt(sort.counter, 0), becomes: "sort", prefix };
  }
  const choice = unwrapKeyChoice(keys);
  if (choice.kind !== "handed-out") return undefined;
  const zero = sort === undefined ? undefined : hasNumericSortKeys(sort) ? 0 : "0";
  return { counter: counterAt(choice.counter, zero), becomes: "key", prefix };
}
