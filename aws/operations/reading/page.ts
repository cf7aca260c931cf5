/** Reads one page for Query or Scan, and applies the filter and the projection to it. */

import { contains } from "../../../sim/parts/items/key-range.ts";
import { computeQueryBounds } from "../../../sim/parts/items/primary-key.ts";
import { toSortRange } from "../../../sim/parts/items/sort-range.ts";
import type { Done, PageItem, Scan } from "../../../sim/parts/requests/operation.ts";
import { satisfies } from "../../../sim/systems/dynamodb/documents/condition.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type { Condition, Path } from "../../../sim/systems/dynamodb/documents/expression.ts";
import { listConditionPaths } from "../../../sim/systems/dynamodb/documents/expression-paths.ts";
import { projectDocument } from "../../../sim/systems/dynamodb/documents/project.ts";
import { checkAttributeName } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { segmentRange } from "../../../sim/systems/dynamodb/request-path/requests.ts";
import { getTableKey } from "../account.ts";
import { invalid, invalidValue } from "../api-error.ts";
import type { Context } from "../context.ts";
import {
  type CapacityDetail,
  type ConsumedUnits,
  consumedCapacityField,
  describeConsumed,
  getConsumedUnits,
} from "../items/capacity.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { toApiError } from "../response-errors.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import type { QueryKeyRange } from "./key-range.ts";
import {
  encodeStartKey,
  extractLastEvaluatedKey,
  listProjectedNames,
  type ReadSchema,
} from "./schema.ts";

type Request = ApiRequest<"Query"> | ApiRequest<"Scan">;

interface ReadOptions {
  readonly Select?: Request["Select"];
  readonly ConsistentRead?: boolean;
  readonly ReturnConsumedCapacity?: CapacityDetail;
}

/** The filter and projection to apply to the evaluated items. */
export interface ResultView {
  readonly filter: Condition | undefined;
  readonly paths: readonly Path[] | undefined;
  readonly isCount: boolean;
  /** Projects an item. Defaults to the attributes in `paths`. */
  readonly project?: (item: Document) => Document;
}

export function createResultView(
  { Select: select, AttributesToGet: names }: Request,
  filter: Condition | undefined,
  projection: readonly Path[] | undefined,
): ResultView {
  const paths = projection ?? names?.map((name) => [name]);
  if (select === "SPECIFIC_ATTRIBUTES" && paths === undefined) {
    throw invalidValue(
      "Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES",
    );
  }
  if (paths !== undefined && select !== undefined && select !== "SPECIFIC_ATTRIBUTES") {
    const selection = select === "COUNT" ? "only the Count" : select;
    const parameter = projection === undefined ? "AttributesToGet" : "ProjectionExpression";
    throw invalid(`Cannot specify the ${parameter} when choosing to get ${selection}`);
  }
  return { filter, paths, isCount: select === "COUNT" };
}

/** Rejects invalid and duplicate attribute names. This happens before the table is looked up. */
export function checkAttributeNames(names: readonly string[] | undefined): void {
  const seen = new Set<string>();
  for (const name of names ?? []) {
    checkAttributeName(name);
    if (seen.has(name)) throw invalidValue(`Duplicate value in attribute name: ${name}`);
    seen.add(name);
  }
}

/**
 * Validates the request against the index's projection. Returns true if items must be fetched from
 * the table, because an LSI does not project every requested attribute.
 */
function needsTableFetch({ schema, keys, request, view }: PageRequest): boolean {
  const { Select, ConsistentRead } = request;
  const { index } = schema;
  if (index === undefined) {
    if (Select !== "ALL_PROJECTED_ATTRIBUTES") return false;
    throw invalidValue(
      "ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName",
    );
  }
  const { name, isGlobal, projection } = index;
  if (isGlobal && ConsistentRead === true) {
    throw invalid("Consistent reads are not supported on global secondary indexes");
  }
  if (projection.ProjectionType === "ALL") return false;
  if (Select === "ALL_ATTRIBUTES") {
    if (!isGlobal) return true;
    throw invalidValue(
      `Select type ALL_ATTRIBUTES is not supported for global secondary index ${name} because its projection type is not ALL`,
    );
  }
  const projectedNames = new Set(listProjectedNames(schema));
  // The filter of a GSI scan may name any attribute, and sees only the projected ones.
  const filter = isGlobal && keys === undefined ? undefined : view.filter;
  const requestedNames = [
    ...(view.paths ?? []),
    ...(filter === undefined ? [] : listConditionPaths(filter)),
  ].map(([first]) => String(first));
  const missing = [...new Set(requestedNames)].filter(
    (attribute) => !projectedNames.has(attribute),
  );
  if (missing.length === 0 || !isGlobal) return missing.length > 0;
  throw invalidValue(`Global secondary index ${name} does not project [${missing.join(", ")}]`);
}

