/** Runs in which a check fails, for the checks that no bug catalog or control case names. */

import { node as cassandraNode } from "../../../sim/systems/cassandra/node.ts";
import { node as dynamoNode } from "../../../sim/systems/dynamo/node.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { mutateRole } from "../../systems/role-mutation.test-helper.ts";

/** The injected bugs that also fail a check other than their own, on seed 1 of their reproduction. */
export const bugsByCheck: Readonly<Record<string, string>> = {
  "dynamo-reads-merge-r-replicas": "one-answer-is-enough",
  "dynamo-drops-only-replaced-versions": "deletes-leave-nothing",
  "dynamo-quorum-reads-are-fresh": "count-starts-again",
  "cassandra-unavailable-is-justified": "each-quorum-is-any",
  "cassandra-writes-keep-their-replicas": "deletes-leave-nothing",
  "cassandra-hints-are-kept": "hint-forgotten-when-sent",
  "cassandra-stores-only-client-writes": "hint-stamped-anew",
  "cassandra-nodes-recover": "dead-for-good",
  "cassandra-counter-reads-are-correct": "increments-read-the-disk",
  "cassandra-queries-see-acknowledged": "index-rows-not-compared",
  "mongodb-votes-are-binding": "votes-for-who-is-behind",
  "mongodb-commit-point-is-safe": "rolls-back-too-far",
  "mongodb-documents-match-oplog": "rolls-back-too-far",
  "mongodb-sessions-are-causal": "sessions-do-not-wait",
  "relational-promotions-are-safe": "votes-for-less-of-the-log",
  "relational-responses-match-log": "writes-over-changes",
  "relational-indexes-match-tables": "indexes-miss-commits",
};

/** The keys of a file, and a bug to patch into a role while it runs. */
export type Example = readonly [keys: string, mutate?: ReturnType<typeof mutateRole>];

const load = (requests: string) => `workload: { rate: 20/s, keys: 3, requests: "${requests}" }`;
const table = "systems: dynamodb, table: { wcu: 1000 }";
const stale = "systems: cassandra:ONE, faults: [{ at: 100ms, isolate: a }]";
const neverRecovers = `systems: dynamodb-partition, faults: [{ at: 1s, wipe: leader, for: 500ms }],
  settings: { writeQuorum: 3, recoveryRetryInterval: 30min }`;

const fallingVersions: Example = [
  "systems: dynamodb-partition",
  mutateRole(replica, ({ effects, event, handle }) =>
    handle({
      send: (to, message) =>
        effects.send(
          to,
          message.kind === "done"
            ? ({ ...message, version: 1e9 - event.at, position: 1e9 - event.at } as never)
            : message,
        ),
    }),
  ),
];

