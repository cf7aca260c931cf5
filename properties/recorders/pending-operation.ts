/** Creates the history entry for a request that has been sent but has no response yet. */

import type { Invoked } from "../../sim/client/facts.ts";
import type { Operation, PartOperation } from "../../sim/client/history.ts";
import type { Address } from "../../sim/kernel/role.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { itemName, toItemKey } from "../../sim/parts/requests/item-key.ts";
import type {
  Change,
  ChangeAction,
  PageRequest,
  TransactAction,
  TransactGet,
  TransactWrite,
} from "../../sim/parts/requests/operation.ts";
import { type MutableOperation, unsatisfiableCondition } from "./document-changes.ts";

/**
 * The outcome starts as "info", which means unknown.
 *
 * @param units the consumed capacity to assume until a response reports it
 */
export function createPendingOperation(
  from: Address,
  fact: Invoked,
  now: SimTime,
  units: number | undefined,
): MutableOperation {
  const { request, client, attempt, retryOf, phase } = fact;
  // A document change has no known effect yet, so it starts as a put that cannot succeed.
  const isChange = request.kind === "change-document";
  const operation: MutableOperation = {
    request: request.request,
    client,
    process: from,
    kind: isChange ? "put" : request.kind,
    key: itemName(request),
    consistency: "consistency" in request ? request.consistency : undefined,
    argument: isChange ? "" : getArgument(request),
    condition: isChange
      ? unsatisfiableCondition
      : "condition" in request
        ? request.condition
        : undefined,
    attempt,
    retryOf,
    phase,
    invoked: now,
    completed: undefined,
    outcome: "info",
    result: undefined,
    version: 0,
    units,
    error: undefined,
    // With the common optional fields, nearly all operations have the same hidden class.
    item: undefined,
    bytes: undefined,
    promised: undefined,
    position: undefined,
    invokedTick: undefined,
    completedTick: undefined,
  };
  addDetails(operation, fact);
  return operation;
}

/** Adds the fields that only some operations have. */
function addDetails(operation: MutableOperation, fact: Invoked): void {
  const { request, tenant, pageOf, readsBack } = fact;
  if (readsBack !== undefined) operation.readsBack = readsBack;
  if (tenant !== undefined) operation.tenant = tenant;
  if (request.sort !== undefined || request.table !== undefined) {
    operation.item = toItemKey(request);
  }
  if ("batch" in request && request.batch !== undefined) operation.batch = request.batch;
  if (request.kind === "transaction") operation.parts = [];
  if (request.kind === "put" || request.kind === "update") operation.bytes = request.bytes;
  const attributes = getAttributes(request);
  if (attributes !== undefined) operation.attributes = attributes;
  if (request.kind === "transact-write" && request.actions.some(getAttributes))
    operation.partAttributes = request.actions.map(getAttributes);
  if (request.kind === "transact-write" || request.kind === "transact-get") {
    operation.parts = createPendingParts(request);
    if (request.kind === "transact-write" && request.token !== undefined) {
      operation.token = request.token;
    }
  }
  if (request.kind !== "query" && request.kind !== "scan") return;
  operation.item = toItemKey(request);
  if (request.filter !== undefined && !("segment" in request)) operation.filter = request.filter;
  operation.range = {
    wanted: request.kind === "query" ? request.wanted : undefined,
    backwards: request.kind === "query" && request.backwards,
    ...(request.index === undefined ? {} : { index: request.index }),
    ...(isFilteredOrSegmented(request) ? { isPart: true } : {}),
    limit: request.limit,
    startAfter: request.startAfter,
    pageOf,
  };
}

const getAttributes = (write: Invoked["request"] | TransactAction | ChangeAction) =>
  write.kind === "put" ? write.attributes : write.kind === "update" ? write.sets : undefined;

const isFilteredOrSegmented = (request: PageRequest): boolean =>
  request.filter !== undefined || (request.kind === "scan" && request.segment !== undefined);

function createPendingParts(
  request: TransactGet | TransactWrite<TransactAction | ChangeAction>,
): readonly PartOperation[] {
  const noResult = { result: undefined, version: 0 };
  if (request.kind === "transact-get") {
    const read = { kind: "get", argument: undefined, condition: undefined } as const;
    return request.items.map((item) => ({ ...read, item, key: itemName(item), ...noResult }));
  }
  return request.actions.map((action) => {
    const target = { item: toItemKey(action), key: itemName(action) };
    if (action.kind === "change-document") {
      const kind = action.change.write.kind === "check" ? "condition-check" : "put";
      return { kind, ...target, argument: "", condition: unsatisfiableCondition, ...noResult };
    }
    return {
      kind: action.kind,
      ...target,
      argument: getArgument(action),
      condition: action.condition,
      ...("bytes" in action ? { bytes: action.bytes } : {}),
      ...noResult,
    };
  });
}

function getArgument(
  request: Exclude<Invoked["request"], Change> | TransactAction,
): Operation["argument"] {
  if (request.kind === "put") return request.value;
  return request.kind === "update" ? request.add : undefined;
}