export interface PageRequest {
  readonly schema: ReadSchema;
  readonly view: ResultView;
  /** Absent for a scan. */
  readonly keys?: QueryKeyRange;
  readonly backwards?: boolean;
  /** For a parallel scan, the segment's `index` and the total number of segments (`of`). */
  readonly segment?: { readonly index: number; readonly of: number } | undefined;
  readonly start: Document | undefined;
  readonly limit: number | undefined;
  readonly request: ReadOptions;
}

export async function readPage(context: Context, pageRequest: PageRequest): Promise<object> {
  const { schema, keys, segment, start, request } = pageRequest;
  const fetchesFromTable = needsTableFetch(pageRequest);
  // Attributes that were fetched only for the filter are not returned.
  const view =
    fetchesFromTable && request.Select !== "ALL_ATTRIBUTES" && pageRequest.view.paths === undefined
      ? { ...pageRequest.view, paths: listProjectedNames(schema).map((name) => [name]) }
      : pageRequest.view;
  const page = {
    table: getTableKey(schema.table),
    consistency: request.ConsistentRead === true ? "strong" : "eventual",
    limit: computeLimit(pageRequest, context.maxPageItems),
    startAfter: start && encodeStartKey(schema, start),
    ...(schema.index === undefined ? {} : { index: schema.index.name }),
    ...(fetchesFromTable ? ({ fetches: true } as const) : {}),
  };
  if (page.startAfter !== undefined) checkStartKeyRange(page.startAfter, keys, segment);
  const response = await context.region.send(
    keys === undefined
      ? { kind: "scan", key: "", ...page, ...(segment === undefined ? {} : { segment }) }
      : { kind: "query", ...keys, ...page, backwards: pageRequest.backwards === true },
  );
  if (response.kind !== "done") throw toApiError(response);
  if (context.maxPageItems !== 0 || start === undefined) {
    return buildPageResponse(schema, response, view, request);
  }
  const emptyPage = { ...response, page: { items: [], last: undefined } };
  return { ...buildPageResponse(schema, emptyPage, view, request), LastEvaluatedKey: start };
}

/** A read of a complete primary key is never cut short, because it has at most one item. */
function computeLimit({ schema, keys, limit }: PageRequest, maxItems: number | undefined) {
  const hasFullKey =
    keys !== undefined && (schema.sort.length === 0 || keys.wanted.kind === "equals");
  if (maxItems === undefined || (hasFullKey && schema.index === undefined)) return limit;
  return Math.max(1, Math.min(maxItems, limit ?? maxItems));
}

function buildPageResponse(
  schema: ReadSchema,
  done: Done,
  view: ResultView,
  request: ReadOptions,
): object {
  const { items, last } = done.page ?? { items: [], last: undefined };
  const scanned = items.map(parsePageItem);
  const { filter, paths, isCount } = view;
  const project =
    view.project ?? ((item) => (paths === undefined ? item : projectDocument(item, paths)));
  const matching =
    filter === undefined ? scanned : scanned.filter((item) => satisfies(item, filter));
  const lastEvaluatedItem = last === undefined ? undefined : scanned[scanned.length - 1];
  return {
    ...(isCount ? {} : { Items: matching.map(project) }),
    Count: matching.length,
    ScannedCount: scanned.length,
    ...(lastEvaluatedItem === undefined
      ? {}
      : { LastEvaluatedKey: extractLastEvaluatedKey(schema, lastEvaluatedItem) }),
    ...consumedCapacityField(
      describeConsumed(
        request.ReturnConsumedCapacity,
        schema.table.name,
        consumedBy(schema, getConsumedUnits(done)),
      ),
    ),
  };
}

const parsePageItem = ({ value }: PageItem): Document => parseStoredItem(value)!;

function consumedBy({ index }: ReadSchema, units: number): ConsumedUnits {
  if (index === undefined) return { table: units };
  const indexUnits = { [index.name]: units };
  return index.isGlobal ? { table: 0, globals: indexUnits } : { table: 0, locals: indexUnits };
}

/**
 * Rejects an encoded start key outside the range of a query or a scan segment. The Region replaces
 * one end of the range with the start key, so such a key would return items that do not match.
 */
function checkStartKeyRange(
  start: string,
  keys: QueryKeyRange | undefined,
  segment: Scan["segment"],
): void {
  if (keys === undefined) {
    if (segment === undefined || contains(segmentRange({ segment }), start)) return;
    throw invalid(
      `The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey with correct Segment. TotalSegments: ${segment.of} Segment: ${segment.index}`,
    );
  }
  if (contains(computeQueryBounds(keys.key, toSortRange(keys.wanted)), start)) return;
  throw invalid(
    contains(computeQueryBounds(keys.key, { kind: "all" }), start)
      ? "The provided starting key does not match the range key predicate"
      : "The provided starting key is outside query boundaries based on provided conditions",
  );
}