export const examplesByCheck: Readonly<Record<string, Example>> = {
  // A file has its own versions of the first three checks.
  linearizable: [stale],
  "no-stale-reads": [stale],
  "transactions-serializable": [
    `systems: postgres, duration: 1s,
      workload: { rate: 200/s, requests: interactive-transaction, transactions: { accounts: 3 } }`,
  ],
  "strong-reads-linearizable": [
    "systems: dynamodb-partition",
    mutateRole(replica, ({ effects, handle }) =>
      handle({
        send: (to, message) =>
          effects.send(to, message.kind === "done" ? { ...message, value: -1 } : message),
      }),
    ),
  ],
  "strong-reads-are-monotonic": fallingVersions,
  "strong-reads-are-causal": fallingVersions,
  "writes-keep-session-order": fallingVersions,
  "recovers-after-healing": [neverRecovers],
  "recovers-before-repair": [
    "systems: cassandra:ALL, faults: [{ at: 1s, crash: storage-a-1, for: 6s }], duration: 8s",
  ],
  "progress-during-faults": [
    `systems: dynamo, faults: [{ at: 1s, crash: storage-a }], duration: 60s,
      settings: { bug: write-waits-for-all-replicas }`,
  ],
  "groups-recover": [neverRecovers],
  "splits-and-repairs-finish": [
    "systems: dynamodb-partition",
    mutateRole(replica, ({ effects, handle }) => {
      handle();
      effects.mark("split-begun");
    }),
  ],
  "routes-converge": [
    table,
    mutateRole(replica, ({ state, handle }) => {
      handle();
      state.range = { ...state.range, from: "0" };
    }),
  ],
  "expired-items-are-gone": [
    `systems: dynamodb, table: { ttl: until }, duration: 8s,
      settings: { maxTtlDeletionDelay: 1s, ttlScanInterval: 100ms },
      workload: { rate: 5/s, items: 0, requests: put, attributes: { until: { values: 1s..2s } } }`,
    mutateRole(
      replica,
      ({ event, handle }) => (event.kind === "timer" && event.timer === "expiry") || handle(),
    ),
  ],
  "one-leader-per-ballot": [
    "systems: dynamodb-partition",
    mutateRole(replica, ({ state, handle }) => {
      handle();
      if (state.committed > 1) state.role = "leader";
    }),
  ],
  "one-transaction-per-item": [
    `${table}, ${load("transact-put").replace("20", "200")}, settings: { concurrentPrepares: off }`,
    mutateRole(replica, ({ state, handle }) => {
      const { setup } = state;
      Object.assign(state, {
        setup: { ...setup, config: { ...setup.config, concurrentPrepares: true } },
      });
      handle();
      Object.assign(state, { setup });
    }),
  ],
  "partitions-within-size": [
    table,
    mutateRole(replica, ({ state, handle }) => {
      state.ballast = 0;
      handle();
      state.ballast = 11e9;
    }),
  ],
  "dynamo-machines-recover": [
    "systems: dynamo",
    mutateRole(dynamoNode, ({ state, handle }) => {
      state.failed.clear();
      handle();
      state.failed.add(state.self);
    }),
  ],
  "dynamo-rejections-are-justified": [
    "systems: dynamo",
    mutateRole(dynamoNode, ({ event, message, effects, handle }) => {
      if (event.kind !== "message" || message?.kind !== "forward") return handle();
      const { request } = message.request;
      return effects.send(event.from, {
        kind: "failed",
        reason: "too-few-replicas",
        request,
      } as never);
    }),
  ],
  "cassandra-batch-log-drains": [
    `systems: cassandra, ${load("transact-put")}, duration: 300ms`,
    mutateRole(cassandraNode, ({ state, handle }) => {
      const logged = [...state.batchLog];
      handle();
      for (const [id, batch] of logged) state.batchLog.set(id, batch);
    }),
  ],
  "cassandra-hints-drain": [
    "systems: cassandra, faults: [{ at: 100ms, kill: storage-b-1, for: 500ms }]",
    mutateRole(cassandraNode, ({ state, handle }) => {
      state.handoff.closedIds.clear();
      handle();
    }),
  ],
  "cassandra-batches-are-atomic": [
    `systems: cassandra, ${load("transact-put")}`,
    mutateRole(cassandraNode, ({ state, handle }) => {
      handle();
      for (const batch of state.batches.values()) Object.assign(batch, { log: [] });
    }),
  ],
  "cassandra-ring-changes-keep-data": [
    "systems: cassandra, topology: { zones: { a: 2, b: 2, c: 2 } }, settings: { joiningNodes: 1, joinAfter: 500ms, ringDelay: 500ms }, duration: 5s",
    mutateRole(cassandraNode, ({ state, handle }) => {
      handle();
      state.rows.clear();
    }),
  ],
  "mongodb-migrations-use-committed-data": [
    "systems: mongodb, topology: { zones: { a: 2, b: 2, c: 2 } }, settings: { shards: 2 }",
    mutateRole(member, ({ effects, handle }) =>
      handle({
        send: (to, message) =>
          effects.send(
            to,
            message.kind === "cluster-map"
              ? { ...message, map: { ...message.map, version: 99 } }
              : message,
          ),
      }),
    ),
  ],
  "mongodb-transactions-expire": [
    "systems: mongodb",
    mutateRole(member, ({ state, event, handle }) => {
      handle();
      const transaction = { since: state.at, writes: new Map(), changes: new Map() };
      if (event.kind === "timer") state.primaryState?.open.clear();
      else state.primaryState?.open.set(-1 as never, transaction as never);
    }),
  ],
  "relational-transactions-end": [
    "systems: postgres",
    mutateRole(server, ({ state, handle }) => {
      state.database.transactions.delete(-1 as never);
      handle();
      if (!state.primaryState)
        state.database.transactions.set(-1 as never, { id: -1, lastActiveAt: -1e12 } as never);
    }),
  ],
  "relational-one-primary-per-timeline": [
    "systems: postgres, faults: [{ at: 1s, crash: leader }], duration: 45s, workload: { rate: 1/s }",
    mutateRole(server, ({ state, handle }) => {
      handle();
      if (state.primaryState) state.timeline = state.wal.starts[0]!.timeline;
    }),
  ],
  "relational-standbys-report-truthfully": [
    "systems: postgres",
    mutateRole(server, ({ effects, handle }) =>
      handle({
        send: (to, message) =>
          effects.send(to, message.kind === "received" ? { ...message, flushed: 1e6 } : message),
      }),
    ),
  ],
  "relational-lock-waits-end": [
    "systems: postgres",
    mutateRole(server, ({ state, handle }) => {
      handle();
      state.database.locks.rows.set("leaked", {
        holders: [{ transaction: -1 }],
        queue: [],
      } as never);
    }),
  ],
  "relational-leader-lock-is-honored": [
    "systems: postgres, duration: 12s",
    mutateRole(server, ({ state, handle }) => {
      handle();
      Object.assign(state.lock, { until: 0 });
    }),
  ],
};
