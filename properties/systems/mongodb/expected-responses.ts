/**
 * Computes from the oplog what a member must respond to each kind of request. In this file, `at` is
 * an oplog time, and `tree.read(key, at)` returns the document as of that time.
 */

import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type {
  Done,
  Get,
  PageRequest,
  Rejected,
  RequestId,
  TransactWrite,
  Write,
} from "../../../sim/parts/requests/operation.ts";
import type { MongoRequest } from "../../../sim/systems/mongodb/messages.ts";
import {
  type ClusterMap,
  mapDocumentName,
} from "../../../sim/systems/mongodb/sharding/cluster-map.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import { isConditionMet } from "../../history-analysis/rules/condition.ts";
import { comparePage, findIndexKey } from "../../history-analysis/rules/expected-page.ts";
import {
  applyWrite,
  compareChanges,
  compareValue,
  findViolation,
  type ItemContent,
} from "../../history-analysis/rules/expected-write.ts";
import { getViewName, PageView } from "../../history-analysis/rules/page-view.ts";
import { resolveConcern } from "./acknowledged.ts";
import { formatOpTime } from "./entry-times.ts";
import type { OplogTree } from "./oplog-tree.ts";

export interface PendingRequest {
  readonly request: MongoRequest;
  /** Distinguishes the attempts of one request. A later attempt has a higher number. */
  readonly turn: number;
  /** The member's last applied entry just after the request arrived. */
  readonly applied: number;
  /** The newest commit point of any member at that time. */
  readonly newestCommit: number;
  /** The checkpoint from which the member restarted, if every member had known a later commit point. */
  readonly obsoleteCheckpoint: number | undefined;
}

interface Exchange<Response = Done> {
  readonly arrival: PendingRequest;
  readonly response: Response;
  /** The operation time, which is absent if the response went directly to the client. */
  readonly at: number | undefined;
  readonly state: Readonly<MemberState>;
  readonly tree: OplogTree;
}

interface OpenTransaction {
  readonly snapshot: number;
  readonly writes: Map<string, ItemContent>;
}

export class ResponseChecker {
  private readonly transactions = new Map<RequestId, OpenTransaction>();

  /** Returns what is wrong with a response, if anything. */
  check(exchange: Exchange<Done | Rejected>): string | undefined {
    const { arrival, response, tree, state } = exchange;
    const { request } = arrival;
    if ("transaction" in request && request.transaction !== undefined) {
      return this.checkStatement(request.transaction, exchange);
    }
    if (response.kind === "rejected") return checkRejection(exchange as Exchange<Rejected>);
    const done = exchange as Exchange;
    switch (request.kind) {
      case "begin":
        this.transactions.set(request.request, { snapshot: state.applied, writes: new Map() });
        return undefined;
      case "get":
      case "query":
      case "scan":
        return checkRead(request, done);
      case "transact-get":
        return findViolation(request.items.entries(), ([index, item]) => {
          const expected = tree.read(itemName(item), exchange.at ?? arrival.applied)?.change;
          return compareValue(itemName(item), response.parts?.[index]?.value, expected);
        });
      default:
        return checkWrite(request as Write | TransactWrite, done);
    }
  }

  private checkStatement(
    id: RequestId,
    { arrival, response, tree }: Exchange<Done | Rejected>,
  ): string | undefined {
    const transaction = this.transactions.get(id);
    if (response.kind === "rejected") {
      if (response.reason === "write-conflict") this.transactions.delete(id);
      return undefined;
    }
    if (transaction === undefined) return "the transaction had already ended";
    const { snapshot, writes } = transaction;
    if (arrival.request.kind === "commit") {
      this.transactions.delete(id);
      const at = response.version ?? 0;
      if (!tree.contains(at, snapshot)) return "the transaction's snapshot was rolled back";
      const conflictingKey = [...writes.keys()].find(
        (key) => (tree.read(key, tree.previous(at))?.at ?? 0) > snapshot,
      );
      if (conflictingKey !== undefined)
        return `it overwrote ${conflictingKey}, which changed after the transaction's snapshot`;
      return compareChanges(tree.entryAt(at)?.changes ?? [], writes);
    }
    const request = arrival.request as Get | Write;
    const key = itemName(request);
    const before = writes.get(key) ?? tree.read(key, snapshot)?.change;
    if (request.kind === "get") return compareValue(key, response.value, before);
    if (!isConditionMet(request.condition, before?.value))
      return `the condition on ${key} was false`;
    writes.set(key, applyWrite(request, before));
    return compareValue(key, response.value, writes.get(key));
  }
}

