/** A workload is plain data that describes what clients request and when. */

import type { Distribution } from "../../kernel/random/distribution.ts";
import type { Consistency } from "../../parts/requests/operation.ts";
import { type OptionKeys, validateOptions } from "../../parts/settings/options.ts";
import type { Driver } from "../driver.ts";
import type { RecordedLog } from "../request-log/recorded-log.ts";
import type { ReservedIds } from "../scripted-ids.ts";
import { type ClosedArrivals, type OpenArrivals, workers } from "./arrivals.ts";
import type { AttributeChoice } from "./attributes.ts";
import type { KeyChoice } from "./keys.ts";
import { createMix, getIncrementWeight, type Mix } from "./mix.ts";
import type { IndexQueries, Paging, Queries, Scans } from "./page-choice.ts";
import { type ReadBack, validateReadBack } from "./read-back.ts";
import type { SortChoice } from "./sort-keys.ts";
import type { TransactionChoice } from "./transaction-choice.ts";
import { computeMaxItemSize } from "./value-size.ts";
import { indexQueryKeys, mixKeys, pagingKeys, transactionKeys } from "./workload-keys.ts";

/** The consistency level of all reads, or the fraction that is strong, with the rest eventual. */
export type Reads = Consistency | { readonly strong: number };

/** A workload whose requests are generated at random. */
export interface DrawnWorkload {
  readonly arrivals: OpenArrivals | ClosedArrivals;
  readonly mix: Mix;
  /**
   * The level of every read outside a transaction, including that of a read-modify-write. Defaults
   * to the system's default: eventual for a database, and strong for your own protocol.
   */
  readonly reads?: Reads;
  /** Consistency level of single-item writes. Defaults to the system's default. */
  readonly writeConsistency?: Consistency;
  readonly keys: KeyChoice;
  /** The name that the hot key keeps if `--keys` gives another hot-spot distribution. */
  readonly hotKey?: string;
  readonly valueBytes: number;
  /** Size of a key on the wire and on disk. Defaults to the length of its name. */
  readonly keyBytes?: number;
  /** Omitted if the system has only one table. */
  readonly table?: string;
  /** Omitted if the table has no sort key. */
  readonly sort?: SortChoice;
  /** Defaults to reading all items of a partition key, over all pages. */
  readonly queries?: Queries;
  /** Defaults to reading the whole table in full pages. */
  readonly scans?: Scans;
  /** The table's indexes, to which `queries` and `scans` can be directed. Defaults to none. */
  readonly indexes?: readonly IndexQueries[];
  /** Attributes that puts write in addition to the value. Defaults to none. */
  readonly attributes?: readonly AttributeChoice[];
  /** Each write has a condition that these attributes equal a random value. Defaults to none. */
  readonly requires?: readonly string[];
  /** Attributes that an update sets to a random value. Defaults to none. */
  readonly sets?: readonly string[];
  /**
   * A failed conditional write returns the existing item, which the client uses for its next
   * condition.
   */
  readonly returnsOld?: true;
  /**
   * A compare-and-set reads its item first, and starts over if its condition fails. By default, it
   * is sent once, with the value that the client last saw.
   */
  readonly optimisticLocking?: boolean;
  /** Reads each acknowledged write again, from the index of `queries` or else with a get. */
  readonly readBack?: ReadBack;
  /** Defaults to one item per transaction. */
  readonly transactions?: TransactionChoice;
  /** Number of items per batch of gets, puts or deletes. Defaults to no batching. */
  readonly batch?: number;
  /** Whether failed requests are retried, subject to the client's settings. */
  readonly retries: boolean;
  /**
   * Preloads this many of the most frequently requested items. `true` uses a default limit. By
   * default the table starts empty.
   */
  readonly finds?: true | number;
}

/** A workload that replays a request log. */
export interface RecordedWorkload {
  readonly arrivals: {
    readonly kind: "recorded";
    readonly log: RecordedLog;
    /** 1 replays at the recorded speed, and 2 at twice the request rate. */
    readonly scale: number;
  };
  /** In a shrunk run: the workload that the requests were recorded from. */
  readonly original?: Workload;
  /** In a shrunk run: the partition keys whose initial items exist. Defaults to all. */
  readonly initialKeys?: ReadonlySet<string>;
  readonly reservedIds?: ReservedIds;
  readonly readBack?: ReadBack;
  /** The read consistency for entries that do not specify one. Defaults to the system's default. */
  readonly reads?: Reads;
  /** The table of all keys in the log. Omitted if the system has only one table. */
  readonly table?: string;
  /** The index keys of the items, which a log does not record. Their size is part of the item's. */
  readonly attributes?: readonly AttributeChoice[];
  readonly retries: boolean;
}

export type Workload = DrawnWorkload | RecordedWorkload;

