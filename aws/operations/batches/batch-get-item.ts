import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type { Path } from "../../../sim/systems/dynamodb/documents/expression.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { projectDocument } from "../../../sim/systems/dynamodb/documents/project.ts";
import { invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { checkParameterMix } from "../expressions/parameter-mix.ts";
import { parseRequestExpressions } from "../expressions/request-expressions.ts";
import { describeConsumed, getConsumedUnits } from "../items/capacity.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { type ItemLocation, locateKey } from "../items/keys.ts";
import { checkAttributeNames } from "../reading/page.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { requireUsableTable } from "../tables/status.ts";
import { checkDistinct, toRetryableError } from "./batch.ts";

type TableRequest = NonNullable<ApiRequest<"BatchGetItem">["RequestItems"]>[string];

const maxKeys = 100;
/** The maximum size of one response. The remaining keys are returned as unprocessed. */
const maxResponseBytes = 16 * 1024 * 1024;

/** The reads requested from one table. */
interface TableReads {
  readonly name: string;
  /** The part of the request for this table, as the client sent it. */
  readonly asked: TableRequest;
  readonly keys: readonly Document[];
  /** The attributes to return, or undefined for the whole item. */
  readonly paths: readonly Path[] | undefined;
}

export const batchGetItem: Handler<"BatchGetItem"> = async (request, context) => {
  const { RequestItems: tables = {}, ReturnConsumedCapacity: capacityDetail } = request;
  const parts = Object.entries(tables).map(parseTableReads);
  if (parts.length === 0) throw invalid("The requestItems parameter is required for BatchGetItem");
  if (parts.reduce((sum, { keys }) => sum + keys.length, 0) > maxKeys) {
    throw invalid("Too many items requested for the BatchGetItem call");
  }
  const now = context.region.now();
  const locatedReads = parts.map((part) => {
    const table = requireUsableTable(context.account, part.name, now);
    const places = part.keys.map((key) => locateKey(table, key));
    checkDistinct(places);
    return { ...part, places };
  });
  const tableResults = await Promise.all(locatedReads.map((part) => readTable(context, part)));
  const hasAllFailed = tableResults.every(({ got: results }) =>
    results.every((result) => result instanceof Error),
  );
  if (hasAllFailed) throw tableResults[0]!.got[0];
  let bytes = 0;
  const responses: [string, Document[]][] = [];
  const unprocessed: [string, object][] = [];
  for (const { name, asked, got: results, paths } of tableResults) {
    const items: Document[] = [];
    const unprocessedKeys: unknown[] = [];
    for (const [index, result] of results.entries()) {
      const item = result instanceof Error ? undefined : result.item;
      if (result instanceof Error || bytes > maxResponseBytes)
        unprocessedKeys.push(asked.Keys[index]!.json);
      else if (item !== undefined) {
        bytes += documentSize(item);
        items.push(paths === undefined ? item : projectDocument(item, paths));
      }
    }
    responses.push([name, items]);
    if (unprocessedKeys.length > 0) unprocessed.push([name, { ...asked, Keys: unprocessedKeys }]);
  }
  return {
    Responses: Object.fromEntries(responses),
    UnprocessedKeys: Object.fromEntries(unprocessed),
    ...(capacityDetail === undefined || capacityDetail === "NONE"
      ? {}
      : {
          ConsumedCapacity: tableResults.map(({ name, got: results }) =>
            describeConsumed(capacityDetail, name, {
              table: results.reduce(
                (sum, result) => sum + (result instanceof Error ? 0 : result.units),
                0,
              ),
            }),
          ),
        }),
  };
};

function parseTableReads([name, asked]: readonly [string, TableRequest]): TableReads {
  checkParameterMix(asked, { expressions: ["ProjectionExpression"], older: ["AttributesToGet"] });
  checkAttributeNames(asked.AttributesToGet);
  const { projection } = parseRequestExpressions(asked);
  const paths = projection ?? asked.AttributesToGet?.map((attribute) => [attribute]);
  return { name, asked, keys: asked.Keys.map((key) => key.read()), paths };
}

type ReadResult = { readonly item: Document | undefined; readonly units: number } | Error;

async function readTable<Placed extends TableReads & { readonly places: readonly ItemLocation[] }>(
  { region }: Context,
  part: Placed,
): Promise<Placed & { readonly got: readonly ReadResult[] }> {
  const consistency = part.asked.ConsistentRead === true ? "strong" : "eventual";
  const results = await Promise.all(
    part.places.map(async (place): Promise<ReadResult> => {
      const response = await region.ask({ kind: "get", ...place, consistency });
      if (response.kind !== "done") return toRetryableError(response);
      return { item: parseStoredItem(response.value), units: getConsumedUnits(response) };
    }),
  );
  return { ...part, got: results };
}
