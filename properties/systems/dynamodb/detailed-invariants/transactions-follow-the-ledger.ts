import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { transactionCoordinator } from "../../../../sim/systems/dynamodb/transactions/coordinator.ts";
import {
  isLedger,
  type LedgerEntry,
  parseLedgerEntry,
} from "../../../../sim/systems/dynamodb/transactions/ledger.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";
import { withTransactionsOrLedger } from "../groups/replica-filters.ts";
import { commitSteps, followCommitted, isItemRecord } from "../recorders/committed-records.ts";

/**
 * The ledger is the table that records each transaction's stage, so that any coordinator can finish
 * it. A step ahead of the ledger breaks atomicity only if a failure occurs just then.
 */
export const transactionsFollowTheLedger = defineInvariant({
  name: "transactions-follow-the-ledger",
  label: "transactions follow the ledger",
  aspect: "other",
  violation: "a transaction ran ahead of its ledger entry",
  statement:
    "A transaction is in the ledger before it prepares an item, and is committed only after all prepares. Its decision never changes, and precedes every release and the response.",
  source: "ATC '23, §3.3 and §3.5",
  watches: [replica, transactionCoordinator],
  subscriptions: [commitSteps],
  appliesTo: (first) =>
    withTransactionsOrLedger(first) || first.by(transactionCoordinator) !== undefined,
  skipIfNothingChecked: true,
  createCheck: ({ count }) => new LedgerChecker(count),
});

interface Transaction {
  readonly entry: LedgerEntry;
  /** `finished` holds the `prepared` items that the transaction has since written or released. */
  readonly prepared: Set<string>;
  readonly finished: Set<string>;
}

const stagesAfter: Readonly<Record<LedgerEntry["stage"], readonly string[]>> = {
  preparing: ["committing", "cancelling"],
  committing: ["completed"],
  cancelling: ["completed"],
  completed: [],
};

/** Only a canceled transaction has `reasons`. */
const describeDecision = ({ stage, reasons }: LedgerEntry): string =>
  stage === "preparing" ? "undecided" : reasons === undefined ? "committed" : "canceled";

class LedgerChecker {
  private readonly count: () => void;
  private readonly readCommitted = followCommitted();
  private readonly transactions = new Map<string, Transaction>();
  /** The IDs of the transactions that have each item prepared. */
  private readonly holders = new Map<string, readonly string[]>();
  private readonly idsByRequest = new Map<number, string>();

  constructor(count: () => void) {
    this.count = count;
  }

  afterStep(step: Step): string | undefined {
    const committed = this.readCommitted(step);
    if (committed === undefined) return this.checkResponses(step);
    for (const record of committed.records) {
      const problem = isLedger(committed.table)
        ? this.checkEntry(record)
        : this.checkItem(`${committed.table}/${record.key}`, record);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  private checkEntry(record: LogRecord): string | undefined {
    if (!isItemRecord(record)) return undefined;
    const { value } = record;
    const key = parseItemKey(record.key).partition;
    const known = this.transactions.get(key);
    if (value === undefined) {
      return known === undefined || known.entry.stage === "completed"
        ? undefined
        : `the ledger entry of ${key} was deleted before the transaction had completed`;
    }
    this.count();
    const entry = parseLedgerEntry(value);
    // A completed transaction's token may be used again.
    if (
      known === undefined ||
      (known.entry.stage === "completed" && known.entry.stamp !== entry.stamp)
    ) {
      this.transactions.set(key, { entry, prepared: new Set(), finished: new Set() });
      return entry.stage === "preparing"
        ? undefined
        : `the ledger entry of ${key} began as "${entry.stage}"`;
    }
    this.transactions.set(key, { ...known, entry });
    const { stage, stamp } = known.entry;
    const keepsDecision =
      stage === "preparing" || describeDecision(known.entry) === describeDecision(entry);
    if (stamp !== entry.stamp || !stagesAfter[stage].includes(entry.stage) || !keepsDecision) {
      return `the ledger entry of ${key} changed from "${stage}" (${describeDecision(known.entry)}) to "${entry.stage}" (${describeDecision(entry)})`;
    }
    if (entry.stage !== "committing" || known.prepared.size === entry.actions.length)
      return undefined;
    return `transaction ${key} was committed with ${known.prepared.size} of ${counted(entry.actions.length, "item")} prepared`;
  }

  private checkItem(item: string, { extras }: LogRecord): string | undefined {
    const before = this.holders.get(item) ?? [];
    const holders = listPreparedParts(extras).map(({ id }) => id as string);
    this.holders.set(item, holders);
    for (const id of holders) {
      const transaction = this.transactions.get(id);
      if (transaction === undefined)
        return `transaction ${id} prepared ${item} before it was in the ledger`;
      transaction.prepared.add(item);
    }
    for (const id of before.filter((each) => !holders.includes(each))) {
      const { entry, finished } = this.transactions.get(id)!;
      if (entry.stage === "preparing")
        return `${item} was released from transaction ${id} before the ledger had a decision`;
      finished.add(item);
    }
    return undefined;
  }

  private checkResponses(step: Step): string | undefined {
    const roleStep = step.by(transactionCoordinator);
    if (roleStep === undefined) return undefined;
    const { actor, event, effects } = roleStep;
    if (event?.kind === "message" && event.message.kind === "transact-write") {
      const { request, token } = event.message;
      this.idsByRequest.set(request, token ?? `${actor.address}/${request}`);
    }
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      const isCanceled = message.kind === "rejected" && message.reason === "transaction-canceled";
      if (message.kind !== "done" && !isCanceled) continue;
      const id = this.idsByRequest.get(message.request);
      // A one-round transaction has no ledger entry.
      const transaction = id === undefined ? undefined : this.transactions.get(id);
      if (transaction === undefined) continue;
      const { entry, finished } = transaction;
      const reported = isCanceled ? "canceled" : "committed";
      if (reported !== describeDecision(entry))
        return `${actor.address} reported transaction ${id} as ${reported}, but in the ledger it is ${describeDecision(entry)}`;
      if (!isCanceled && finished.size < entry.actions.length)
        return `${actor.address} reported transaction ${id} as committed with ${finished.size} of ${counted(entry.actions.length, "item")} written`;
    }
    return undefined;
  }
}
