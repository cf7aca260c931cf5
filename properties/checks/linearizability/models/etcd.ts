import { anyFootprint, illegal, type Model } from "../model.ts";

export interface EtcdItem {
  readonly key: string;
  readonly value: string;
  /** The store revision created by the key's last write. */
  readonly revision: number;
}

interface EtcdRange {
  readonly kind: "range";
  readonly start: string;
  /** The exclusive end of the range. Empty if only `start` is requested. */
  readonly end: string;
  /** The maximum number of items, or 0 for no limit. */
  readonly limit: number;
}

export type EtcdOperation =
  | EtcdRange
  | { readonly kind: "put"; readonly key: string; readonly value: string; readonly lease: string }
  | { readonly kind: "delete"; readonly key: string };

/**
 * A request to etcd. The kind "nothing" stands for requests that do not affect the modeled state,
 * such as defragment and compact.
 */
export type EtcdRequest =
  | {
      readonly kind: "txn";
      /** The revision that each key's last write must have. 0 means that the key must not exist. */
      readonly conditions: readonly { readonly key: string; readonly revision: number }[];
      readonly success: readonly EtcdOperation[];
      readonly failure: readonly EtcdOperation[];
    }
  | { readonly kind: "grant" | "revoke"; readonly lease: string }
  | { readonly kind: "nothing" };

export interface EtcdResult {
  readonly items: readonly EtcdItem[];
  /** The number of keys in the range, before the limit is applied. */
  readonly count: number;
  readonly deleted: number;
}

export interface EtcdCall {
  readonly request: EtcdRequest;
  /** The store's revision after the call, or undefined if it is unknown. */
  readonly revision: number | undefined;
  /**
   * `failed` means that a condition was false, so the `failure` operations ran. The field is
   * undefined if the results are unknown.
   */
  readonly answer:
    | { readonly failed: boolean; readonly results: readonly EtcdResult[] }
    | undefined;
}

interface StoredValue {
  readonly value: string;
  readonly revision: number;
  /** The lease that the key is attached to, or "" for none. */
  readonly lease: string;
}

export interface EtcdState {
  readonly revision: number;
  readonly items: ReadonlyMap<string, StoredValue>;
  readonly leases: ReadonlySet<string>;
}

/**
 * A model of etcd's key-value store. Every transaction that writes creates one new revision of the
 * whole store, and every response reports the revision that it saw.
 */
export const etcd: Model<EtcdState, EtcdCall> = {
  name: "etcd",
  initial: { revision: 1, items: new Map(), leases: new Set() },
  step(state, { request, revision, answer }) {
    // Most illegal orders fail these cheap tests, before any state is copied.
    if (revision !== undefined && revision - state.revision > 1) return illegal;
    if (revision !== undefined && revision < state.revision) return illegal;
    const { next, failed, results } = applyRequest(state, request);
    if (revision !== undefined && next.revision !== revision) return illegal;
    if (answer === undefined) return next;
    return answer.failed === failed && areSameResults(answer.results, results) ? next : illegal;
  },
  keyOf: ({ revision, items, leases }) =>
    JSON.stringify([revision, [...items].sort(byKey), [...leases].sort(byText)]),
  rank: ({ revision }) => revision,
  footprint: ({ request }) => ({ ...anyFootprint, isReadOnly: isReadOnly(request), lowers: false }),
  signature: ({ request, revision }) => JSON.stringify([request, revision]),
};

const byText = (one: string, other: string): number => (one < other ? -1 : 1);

const byKey = ([one]: readonly [string, unknown], [two]: readonly [string, unknown]): number =>
  one < two ? -1 : 1;

export const isReadOnly = (request: EtcdRequest): boolean =>
  request.kind === "nothing" ||
  (request.kind === "txn" &&
    [...request.success, ...request.failure].every(({ kind }) => kind === "range"));

interface RequestOutcome {
  readonly next: EtcdState;
  readonly failed: boolean;
  readonly results: readonly EtcdResult[];
}

function applyRequest(state: EtcdState, request: EtcdRequest): RequestOutcome {
  switch (request.kind) {
    case "nothing":
      return { next: state, failed: false, results: [] };
    case "grant": {
      const leases = new Set(state.leases).add(request.lease);
      return { next: { ...state, leases }, failed: false, results: [] };
    }
    case "revoke":
      return { next: revokeLease(state, request.lease), failed: false, results: [] };
    case "txn": {
      const failed = request.conditions.some(
        ({ key, revision }) => (state.items.get(key)?.revision ?? 0) !== revision,
      );
      return { ...runOperations(state, failed ? request.failure : request.success), failed };
    }
  }
}

function revokeLease(state: EtcdState, lease: string): EtcdState {
  const leases = new Set(state.leases);
  leases.delete(lease);
  const items = new Map([...state.items].filter(([, item]) => item.lease !== lease));
  const hasDeletedKeys = items.size < state.items.size;
  return { revision: state.revision + (hasDeletedKeys ? 1 : 0), items, leases };
}

function runOperations(
  state: EtcdState,
  operations: readonly EtcdOperation[],
): Omit<RequestOutcome, "failed"> {
  const revision = state.revision + 1;
  let items: Map<string, StoredValue> | undefined;
  const results = operations.map((operation): EtcdResult => {
    if (operation.kind === "range") return readRange(items ?? state.items, operation);
    const { key } = operation;
    if (operation.kind === "delete") {
      if (!(items ?? state.items).has(key)) return emptyResult;
      items ??= new Map(state.items);
      items.delete(key);
      return { ...emptyResult, deleted: 1 };
    }
    const { value, lease } = operation;
    if (lease !== "" && !state.leases.has(lease)) return emptyResult;
    items ??= new Map(state.items);
    items.set(key, { value, revision, lease });
    return emptyResult;
  });
  return { next: items === undefined ? state : { ...state, revision, items }, results };
}

const emptyResult: EtcdResult = { items: [], count: 0, deleted: 0 };

function readRange(
  items: ReadonlyMap<string, StoredValue>,
  { start, end, limit }: EtcdRange,
): EtcdResult {
  if (end === "") {
    const item = items.get(start);
    return item === undefined
      ? emptyResult
      : { items: [{ key: start, ...item }], count: 1, deleted: 0 };
  }
  const inRange = [...items].filter(([key]) => key >= start && key < end).sort(byKey);
  const limited = limit === 0 ? inRange : inRange.slice(0, limit);
  return {
    items: limited.map(([key, item]) => ({ key, ...item })),
    count: inRange.length,
    deleted: 0,
  };
}

const areSameResults = (one: readonly EtcdResult[], two: readonly EtcdResult[]): boolean =>
  one.length === two.length &&
  one.every(({ items, count, deleted }, position) => {
    const other = two[position]!;
    return (
      count === other.count &&
      deleted === other.deleted &&
      items.length === other.items.length &&
      items.every(({ key, value, revision }, index) => {
        const item = other.items[index]!;
        return key === item.key && value === item.value && revision === item.revision;
      })
    );
  });
