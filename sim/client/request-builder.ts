import type { Condition, Value } from "../parts/requests/condition.ts";
import { toItemKey } from "../parts/requests/item-key.ts";
import type {
  PageRequest,
  Request,
  RequestId,
  ResultSelection,
  TransactRequest,
  Write,
} from "../parts/requests/operation.ts";
import {
  type Call,
  isPageCall,
  isTransactCall,
  type PageCall,
  type TransactCall,
  type WriteCall,
} from "./call.ts";

/**
 * Builds the request message for one attempt at a call, with the given ID, value and resolved
 * condition. For a transaction, `value` is the ID of its first attempt, which also forms its token.
 */
export function buildRequest(
  call: Call,
  id: RequestId,
  value: Value,
  condition: Condition | undefined,
): Request {
  if (isPageCall(call)) return buildPageRequest(call, id);
  if (isTransactCall(call)) return buildTransaction(call, id, value);
  const { sort, table } = call;
  // The most common request is built directly, because spreading is slow.
  if (call.kind === "get" && sort === undefined && table !== undefined)
    return { table, kind: "get", request: id, key: call.key, consistency: call.consistency };
  const request = buildItemRequest(call, id, value, condition);
  if (sort === undefined) return table === undefined ? request : { table, ...request };
  return table === undefined ? { sort, ...request } : { sort, table, ...request };
}

function buildItemRequest(
  call: Exclude<Call, PageCall | TransactCall>,
  id: RequestId,
  value: Value,
  condition: Condition | undefined,
): Request {
  if (call.kind !== "get") {
    const write = buildWrite(call, id, value, condition);
    const { consistency, requires, returnsOld } = call;
    const withRequires = requires === undefined ? write : { requires, ...write };
    const withReturnsOld =
      returnsOld === undefined ? withRequires : { returnsOld, ...withRequires };
    return consistency === undefined ? withReturnsOld : { consistency, ...withReturnsOld };
  }
  return { kind: "get", request: id, key: call.key, consistency: call.consistency };
}

function buildWrite(
  call: WriteCall,
  id: RequestId,
  value: Value,
  condition: Condition | undefined,
): Write {
  const { key, bytes } = call;
  switch (call.kind) {
    case "put": {
      const put = { kind: "put", request: id, key, value, bytes, condition } as const;
      return call.attributes === undefined ? put : { attributes: call.attributes, ...put };
    }
    case "update": {
      const update = { kind: "update", request: id, key, add: call.add, bytes, condition } as const;
      return call.sets === undefined ? update : { sets: call.sets, ...update };
    }
    case "delete":
      return { kind: "delete", request: id, key, condition };
  }
}

function buildPageRequest(call: PageCall, id: RequestId): PageRequest {
  const { consistency, limit, startAfter } = call;
  const page = {
    request: id,
    ...toItemKey(call),
    consistency,
    limit,
    startAfter,
    ...pickResultSelection(call),
  };
  if (call.kind === "scan") {
    const { segment, index } = call;
    return {
      kind: "scan",
      ...page,
      ...(segment && { segment }),
      ...(index !== undefined && { index }),
    };
  }
  const { wanted: sortCondition, backwards, index, fetches } = call;
  const query = { kind: "query", ...page, wanted: sortCondition, backwards } as const;
  if (index === undefined) return query;
  return fetches === true ? { ...query, index, fetches } : { ...query, index };
}

const pickResultSelection = ({ filter, projection }: PageCall): ResultSelection => ({
  ...(filter === undefined ? {} : { filter }),
  ...(projection === undefined ? {} : { projection }),
});

function buildTransaction(
  call: TransactCall,
  id: RequestId,
  firstAttemptId: Value,
): TransactRequest {
  const { key } = call;
  if (call.kind === "transact-get") {
    return { kind: "transact-get", request: id, key, items: call.items };
  }
  const actions = call.actions.map((action) =>
    action.kind === "put" ? { ...action, value: action.value ?? firstAttemptId } : action,
  );
  const token = call.token ? { token: `t${firstAttemptId}` } : {};
  return { kind: "transact-write", request: id, key, actions, ...token };
}