/** A workload as its clients get it, with the system's default in place of an omitted read level. */
export type Resolved<Given extends Workload = Workload> = Given & { readonly reads: Reads };

export const withDefaultReads = <Given extends Workload>(
  workload: Given,
  { defaultReads = "strong" }: Pick<Driver, "defaultReads">,
): Resolved<Given> =>
  workload.reads ? (workload as Resolved<Given>) : { ...workload, reads: defaultReads };

export const withDefaultTable = (workload: Workload, table: string | undefined): Workload =>
  table === undefined || workload.table !== undefined ? workload : { ...workload, table };

/** Gives the items of a request log or preset the index keys of the workload that it replaces. */
export function withIndexKeysOf(replaced: Workload | undefined, workload: Workload): Workload {
  const attributes = replaced?.attributes?.filter(({ onEveryItem }) => onEveryItem === true) ?? [];
  if (attributes.length === 0 || workload.attributes !== undefined) return workload;
  if (isRecorded(workload)) return { ...workload, attributes };
  const indexed = { ...workload, attributes };
  const addedBytes = computeMaxItemSize(indexed) - computeMaxItemSize(workload);
  return { ...indexed, valueBytes: Math.max(0, workload.valueBytes - addedBytes) };
}

/** Gives a preset the initial items and the read level of the workload that it replaces. */
export function withDefaultsOf(replaced: Workload | undefined, workload: Workload): Workload {
  if (replaced === undefined || isRecorded(workload)) return workload;
  const finds = isRecorded(replaced) ? undefined : replaced.finds;
  const { reads } = replaced;
  return { ...(finds !== undefined && { finds }), ...(reads && { reads }), ...workload };
}

export const isRecorded = (workload: Workload): workload is RecordedWorkload =>
  workload.arrivals.kind === "recorded";

/** The options of a workload that do not depend on its arrival process. */
export interface Load
  extends Pick<
    DrawnWorkload,
    | "hotKey"
    | "indexes"
    | "requires"
    | "sets"
    | "returnsOld"
    | "optimisticLocking"
    | "reads"
    | "readBack"
  > {
  /** Fraction of requests that are puts, with the rest gets. Specify either this or `mix`. */
  readonly writes?: number;
  readonly mix?: Partial<Mix>;
  readonly writeConsistency?: Consistency;
  readonly keys: KeyChoice;
  /** Default 900, the item size in the measurements of USENIX ATC '22, section 7. */
  readonly valueBytes?: number;
  readonly keyBytes?: number;
  readonly table?: string;
  readonly sort?: SortChoice;
  readonly queries?: Queries;
  readonly scans?: Scans;
  readonly attributes?: readonly AttributeChoice[];
  readonly transactions?: TransactionChoice;
  /** Defaults to no batching. */
  readonly batch?: number;
  /** Default true. */
  readonly retries?: boolean;
  /**
   * Preloads this many of the most frequently requested items, or a default number if `true`. By
   * default the table starts empty.
   */
  readonly finds?: true | number;
}

/** The valid option names. `false` marks a name that is accepted but not suggested. */
const generatedWorkloadKeys: OptionKeys<Omit<Load, "writes">> = {
  writeConsistency: true,
  keys: true,
  hotKey: false,
  valueBytes: true,
  keyBytes: true,
  table: true,
  sort: true,
  batch: true,
  retries: true,
  finds: true,
  requires: true,
  sets: true,
  returnsOld: true,
  optimisticLocking: true,
  mix: mixKeys,
  reads: { strong: true },
  readBack: { after: true, remote: true },
  queries: { ...pagingKeys, wants: true, backwards: true, index: indexQueryKeys },
  scans: { ...pagingKeys, segments: true, index: indexQueryKeys },
  indexes: indexQueryKeys,
  attributes: {
    name: true,
    values: true,
    absent: true,
    stays: true,
    seedTable: true,
    unindexed: true,
    onEveryItem: true,
  },
  transactions: transactionKeys,
};

const loadKeys: OptionKeys<Load> = { writes: true, ...generatedWorkloadKeys };

export const workloadKeys: OptionKeys<Workload> = {
  ...generatedWorkloadKeys,
  arrivals: true,
  original: false,
  initialKeys: false,
  reservedIds: false,
};

export function openLoop(load: Load & { readonly arrivals: OpenArrivals }): DrawnWorkload {
  validateOptions("openLoop", load, { ...loadKeys, arrivals: true });
  return {
    arrivals: load.arrivals,
    ...resolveOptions(load),
  };
}

/**
 * Each of `perClient` workers sends a request, waits for the response, pauses for `think`, and
 * repeats. See `workers`.
 */
