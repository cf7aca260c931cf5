/**
 * Reproductions of bugs in transactions, using contended items and coordinator crashes. `lasts` is
 * the duration in seconds, and `judged` lists the checks that run at the end.
 */

import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { totalBalanceIsConstant } from "../../../properties/checks/histories/total-balance-is-constant.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { noItemIsPreparedForever } from "../../../properties/systems/dynamodb/finals/no-item-is-prepared-forever.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { transactionBugs } from "../../../sim/systems/dynamodb/transactions/bugs.ts";
import type { Tenant } from "../../engine/scenario.ts";
import { fastSplits, type Reproduction } from "./reproduction.ts";

const zones = ["a", "b", "c"];

/** A transaction counts as stalled after one second, and recovery finds it quickly. */
const fastRecovery = {
  transactions: true,
  stalledTransactionTimeout: seconds(1),
  ledgerScanInterval: seconds(1),
} as const;

/**
 * Transfers between six accounts in three partitions, and read transactions over all six. `opening`
 * is each account's initial balance.
 */
const bankTransfers: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 3 },
  system: fastRecovery,
  perSecond: 60,
  load: {
    mix: { transactWrite: 0.5, transactGet: 0.5 },
    transactions: { items: 6, writes: { accounts: 6, opening: 100, amount: 1 } },
  },
  lasts: 4,
  judged: [totalBalanceIsConstant],
};

/** Every transaction includes one of four hot items, plus items that have never been written. */
const contended: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 3 },
  system: fastRecovery,
  perSecond: 80,
  load: {
    mix: { transactWrite: 0.7, put: 0.15, get: 0.15 },
    keys: uniformKeys({ keys: 4 }),
    transactions: { items: 3, hot: 1, others: uniformKeys({ keys: 100_000 }) },
  },
  lasts: 4,
};

/** Stops the workload after four seconds, to leave time for recovery. */
const createEarlyTenant = ({ load = {}, perSecond }: Reproduction): readonly Tenant[] => [
  {
    name: "early",
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      keys: uniformKeys({ keys: 50 }),
      table: "orders",
      retries: false,
      reads: "strong",
      ...(load as Partial<Load>),
    }),
    zones: { a: 2, b: 2, c: 2 },
    until: seconds(4),
  },
];

/** Applies a fault to each coordinator periodically. Times are in ms. */
const repeatOnCoordinators = (
  period: number,
  faultLength: number,
  fault: typeof crash | typeof pause,
  until: number,
) =>
  zones.flatMap((zone, index) =>
    Array.from({ length: Math.floor((until - 500) / period) }, (_, repetition) => {
      const from = ms(500 + (period / 3) * index + period * repetition);
      const machine = `coordinator-${zone}-1`;
      return fault({ machine, from, until: (from + ms(faultLength)) as Duration });
    }),
  );

/** One coordinator's clock is behind, so its transactions get old timestamps. */
const slowCoordinatorClock: Reproduction = {
  ...contended,
  load: {
    mix: { transactWrite: 0.5, put: 0.25, delete: 0.25 },
    keys: uniformKeys({ keys: 8 }),
    transactions: { items: 2 },
  },
  faults: [
    clockOffset({
      machine: "coordinator-a-1",
      by: ms(-200),
      from: ms(500),
      until: seconds(4),
    }),
  ],
};

/** One coordinator's reads reach one zone much later than the others. */
const delayedReads = slowLink({
  delay: ms(20),
  between: [["coordinator-a-1"], ["storage-b-1"]],
  from: seconds(0.5),
  until: seconds(4),
});

export const transactionReproductions: Readonly<
  Record<keyof typeof transactionBugs, Reproduction>