function checkWrite(
  request: Write | TransactWrite,
  { response, tree }: Exchange,
): string | undefined {
  const at = response.version ?? 0;
  const before = tree.previous(at);
  const entry = tree.entryAt(at);
  // Skip a replayed response whose entry is not the original. After a range migration, the original
  // entry of a retried write is in the donor shard's oplog.
  if (response.replayed && entry?.changes.every((each) => each.request === undefined))
    return undefined;
  const expected = new Map<string, ItemContent>();
  const actions = request.kind === "transact-write" ? request.actions : [request];
  for (const [index, action] of actions.entries()) {
    const key = itemName(action);
    const currentItem = tree.read(key, before)?.change;
    if (!isConditionMet(action.condition, currentItem?.value))
      return `the condition on ${key} was false`;
    if (action.kind === "condition-check") continue;
    expected.set(key, applyWrite(action, currentItem));
    const problem = compareValue(
      key,
      (response.parts?.[index] ?? response).value,
      expected.get(key),
    );
    if (problem !== undefined) return problem;
  }
  const changes = entry?.changes ?? [];
  const isRepeated = ({ key, isInternal }: (typeof changes)[number]): boolean =>
    isInternal === true && tree.read(key, before) !== undefined;
  if (request.kind === "transact-write" && changes.some(isRepeated)) {
    return "an earlier attempt of the transaction had already committed";
  }
  return compareChanges(
    changes.filter(({ isInternal }) => !isInternal),
    expected,
  );
}

/**
 * Checks a rejection for a failed condition. A write may wait before it runs, so the condition only
 * needs to have been false at some point since the request arrived.
 */
function checkRejection({
  arrival,
  response,
  state,
  tree,
}: Exchange<Rejected>): string | undefined {
  if (response.reason !== "condition-failed" && !response.reasons?.includes("condition-failed"))
    return undefined;
  const request = arrival.request as Write | TransactWrite;
  const actions = request.kind === "transact-write" ? request.actions : [request];
  const isMajority = resolveConcern(request, state) === "majority";
  for (
    let at: number = isMajority ? state.committed : state.applied;
    at > 0 && at >= arrival.applied;
    at = tree.previous(at)
  ) {
    if (
      actions.some(
        (each) => !isConditionMet(each.condition, tree.read(itemName(each), at)?.change.value),
      )
    )
      return undefined;
  }
  return `the condition was not false in any ${isMajority ? "committed " : ""}state since the request arrived`;
}

function checkRead(request: Get | PageRequest, exchange: Exchange): string | undefined {
  const { arrival, response, state, tree } = exchange;
  const { role, committed, applied } = state;
  if (role !== "primary" && role !== "secondary") return `the member is in state ${role}`;

  const concern = resolveConcern(request, state);
  // A primary can confirm a linearizable read and step down in the same event.
  if (
    role === "secondary" &&
    concern !== "linearizable" &&
    state.setup.config.readPreference === "primary"
  )
    return "a secondary served it despite read preference primary";
  const isMajority = concern === "majority" || concern === "snapshot";
  const at = exchange.at ?? (isMajority ? Math.min(committed, applied) : arrival.applied);
  if ((isMajority || concern === "linearizable") && at > committed) {
    return `read concern ${concern} read at ${formatOpTime(at)}, beyond the commit point ${formatOpTime(committed)}`;
  }
  if (isMajority && committed === arrival.obsoleteCheckpoint) {
    return `read concern ${concern} read at ${formatOpTime(at)} after a restart, although every member had known a later commit point`;
  }
  if (concern === "linearizable" && at < arrival.newestCommit) {
    return `read concern linearizable read at ${formatOpTime(at)}, although ${formatOpTime(arrival.newestCommit)} was already committed`;
  }
  if (request.kind === "get") {
    return compareValue(
      itemName(request),
      response.value,
      tree.read(itemName(request), at)?.change,
    );
  }
  // Read concern "available" also returns the documents that another shard owns.
  const map =
    concern === "available" ? undefined : tree.read(mapDocumentName, isMajority ? applied : at);
  const chunks = map && (JSON.parse(String(map.change.value)) as ClusterMap).chunks;
  const { indexes, config, cluster } = state.setup;
  // Each member and read concern has its own view, because their positions can be far apart.
  const view = tree.getView(
    `${state.self} ${concern} ${getViewName(request)}`,
    at,
    () =>
      new PageView(request, findIndexKey(request, indexes), ({ key, sort }) => itemKey(key, sort)),
  );
  return comparePage(response.page!, request, view, {
    maxItems: firstBatchSize,
    isOwned({ key, sort }) {
      const token = chunks && itemKey(key, sort, config.keySalt);
      const owner = chunks?.findLast(({ from }) => from <= token!)?.shard;
      return owner === undefined || owner === cluster?.shard;
    },
  });
}

/** MongoDB's default number of documents in the first batch of a cursor. */
const firstBatchSize = 101;
