import { getCachedRingPosition } from "../../../../sim/parts/replication/hash-ring.ts";
import type { Page, Query } from "../../../../sim/parts/requests/operation.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleView } from "../../../contracts/property.ts";
import { findIndexKey } from "../../../history-analysis/rules/expected-page.ts";
import { type ClusterTracker, getTracker } from "../tracking/cluster-tracker.ts";
import type { Mutation } from "../tracking/key-log.ts";
import { checkResult, findRequired, satisfiesLevel } from "../tracking/read-rules.ts";
import type { TrackedRequest } from "../tracking/tracked-request.ts";

export const cassandraQueriesSeeAcknowledged = defineInvariant({
  name: "cassandra-queries-see-acknowledged",
  label: "quorum queries see acknowledged writes",
  aspect: "consistency",
  violation: "wrong query results",
  statement:
    "An index query returns matching rows in token order, and reflects every acknowledged write whose quorum it overlaps.",
  source: "Cassandra's manual, secondary indexes; CASSANDRA-8272",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /** Maps "column=value" to the keys that have ever had that value in that column. */
    const index = new Map<string, Set<string>>();
    return (step) => {
      const { actor } = tracker.observe(step);
      for (const { key, attributes } of tracker.created) {
        for (const column in attributes) {
          const term = `${column}=${attributes[column]}`;
          index.set(term, (index.get(term) ?? new Set<string>()).add(key));
        }
      }
      for (const { tracked, response } of tracker.completed) {
        const { request } = tracked;
        const { page } = response;
        if (request.kind !== "query" || page === undefined) continue;
        const query = { ...request, index: findIndexKey(request, tracker.setup.indexes)! };
        count();
        const term = `${query.index}=${query.key}`;
        const result = {
          tracker,
          tracked,
          actor,
          query,
          page,
          candidates: index.get(term) ?? new Set<string>(),
        };
        const error = checkReturnedRows(result) ?? checkOmittedRows(result) ?? checkRepair(result);
        if (error !== undefined) return `query r${query.request} for ${term}: ${error}`;
      }
      return undefined;
    };
  },
});

interface QueryResult {
  readonly tracker: ClusterTracker;
  readonly tracked: TrackedRequest;
  readonly actor: RoleView<NodeState, unknown>;
  readonly query: Query;
  readonly page: Page;
  /** The keys that have ever had the queried value. */
  readonly candidates: ReadonlySet<string>;
}

/** Checks the limit, order and freshness of the returned rows, and that each matches the query. */
function checkReturnedRows(result: QueryResult): string | undefined {
  const { tracker, tracked, actor, query, page, candidates } = result;
  if (query.limit !== undefined && page.items.length > query.limit)
    return `the page exceeds the limit of ${query.limit}`;
  let previous = query.startAfter;
  for (const { of: baseKey, value } of page.items) {
    const key = tablePrefix(query) + baseKey!.key;
    if (previous !== undefined && !isAfter(key, previous))
      return `${key} does not follow ${previous} in token order`;
    previous = key;
    const { confirmations, mutations, isCounter } = tracker.getLog(key);
    if (isCounter) continue;
    const error = checkResult(
      tracker,
      actor,
      key,
      value,
      findRequired(tracker, tracked, confirmations, actor.state),
    );
    if (error !== undefined) return error;
    // Find a write that explains the row. The indexed column may come from another write, if the
    // write of this value omitted the column or both have the same timestamp.
    const source = mutations.findLast(
      (each) =>
        each.value === value &&
        (each.attributes?.[query.index!] === undefined ||
          matches(each, query) ||
          mutations.some((other) => other.timestamp === each.timestamp && matches(other, query))),
    );
    if (source === undefined || !candidates.has(key))
      return `${key} was returned but does not match`;
  }
  return undefined;
}

function checkOmittedRows(result: QueryResult): string | undefined {
  const { tracker, tracked, actor, query, page, candidates } = result;
  const prefix = tablePrefix(query);
  const returned = new Set(page.items.map(({ of: baseKey }) => prefix + baseKey!.key));
  for (const key of candidates) {
    if (returned.has(key) || !key.startsWith(prefix)) continue;
    const { confirmations, mutations } = tracker.getLog(key);
    const required = findRequired(tracker, tracked, confirmations, actor.state);
    // An increment has no timestamp, and does not confirm the indexed column of an initial item.
    if (required === undefined || required.timestamp === Number.NEGATIVE_INFINITY) continue;
    const replacement = mutations.findLast(
      (each) =>
        each.timestamp >= required.timestamp &&
        (!matches(each, query) || each.removedAt <= tracker.maxClock),
    );
    if (replacement !== undefined) continue;
    if (query.startAfter !== undefined && !isAfter(key, query.startAfter)) continue;
    if (page.last !== undefined && isAfter(key, page.last)) continue;
    return `${actor.address} omitted ${key}, although a matching write was ${required.by} before the query began`;
  }
  return undefined;
}

function checkRepair({ tracker, tracked, actor, query, page }: QueryResult): string | undefined {
  const { state } = actor;
  if (state.setup.config.readRepair === "NONE" || tracked.quorum.total === 1) return undefined;
  for (const { of: baseKey, value } of page.items) {
    const log = tracker.getLog(tablePrefix(query) + baseKey!.key);
    const repaired = log.mutations.findLast(
      (each) =>
        each.value === value &&
        satisfiesLevel(log.listHolders(each.timestamp), tracked.level, state),
    );
    if (repaired === undefined && !log.isCounter)
      return `${state.self} returned ${baseKey!.key} before read repair had finished`;
  }
  return undefined;
}

const tablePrefix = ({ table }: Query): string => (table === undefined ? "" : `${table}/`);

const matches = ({ attributes }: Mutation, { index, key }: Query): boolean =>
  String(attributes?.[index!]) === key;

const isAfter = (key: string, other: string): boolean =>
  getCachedRingPosition(key) === getCachedRingPosition(other)
    ? key > other
    : getCachedRingPosition(key) > getCachedRingPosition(other);
