/**
 * Draws the requests of a run individually, so that all kinds of requests contend for the same few
 * items.
 */

import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import type {
  AnyCall,
  Call,
  GetCall,
  WriteCall,
  WriteRequirement,
} from "../../../../sim/client/call.ts";
import { writtenLog } from "../../../../sim/client/request-log/written-log.ts";
import { recorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import type { Duration } from "../../../../sim/kernel/time.ts";
import { type ItemKey, itemName, toItemKey } from "../../../../sim/parts/requests/item-key.ts";
import type { Attributes, SortKeyCondition } from "../../../../sim/parts/requests/operation.ts";
import { isGlobal, type TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";

export interface RequestOptions {
  readonly count: number;
  readonly duration: Duration;
  /** Absent for a single replication group, which has no tables. */
  readonly table?: TableSpec;
  readonly partitionKeys: number;
  readonly sortKeys: number;
  readonly transactions?: boolean;
}

interface RequestContext extends RequestOptions {
  readonly random: RandomStream;
  /** The item sizes to choose from, in bytes. */
  readonly sizes: readonly number[];
  /**
   * Whether a transaction stays within one partition key. Such a transaction usually has no
   * idempotency token.
   */
  readonly singlePartition: boolean;
  /** Whether transactions also update, delete and check items, in addition to putting them. */
  readonly mixedActions: boolean;
}

type DrawCall = (context: RequestContext) => AnyCall;

export function drawRequests(random: RandomStream, options: RequestOptions): Workload {
  const context: RequestContext = {
    ...options,
    random,
    sizes: pick(random, [[200], [200], [100, 1_100], [300, 4_200]]),
    singlePartition: options.table?.sorted === true && oneIn(random, 2),
    mixedActions: oneIn(random, 2),
  };
  const mix = drawMix(context);
  const maxBurst = pick(random, [1, 4, 10]);
  const times: number[] = [];
  while (times.length < options.count) {
    // Requests in a burst overlap, which evenly spread requests would rarely do at this rate.
    const start = random.below(options.duration - burstLength);
    for (let remaining = drawInteger(random, 1, maxBurst); remaining > 0; remaining -= 1)
      times.push(start + random.below(burstLength));
  }
  const requests = times
    .sort((left, right) => left - right)
    .map((at) => ({ at, client: random.below(3), call: pick(random, mix)(context) }));
  return recorded({ log: writtenLog(requests), reads: "strong", retries: !oneIn(random, 3) });
}

/** In microseconds. */
const burstLength = 12_000;

/** Returns a list in which each kind of request appears as often as its weight. */
function drawMix({ random, table, transactions }: RequestContext): readonly DrawCall[] {
  const optional: DrawCall[] = [drawGet, drawPut, drawConditionalWrite, drawUpdate, drawDelete];
  const mix: DrawCall[] = [drawGet, drawPut, drawPut];
  if (table !== undefined)
    mix.push(...[drawQuery, drawScan, drawBatch].filter(() => oneIn(random, 2)));
  if (table?.sorted === true) mix.push(drawQuery);
  if (table?.indexes !== undefined) mix.push(drawIndexQuery);
  if (transactions === true) {
    mix.push(drawTransactWrite, drawTransactWrite, drawTransactGet, drawUpdate);
    optional.push(drawTransactWrite, drawTransactGet);
  }
  return [
    ...mix,
    ...optional.flatMap((draw) => Array<DrawCall>(pick(random, [0, 0, 1, 4])).fill(draw)),
  ];
}

const drawItem = ({ random, table, partitionKeys, sortKeys }: RequestContext): ItemKey =>
  toItemKey({
    table: table?.name,
    key: `key-${random.below(partitionKeys)}`,
    sort: table?.sorted ? random.below(sortKeys) : undefined,
  });

function drawItems(context: RequestContext): readonly ItemKey[] {
  const { key } = drawItem(context);
  const items = Array.from({ length: drawInteger(context.random, 2, 5) }, () => ({
    ...drawItem(context),
    ...(context.singlePartition && { key }),
  }));
  return [...new Map(items.map((item) => [itemName(item), item])).values()];
}

const drawConsistency = ({ random }: RequestContext): string =>
  oneIn(random, 4) ? "eventual" : "strong";

const drawGet = (context: RequestContext): GetCall => ({
  kind: "get",
  ...drawItem(context),
  consistency: drawConsistency(context),
  bytes: 10,
});

const drawWrite = (context: RequestContext) => ({
  ...drawItem(context),
  condition: undefined,
  bytes: pick(context.random, context.sizes),
});

const drawPut = (context: RequestContext) =>
  ({
    kind: "put",
    ...drawWrite(context),
    ...(context.table && { attributes: drawAttributes(context) }),
  }) as const;

/**
 * Draws an update with a large increment. Puts write their request numbers as values, and the large
 * increment keeps sums from colliding with those.
 */
const drawUpdate = (context: RequestContext) =>
  ({
    kind: "update",
    ...drawWrite(context),
    add: 1_000_000_000 + context.random.below(1_000_000_000),
  }) as const;

const drawDelete = (context: RequestContext) =>
  ({ kind: "delete", ...drawWrite(context), bytes: 10 }) as const;

const drawAnyWrite = (context: RequestContext) =>
  pick(context.random, [drawPut, drawUpdate, drawDelete])(context);

const conditions = [{ kind: "absent" }, { kind: "exists" }] as const;

const drawConditionalWrite = (context: RequestContext): WriteCall => ({
  ...drawAnyWrite(context),
  condition: pick<WriteRequirement>(context.random, [...conditions, "unchanged"]),
});

/**
 * Draws a put's attributes. The TTL values are in seconds: too old for TTL to delete, already past,
 * during the run, and after the run.
 */
const drawAttributes = ({ random, table }: RequestContext): Attributes => ({
  ...(!oneIn(random, 5) && { color: `color-${random.below(3)}` }),
  ...(!oneIn(random, 5) && { rank: random.below(4) }),
  ...(table?.expiry &&
    oneIn(random, 2) && { expires: pick(random, [-200_000_000, -1, -1, 1, 2, 60]) }),
});

function drawBatch(context: RequestContext): AnyCall {
  const draws = oneIn(context.random, 2) ? [drawGet] : [drawPut, drawDelete];
  const calls = drawItems(context).map((item) => ({
    call: {
      ...pick<(context: RequestContext) => GetCall | WriteCall>(context.random, draws)(context),
      ...item,
    },
    attempt: 0,
  }));
  return { kind: "batch", key: "", bytes: 100, calls };
}

const drawPaging = (context: RequestContext) => ({
  table: context.table!.name,
  consistency: drawConsistency(context),
  // The limit makes a read of the whole table take at most about three pages. `follow` makes the
  // client request every page.
  limit: pick(context.random, [
    undefined,
    Math.ceil((context.partitionKeys * context.sortKeys) / 3),
  ]),
  ...(oneIn(context.random, 6) && { filter: { attribute: "color", equals: "color-0" } }),
  startAfter: undefined,
  follow: true,
  bytes: 10,
});

const drawScan = (context: RequestContext): Call => ({
  kind: "scan",
  key: "",
  ...drawPaging(context),
});

function drawQuery(context: RequestContext): Extract<Call, { kind: "query" }> {
  const { random, sortKeys, table } = context;
  const value = random.below(sortKeys);
  const sortCondition: SortKeyCondition =
    table?.sorted && oneIn(random, 2)
      ? pick<SortKeyCondition>(random, [
          { kind: "between", low: value, high: value + 2 },
          ...(["equals", "before", "at-most", "after", "at-least"] as const).map((kind) => ({
            kind,
            value,
          })),
        ])
      : { kind: "all" };
  return {
    kind: "query",
    key: drawItem(context).key,
    wanted: sortCondition,
    backwards: oneIn(random, 2),
    ...drawPaging(context),
  };
}

function drawIndexQuery(context: RequestContext): Call {
  const index = pick(context.random, context.table!.indexes!);
  const query = { ...drawQuery(context), index: index.name, wanted: { kind: "all" } } as const;
  return isGlobal(index)
    ? { ...query, key: `color-${context.random.below(3)}`, consistency: "eventual" }
    : query;
}

function drawTransactWrite(context: RequestContext): Call {
  const { random, mixedActions, singlePartition } = context;
  const actions = drawItems(context).map((item) => {
    if (!mixedActions) return { ...drawPut(context), ...item };
    const condition = oneIn(random, 4) ? pick(random, conditions) : undefined;
    if (condition !== undefined && oneIn(random, 2))
      return { kind: "condition-check", ...item, condition } as const;
    return { ...drawAnyWrite(context), ...item, condition };
  });
  return {
    kind: "transact-write",
    key: "",
    actions,
    // Three in four transactions have an idempotency token, or one in four within a partition.
    token: oneIn(random, 4) === singlePartition,
    bytes: 500,
  };
}

const drawTransactGet = (context: RequestContext): Call => ({
  kind: "transact-get",
  key: "",
  items: drawItems(context),
  bytes: 50,
});
