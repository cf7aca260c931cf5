import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Database } from "../../../../sim/systems/relational/database.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Checks the locks only on timer events. That is enough, because a leaked lock, a missed wakeup and
 * an undetected deadlock all persist.
 */
export const relationalLockWaitsEnd = defineInvariant({
  name: "relational-lock-waits-end",
  label: "lock waits end",
  aspect: "other",
  violation: "a lock or a lock wait was stuck",
  statement:
    "Every lock belongs to an open transaction, every waiting statement has a blocker, and deadlocks are detected.",
  source:
    "PostgreSQL manual, explicit locking; MySQL manual, InnoDB locking and deadlock detection",
  watches: [server],
  subscriptions: [subscribe(server, { events: ["timer"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor, event }) => {
      const { database, setup } = actor.state;
      const { locks, transactions } = database;
      if (event?.kind !== "timer" || locks.rows.size + locks.gaps.length + transactions.size === 0)
        return undefined;
      count();
      const { deadlockDetection, engine } = setup.config;
      const problem =
        findLeakedLock(database) ??
        findEndlessWait(database, deadlockDetection ? engine : undefined);
      return problem && `on ${actor.address}, ${problem}`;
    };
  },
});

function findLeakedLock({ locks, transactions }: Database): string | undefined {
  const claims = [...locks.rows.values()].flatMap(({ holders, queue }) => [...holders, ...queue]);
  const leaked = [...claims, ...locks.gaps].find(
    ({ transaction }) => !transactions.has(transaction),
  );
  return leaked && `transaction r${leaked.transaction} has ended but still holds or awaits a lock`;
}

/**
 * Reports a transaction that waits without a blocker, or a deadlock that detection missed.
 * `detector` is the engine name, or undefined if deadlock detection is off.
 */
function findEndlessWait(
  { locks, transactions }: Database,
  detector: string | undefined,
): string | undefined {
  /** The waiting transactions that have run deadlock detection, and the holders that block them. */
  const blockers = new Map<number, readonly number[]>();
  for (const { id, waiting } of transactions.values()) {
    if (waiting === undefined) continue;
    const { key, isChecked } = waiting;
    const lock = locks.rows.get(key);
    const claim = lock?.queue.find(({ transaction }) => transaction === id);
    // An insert can wait, outside the row's queue, for the transaction that wrote the row.
    const awaitsWriter = locks.inserts.some(
      ({ transaction, writer }) => transaction === id && writer !== undefined,
    );
    const holders =
      claim || awaitsWriter
        ? (lock?.holders ?? [])
        : locks.gaps.filter(
            ({ after, before }) =>
              (after === undefined || after < key) && (before === undefined || key < before),
          );
    const otherHolders = holders
      .map(({ transaction }) => transaction)
      .filter((each) => each !== id);
    const isFirstInQueue = claim === undefined || claim === lock!.queue[0];
    if (otherHolders.length === 0 && isFirstInQueue)
      return `transaction r${id} waits for ${key}, which no other transaction has locked`;
    if (detector === "mysql" || (detector !== undefined && isChecked))
      blockers.set(id, otherHolders);
  }
  // Repeatedly remove the transactions whose blockers are not waiting themselves. Any that remain
  // are blocked by a deadlock.
  for (let size = -1; size !== blockers.size; ) {
    size = blockers.size;
    for (const [id, otherHolders] of blockers)
      if (!otherHolders.some((each) => blockers.has(each))) blockers.delete(id);
  }
  return blockers.size === 0
    ? undefined
    : `an undetected deadlock blocks r${[...blockers.keys()].join(", r")}`;
}
