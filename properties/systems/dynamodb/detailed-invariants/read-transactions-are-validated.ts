import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Done, TransactGet } from "../../../../sim/parts/requests/operation.ts";
import { transactionCoordinator } from "../../../../sim/systems/dynamodb/transactions/coordinator.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * A coordinator's read of one item. `sent` and `received` are logical times that count the steps of
 * all coordinators.
 */
interface ItemRead {
  readonly coordinator: string;
  readonly table: string | undefined;
  readonly key: string;
  readonly sent: number;
  response?: { readonly received: number; readonly version: number | undefined };
}

/**
 * Checks a coordinator's individual reads when it completes a read transaction. A history reveals a
 * missing validation only if writes to several items fit between the reads of one round, whereas
 * this check needs just one concurrent write. Timestamped reads take a single round, and
 * `write-timestamps-follow-reads` checks them.
 */
export const readTransactionsAreValidated = defineInvariant({
  name: "read-transactions-are-validated",
  label: "read transactions see a snapshot",
  aspect: "consistency",
  violation: "a read transaction saw no single snapshot",
  statement:
    "A two-phase read transaction returns only versions that it read both before and after one common moment.",
  source: "ATC '23, §3.4",
  watches: [transactionCoordinator],
  appliesTo: (first) =>
    !first.by(transactionCoordinator)!.actor.state.setup.config.oneRoundReadTransactions,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const transactions = new Map<number, { items: TransactGet["items"]; began: number }>();
    const reads = new Map<number, ItemRead>();
    let now = 0;
    return ({ actor, event, effects }) => {
      now += 1;
      if (event?.kind === "message") {
        const { message } = event;
        if (message.kind === "transact-get" && !transactions.has(message.request))
          transactions.set(message.request, { items: message.items, began: now });
        if (message.kind === "done") {
          const read = reads.get(message.request);
          if (read !== undefined) read.response ??= { received: now, version: message.version };
        }
      }
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        if (message.kind === "read-part") {
          const { request, table, key } = message;
          reads.set(request, { coordinator: actor.address, table, key, sent: now });
        }
        if (message.kind !== "done") continue;
        const transaction = transactions.get(message.request);
        if (transaction === undefined || transaction.items.length < 2) continue;
        count();
        const ownReads = [...reads.values()].filter(
          ({ coordinator, sent }) => coordinator === actor.address && sent >= transaction.began,
        );
        const { keySalt } = actor.state.setup.config;
        const key = findUnvalidatedKey(transaction.items, message, ownReads, keySalt);
        if (key !== undefined)
          return `${actor.address} completed read transaction r${message.request} without validating its version of ${JSON.stringify(key)}`;
      }
      return undefined;
    };
  },
});

/**
 * Returns a key whose returned version is not known to be current at the same moment as the others,
 * or undefined. A version is known to be current from the first response that shows it until the
 * last request that finds it.
 */
function findUnvalidatedKey(
  items: TransactGet["items"],
  { parts }: Done,
  reads: readonly ItemRead[],
  salt: string | undefined,
): string | undefined {
  const intervals = items.map(({ table = "", key, sort }, index) => {
    const name = itemKey(key, sort, salt);
    let [from, until] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
    for (const { response, ...read } of reads) {
      if (read.table !== table || read.key !== name) continue;
      if (response === undefined || response.version !== parts?.[index]?.version) continue;
      from = Math.min(from, response.received);
      until = Math.max(until, read.sent);
    }
    return { name, from, until };
  });
  const moment = Math.max(...intervals.map(({ from }) => from));
  return intervals.find(({ until }) => until < moment)?.name;
}
