import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type { Path } from "../../../sim/systems/dynamodb/documents/expression.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { projected } from "../../../sim/systems/dynamodb/documents/project.ts";
import { invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { checkMixing } from "../expressions/mixing.ts";
import { expressionsOf } from "../expressions/parsed.ts";
import { describeConsumed, unitsOf } from "../items/capacity.ts";
import { documentOf } from "../items/document-text.ts";
import { type Place, placeOfKey } from "../items/keys.ts";
import { checkNames } from "../reading/page.ts";
import type { Asked } from "../shapes/requests.ts";
import { tableInUse } from "../tables/status.ts";
import { checkDistinct, mayBeTriedAgain } from "./batch.ts";

type OfTable = NonNullable<Asked<"BatchGetItem">["RequestItems"]>[string];

const mostKeys = 100;
/** Of one answer; what is left over is given back as unprocessed. */
const mostBytes = 16 * 1024 * 1024;

/** What is asked of one table. */
interface Part {
  readonly name: string;
  readonly asked: OfTable;
  readonly keys: readonly Document[];
  readonly paths: readonly Path[] | undefined;
}

export const batchGetItem: Handler<"BatchGetItem"> = async (request, context) => {
  const { RequestItems: tables = {}, ReturnConsumedCapacity: wish } = request;
  const parts = Object.entries(tables).map(partOf);
  if (parts.length === 0) throw invalid("The requestItems parameter is required for BatchGetItem");
  if (parts.reduce((sum, { keys }) => sum + keys.length, 0) > mostKeys) {
    throw invalid("Too many items requested for the BatchGetItem call");
  }
  const now = context.region.now();
  const placed = parts.map((part) => {
    const table = tableInUse(context.account, part.name, now);
    const places = part.keys.map((key) => placeOfKey(table, key));
    checkDistinct(places);
    return { ...part, places };
  });
  const read = await Promise.all(placed.map((part) => readPart(context, part)));
  const isRefused = read.every(({ got }) => got.every((one) => one instanceof Error));
  if (isRefused) throw read[0]!.got[0];
  let bytes = 0;
  const responses: [string, Document[]][] = [];
  const unprocessed: [string, object][] = [];
  for (const { name, asked, got, paths } of read) {
    const items: Document[] = [];
    const left: unknown[] = [];
    for (const [index, one] of got.entries()) {
      const item = one instanceof Error ? undefined : one.item;
      if (one instanceof Error || bytes > mostBytes) left.push(asked.Keys[index]!.json);
      else if (item !== undefined) {
        bytes += documentSize(item);
        items.push(paths === undefined ? item : projected(item, paths));
      }
    }
    responses.push([name, items]);
    if (left.length > 0) unprocessed.push([name, { ...asked, Keys: left }]);
  }
  return {
    Responses: Object.fromEntries(responses),
    UnprocessedKeys: Object.fromEntries(unprocessed),
    ...(wish === undefined || wish === "NONE"
      ? {}
      : {
          ConsumedCapacity: read.map(({ name, got }) =>
            describeConsumed(wish, name, {
              table: got.reduce((sum, one) => sum + (one instanceof Error ? 0 : one.units), 0),
            }),
          ),
        }),
  };
};

function partOf([name, asked]: readonly [string, OfTable]): Part {
  checkMixing(asked, { expressions: ["ProjectionExpression"], older: ["AttributesToGet"] });
  checkNames(asked.AttributesToGet);
  const { projection } = expressionsOf(asked);
  const paths = projection ?? asked.AttributesToGet?.map((attribute) => [attribute]);
  return { name, asked, keys: asked.Keys.map((key) => key.read()), paths };
}

type Got = { readonly item: Document | undefined; readonly units: number } | Error;

async function readPart<Placed extends Part & { readonly places: readonly Place[] }>(
  { region }: Context,
  part: Placed,
): Promise<Placed & { readonly got: readonly Got[] }> {
  const consistency = part.asked.ConsistentRead === true ? "strong" : "eventual";
  const got = await Promise.all(
    part.places.map(async (place): Promise<Got> => {
      const answer = await region.ask({ kind: "get", ...place, consistency });
      if (answer.kind !== "done") return mayBeTriedAgain(answer);
      return { item: documentOf(answer.value), units: unitsOf(answer) };
    }),
  );
  return { ...part, got };
}