export function closedLoop(
  load: Load & { readonly perClient?: number; readonly think?: Distribution },
): DrawnWorkload {
  // A spread of a whole workload includes its arrivals, which the workers replace.
  const spreadKeys = "retries" in load &&
    "valueBytes" in load &&
    "mix" in load && { arrivals: false };
  validateOptions("closedLoop", load, { ...spreadKeys, ...loadKeys, perClient: true, think: true });
  const { perClient, think } = load;
  return {
    arrivals: workers({ ...(perClient !== undefined && { perClient }), ...(think && { think }) }),
    ...resolveOptions(load),
  };
}

export const recorded = (load: {
  readonly log: RecordedLog;
  readonly scale?: number;
  readonly reads?: Reads;
  readonly retries?: boolean;
}): RecordedWorkload => ({
  arrivals: { kind: "recorded", log: load.log, scale: validateScale(load.scale ?? 1) },
  ...validateReads(load),
  retries: load.retries ?? true,
});

function resolveOptions(load: Load): Omit<DrawnWorkload, "arrivals"> {
  const { keys, valueBytes = 900, keyBytes, retries = true } = load;
  return {
    mix: resolveMix(load),
    ...validateReads(load),
    keys,
    valueBytes: validateBytes(valueBytes),
    ...(keyBytes === undefined ? {} : { keyBytes: validateBytes(keyBytes) }),
    ...pickOptionalFields(load),
    retries,
  };
}

function pickOptionalFields(load: Load): Partial<DrawnWorkload> {
  const { writeConsistency, table, sort, queries, scans, attributes, transactions, batch } = load;
  return {
    ...(writeConsistency === undefined ? {} : { writeConsistency }),
    ...(table === undefined ? {} : { table }),
    ...(sort === undefined ? {} : { sort }),
    ...(queries === undefined ? {} : { queries: validatePaging(queries) }),
    ...(scans === undefined ? {} : { scans: validatePaging(scans) }),
    ...(attributes === undefined ? {} : { attributes }),
    ...(transactions === undefined ? {} : { transactions }),
    ...(batch === undefined ? {} : { batch: validateBatchSize(batch) }),
    ...(load.finds === undefined ? {} : { finds: load.finds }),
    ...(load.readBack && { readBack: validateReadBack(load.readBack) }),
    ...(load.hotKey && { hotKey: load.hotKey }),
    ...(load.indexes && { indexes: load.indexes }),
    ...(load.requires && { requires: load.requires }),
    ...(load.sets && { sets: load.sets }),
    ...(load.returnsOld && { returnsOld: load.returnsOld }),
    ...(load.optimisticLocking && { optimisticLocking: load.optimisticLocking }),
  };
}

function validatePaging<Pages extends Paging>(pages: Pages): Pages {
  const { limit = 1 } = pages;
  if (Number.isInteger(limit) && limit >= 1) return pages;
  throw new RangeError(`expected a limit of at least 1 item, got ${limit}`);
}

function validateBatchSize(batch: number): number {
  if (Number.isInteger(batch) && batch >= 1) return batch;
  throw new RangeError(`expected a batch of at least 1 item, got ${batch}`);
}

function resolveMix({ writes, mix }: Load): Mix {
  if ((writes === undefined) === (mix === undefined)) {
    const got = mix === undefined ? "neither" : "both";
    throw new RangeError(`a workload needs exactly one of "writes" and "mix", got ${got}`);
  }
  if (writes === undefined) return createMix(mix ?? {});
  if (writes >= 0 && writes <= 1) return createMix({ get: 1 - writes, put: writes });
  throw new RangeError(`expected a write fraction from 0 to 1, got ${writes}`);
}

function validateReads({ reads }: Pick<Load, "reads">): Pick<Load, "reads"> {
  if (reads === undefined) return {};
  if (typeof reads === "string" || (reads.strong >= 0 && reads.strong <= 1)) return { reads };
  throw new RangeError(`expected a fraction of strong reads from 0 to 1, got ${reads.strong}`);
}

function validateBytes(bytes: number): number {
  if (Number.isInteger(bytes) && bytes >= 0) return bytes;
  throw new RangeError(`expected a size in whole bytes, got ${bytes}`);
}

function validateScale(scale: number): number {
  if (scale > 0 && scale < Number.POSITIVE_INFINITY) return scale;
  throw new RangeError(`expected a scale above 0, got ${scale}`);
}

/** True if clients must remember the values that they saw, for compare-and-set or increments. */
export const needsLastSeenValues = (workload: Workload): boolean =>
  isRecorded(workload) ||
  workload.mix.conditionalPut + workload.mix.conditionalUpdate + getIncrementWeight(workload.mix) >
    0;

/** True if some request sends a get outside a transaction, as a read-modify-write does first. */
export const sendsGets = ({ mix, optimisticLocking }: DrawnWorkload): boolean =>
  mix.get + getIncrementWeight(mix) + (mix.addToSet ?? 0) + (mix.move ?? 0) > 0 ||
  (optimisticLocking === true && mix.conditionalPut + mix.conditionalUpdate > 0);
