/** MongoDB-specific metrics: elections, rollbacks and sharded queries. */

import type { History } from "../../../sim/client/history.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import type { PageItem } from "../../../sim/parts/requests/operation.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { Recorder } from "../../contracts/system-checks.ts";
import { createRollbackLedger, hasSkipped } from "../../metrics/rollback-ledger.ts";
import type { Measure, Measures } from "../../results/measure.ts";
import { readAcknowledged, responseKinds } from "./acknowledged.ts";
import { findPrimaries } from "./copies.ts";
import {
  type EntryName,
  getEntryName,
  getOpTimePosition,
  getOpTimeTerm,
  parseEntryName,
  toOpTime,
} from "./entry-times.ts";

/**
 * Records `elections` and these metrics:
 * - `rolledBack`: writes that some member rolled back, or acknowledged and then lost.
 * - `acknowledgedRolledBack`: those that had been acknowledged to a client.
 * - `shardsPerQuery`: the mean number of shards contacted per query.
 * - `documentsCountedTwice`: documents that a query found on two shards.
 */
export function recordMongodb(): Recorder {
  const acknowledged = readAcknowledged();
  const ledger = createRollbackLedger<EntryName>();
  return {
    rolledBackRequests(world) {
      const primaries = findPrimaries(world);
      return ledger.listRequests((entry) => {
        const [replicaSet, time] = parseEntryName(entry);
        const terms = primaries.get(replicaSet)?.terms ?? [];
        return hasSkipped(terms, getOpTimeTerm(time), getOpTimePosition(time));
      });
    },
    observer: {
      watches: [member],
      subscriptions: [
        subscribe(member, { receives: ["ask"], events: ["persisted"], sends: responseKinds }),
      ],
      onStep(step) {
        const roleStep = step.by(member);
        if (roleStep === undefined) return;
        const { state } = roleStep.actor;
        const { event } = roleStep;
        if (event?.kind === "message" && event.message.kind === "ask")
          ledger.receive(event.message.request);
        for (const { request, at, isWrite } of acknowledged(step))
          if (isWrite) ledger.acknowledge(getEntryName(state, at), request);
        // An "undone" record lists the oplog entries that the member has rolled back.
        if (event?.kind !== "persisted" || event.record.kind !== "undone") return;
        for (const entry of event.record.entries) {
          if (entry.changes.length > 0) ledger.rollBack(getEntryName(state, toOpTime(entry)));
        }
      },
    },
    measures({ history, marks }) {
      const toCount = (value: number): Measure => ({ value, unit: "count" });
      const rollbacks = ledger.count(history);
      return {
        elections: toCount(marks.get("election-won") ?? 0),
        rolledBack: toCount(rollbacks.entries),
        acknowledgedRolledBack: toCount(rollbacks.acknowledged),
        ...measureShardQueries(history, marks.get("shard-queried") ?? 0),
      };
    },
  };
}

const getDocumentName = ({ key, sort }: Pick<PageItem, "key" | "sort">): string =>
  sort === undefined ? key : `${key}/${sort}`;

function measureShardQueries({ operations }: History, shardRequests: number): Measures {
  const queries = operations.filter(({ kind, error }) => kind === "query" && error === undefined);
  if (queries.length === 0 || shardRequests === 0) return {};
  let duplicates = 0;
  for (const { page } of queries) {
    const items = page?.items ?? [];
    duplicates +=
      items.length -
      new Set(
        items.map(({ key, sort, of: documentKey = { key, sort } }) => getDocumentName(documentKey)),
      ).size;
  }
  return {
    shardsPerQuery: { value: shardRequests / queries.length, unit: "shards" },
    documentsCountedTwice: { value: duplicates, unit: "count" },
  };
}
