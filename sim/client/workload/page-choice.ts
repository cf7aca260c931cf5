/** Describes the queries and scans of a workload: their key conditions and how they paginate. */

import { assertNever } from "../../kernel/assert.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { TableKeyNames } from "../../parts/items/primary-key.ts";
import type { Consistency, SortKey, SortKeyCondition } from "../../parts/requests/operation.ts";
import { ulidTime } from "./sort-keys.ts";

/** Pagination and filtering options of a query or scan. */
export interface Paging {
  /** Maximum number of items to read per page. Defaults to as many as fit. */
  readonly limit?: number;
  /** Whether to keep requesting pages until the end. Default true. */
  readonly follow?: boolean;
  /**
   * Filters on one value of this attribute, drawn from the values that puts use. Defaults to no
   * filter.
   */
  readonly filterBy?: string;
  /** Bytes per item after projection. Defaults to the whole item. */
  readonly projection?: number;
}

/** A scan may read several segments in parallel. */
export interface Scans extends Paging {
  /** Default 1. */
  readonly segments?: number;
  /** Defaults to the base table. */
  readonly index?: IndexQueries;
}

/**
 * The key condition of a query. A condition that starts from an item chooses that item as a get
 * would.
 */
export type QueryChoice =
  | { readonly kind: "all" }
  /** The newest `count` items, read backward in one page. */
  | { readonly kind: "newest"; readonly count: number }
  /** Time-sortable IDs created within this duration before now, by the client's clock. */
  | { readonly kind: "last"; readonly within: Duration }
  /** String sort keys that share a prefix with a chosen item. */
  | { readonly kind: "prefix"; readonly letters: number }
  /** The `count` numeric sort keys up to that of a chosen item. */
  | { readonly kind: "up-to"; readonly count: number }
  /** Exactly one item. */
  | { readonly kind: "equals" };

export interface Queries extends Paging {
  /** The sort key condition to generate. */
  readonly wants: QueryChoice;
  readonly backwards?: boolean;
  /**
   * Queries an index, for a value that puts give to its key attribute. Defaults to the base table.
   */
  readonly index?: IndexQueries;
}

export interface IndexQueries {
  readonly name: string;
  /**
   * The index's partition key attribute or attributes. Omitted for an LSI, which uses the table's
   * partition key.
   */
  readonly by?: string | readonly string[];
  /** Needed only if `by` includes one of the table's key attributes. */
  readonly tableKeys?: TableKeyNames;
  /** The index's sort key attribute, for conditions that start from one of its values. */
  readonly sortBy?: string;
  /** Whether queries fetch attributes that an LSI does not project. Default false. */
  readonly fetches?: boolean;
  /** Default "eventual". A GSI does not support strongly consistent reads. */
  readonly reads?: Consistency | { readonly strong: number };
}

export interface QueryParameters {
  readonly wanted: SortKeyCondition;
  readonly backwards: boolean;
  readonly limit: number | undefined;
  /** Whether to keep requesting pages until the end. */
  readonly follow: boolean;
}

/**
 * @param sort the sort key of a chosen item, for conditions that start from one, or undefined if
 * none is known
 */
export function buildQueryParameters(
  { wants, backwards = false, limit, follow = true }: Queries,
  sort: SortKey | undefined,
  at: LocalTime,
): QueryParameters {
  if (wants.kind === "newest") {
    return { wanted: { kind: "all" }, backwards: true, limit: wants.count, follow: false };
  }
  return { wanted: buildSortKeyCondition(wants, sort, at), backwards, limit, follow };
}

function buildSortKeyCondition(
  wants: Exclude<QueryChoice, { kind: "newest" }>,
  sort: SortKey | undefined,
  at: LocalTime,
): SortKeyCondition {
  switch (wants.kind) {
    case "all":
      return { kind: "all" };
    case "last":
      return { kind: "at-least", value: ulidTime(at - wants.within) };
    case "prefix":
      return typeof sort === "string"
        ? { kind: "begins-with", prefix: sort.slice(0, wants.letters) }
        : { kind: "all" };
    case "up-to":
      return typeof sort === "number"
        ? { kind: "between", low: sort - wants.count + 1, high: sort }
        : { kind: "all" };
    case "equals":
      return sort === undefined ? { kind: "all" } : { kind: "equals", value: sort };
    default:
      return assertNever(wants);
  }
}