> = {
  "commit-without-prepare": bankTransfers,
  "answers-before-commit": {
    ...contended,
    load: {
      mix: { transactWrite: 0.3, get: 0.7 },
      keys: uniformKeys({ keys: 2 }),
      transactions: { items: 2 },
    },
    perSecond: 300,
    judged: [linearizable],
  },
  "decides-by-itself": {
    ...contended,
    // While a coordinator is paused, another one decides its transaction.
    system: { ...fastRecovery, stalledTransactionTimeout: ms(50), ledgerScanInterval: ms(50) },
    faults: repeatOnCoordinators(240, 150, pause, 4_000),
    perSecond: 200,
    load: {
      mix: { transactWrite: 1 },
      keys: uniformKeys({ keys: 2 }),
      transactions: { items: 2, hot: 1, others: uniformKeys({ keys: 100_000 }) },
    },
    lasts: 3,
  },
  "no-recovery": {
    ...contended,
    tenants: createEarlyTenant(contended),
    faults: repeatOnCoordinators(300, 60, crash, 4_000),
    lasts: 8,
    judged: [noItemIsPreparedForever],
  },
  "placeholder-outlives-cancel": {
    ...contended,
    tenants: createEarlyTenant(contended),
    lasts: 8,
    judged: [noItemIsPreparedForever],
  },
  "stamp-not-checked": slowCoordinatorClock,
  "delete-stamp-not-checked": slowCoordinatorClock,
  "reads-once": {
    ...bankTransfers,
    // One read can arrive so long after another that a whole transfer fits between them.
    faults: [
      slowLink({
        delay: ms(12),
        jitter: ms(11),
        between: [["coordinator-a-1"], zones.map((zone) => `storage-${zone}-1`)],
        from: seconds(1),
        until: seconds(4),
      }),
    ],
  },
  "readers-leave-no-stamp": {
    ...contended,
    system: { ...fastRecovery, oneRoundReadTransactions: true },
    // Another coordinator's clock is behind, so its transactions are older than reads that have
    // already happened.
    faults: [
      delayedReads,
      clockOffset({
        machine: "coordinator-c-1",
        by: ms(-20),
        from: seconds(0.5),
        until: seconds(4),
      }),
    ],
    load: {
      mix: { transactWrite: 0.4, transactGet: 0.4, put: 0.2 },
      keys: uniformKeys({ keys: 12 }),
      transactions: { items: 3 },
    },
    perSecond: 150,
    judged: [transactionsSerializable],
  },
  "writes-slip-before-readers": {
    ...contended,
    system: { ...fastRecovery, oneRoundReadTransactions: true },
    faults: [delayedReads],
    load: {
      mix: { put: 0.5, transactGet: 0.5 },
      keys: uniformKeys({ keys: 4 }),
      transactions: { items: 3 },
    },
    perSecond: 300,
    judged: [transactionsSerializable],
  },
  "split-forgets-transactions": {
    ...contended,
    table: { partitions: 4, bytes: 400_000_000 },
    system: { ...fastRecovery, ...fastSplits },
    // With slow disks, many items are prepared when the split happens.
    faults: zones.map((zone) =>
      slowDisk({ machine: `storage-${zone}-1`, factor: 60, from: seconds(1), until: seconds(4) }),
    ),
    perSecond: 60,
    load: {
      mix: { transactWrite: 1 },
      keys: uniformKeys({ keys: 1_000 }),
      transactions: { items: 3 },
    },
    lasts: 4,
  },
  "waits-with-what-it-found": {
    ...contended,
    system: { ...fastRecovery, queueWritesBehindPrepared: true },
    load: {
      mix: { transactWrite: 0.5, update: 0.5 },
      keys: uniformKeys({ keys: 4 }),
      transactions: { items: 2, writes: "update" },
    },
    perSecond: 200,
    judged: [linearizable],
  },
  "last-to-end-wins": {
    ...contended,
    system: { ...fastRecovery, concurrentPrepares: true },
    load: { mix: { transactWrite: 1 }, keys: uniformKeys({ keys: 4 }), transactions: { items: 2 } },
    perSecond: 200,
  },
  "half-a-transaction-inherited": {
    ...contended,
    table: { sorted: true },
    // Lagging followers receive one record at a time, and then the leaders crash.
    system: {
      ...fastRecovery,
      singlePartitionFastPath: true,
      maxAppendBatchSize: 1,
      logConsumerCheckpointInterval: ms(100),
    },
    faults: [
      packetLoss({
        share: 0.3,
        between: [
          ["storage-a-1", "storage-b-1"],
          ["storage-b-1", "storage-c-1"],
        ],
        from: ms(500),
        until: seconds(12),
      }),
      ...[1, 3, 5, 7, 9, 11].map((from, index) =>
        crash({
          machine: `storage-${zones[index % 3]}-1`,
          from: seconds(from),
          until: seconds(from + 0.5),
        }),
      ),
    ],
    load: {
      mix: { transactWrite: 1 },
      keys: uniformKeys({ keys: 1 }),
      sort: drawnSorts({ of: 1_000 }),
      transactions: { items: 8, token: false },
    },
    perSecond: 50,
    lasts: 12,
  },
  "token-not-checked": {
    ...bankTransfers,
    faults: zones.map((zone) =>
      packetLoss({
        share: 0.15,
        between: [[`clients-${zone}`], [`balancer-${zone}`]],
        from: seconds(1),
        until: seconds(4),
      }),
    ),
    load: { ...bankTransfers.load, retries: true },
    judged: [linearizable],
  },
};
