/**
 * A recovery manager (ATC '23, §3.5) periodically scans the ledger from a random key and asks a
 * coordinator to finish old, incomplete transactions. Storage nodes also report items that such
 * transactions block, so that they do not have to wait for the next scan.
 *
 * In this model, a scan that reaches the end of the ledger wraps around, so that few entries go
 * unvisited for long.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type { Page, RequestId, Response } from "../../../parts/requests/operation.ts";
import type { Config } from "../config.ts";
import { describe } from "../describe.ts";
import { createInternalRequestId } from "../internal-request-ids.ts";
import type { TransactionId } from "../messages/transactions.ts";
import type { DynamoMessage } from "../messages.ts";
import { isResponse } from "../request-path/requests.ts";
import { getLedgerTableName, parseLedgerStatus } from "./ledger.ts";
import { getTimestampTime } from "./timestamps.ts";

export interface ManagerSetup {
  readonly config: Config;
  readonly coordinators: readonly Address[];
  readonly routers: readonly Address[];
  /** The manager's Region, if there are global tables. */
  readonly region?: string;
}

interface ManagerState {
  readonly self: Address;
  readonly setup: ManagerSetup;
  /** Counter for request IDs. It starts at the clock value, so a restart reuses none. */
  count: number;
  scan: LedgerScan | undefined;
  /** When a coordinator was last asked to finish each transaction. */
  lastRequestAt: Map<TransactionId, LocalTime>;
}

interface LedgerScan {
  /** The ID of the outstanding page request. */
  readonly request: RequestId;
  /** The random key at which the scan started. */
  readonly from: string;
  /** True if the scan has reached the end of the ledger and continued from the start. */
  readonly wrapped: boolean;
  /** The number of entries read so far. */
  readonly seen: number;
}

type ManagerEffects = Effects<DynamoMessage, never>;

export const recoveryManager: Role<ManagerState, DynamoMessage, never, ManagerSetup> = {
  name: "recovery-manager",
  periodicTimers: ["scan"],
  describe,

  start(self, setup, _disk, at, effects) {
    const { ledgerScanInterval } = setup.config;
    effects.setTimer("scan", ledgerScanInterval, ledgerScanInterval);
    return { self, setup, count: Math.max(0, at), scan: undefined, lastRequestAt: new Map() };
  },

  handle(state, event, effects) {
    if (state.setup.config.bugs.includes("no-recovery")) return;
    if (event.kind === "timer") return onScanTimer(state, event.at, effects);
    if (event.kind !== "message") return;
    const { message, at } = event;
    if (message.kind === "stalled") {
      requestFinish(state, message.id, { table: message.table, key: message.key }, at, effects);
    } else if (isResponse(message)) onPage(state, message, at, effects);
  },
};

function onScanTimer(state: ManagerState, at: LocalTime, effects: ManagerEffects): void {
  const { ledgerScanInterval, stalledTransactionTimeout } = state.setup.config;
  effects.setTimer("scan", ledgerScanInterval, ledgerScanInterval);
  for (const [id, requestedAt] of state.lastRequestAt) {
    if (at >= after(requestedAt, stalledTransactionTimeout)) state.lastRequestAt.delete(id);
  }
  const from = itemKey(`start-${effects.pick(1 << 30)}`);
  effects.mark("ledger-scanned");
  requestPage(state, { from, wrapped: false, seen: 0 }, from, effects);
}

function requestPage(
  state: ManagerState,
  scan: Omit<LedgerScan, "request">,
  startAfter: string | undefined,
  effects: ManagerEffects,
): void {
  const limit = Math.max(1, state.setup.config.ledgerScanEntries - scan.seen);
  const scanRequest = {
    table: getLedgerTableName(state.setup.region),
    key: "",
    consistency: "eventual",
    limit,
    startAfter,
  } as const;
  const request = allocateRequestId(state);
  state.scan = { ...scan, request };
  effects.send(pickRouter(state), { kind: "scan", request, ...scanRequest });
}

function allocateRequestId(state: ManagerState): RequestId {
  state.count += 1;
  return createInternalRequestId(state.self, state.count);
}

const pickRouter = ({ setup, count }: ManagerState): Address =>
  setup.routers[count % setup.routers.length]!;

/**
 * Inspects a page of the ledger and requests the next page, unless the scan is finished. A lost
 * page is not requested again, and the next scan starts from another key.
 */
function onPage(
  state: ManagerState,
  response: Response,
  at: LocalTime,
  effects: ManagerEffects,
): void {
  const { scan } = state;
  if (scan?.request !== response.request || response.kind !== "done") return;
  const { page } = response;
  if (page === undefined) return;
  inspectEntries(state, page, at, effects);
  const entriesRead = scan.seen + page.items.length;
  const isOver =
    entriesRead >= state.setup.config.ledgerScanEntries ||
    (scan.wrapped && hasReachedStart(scan, page));
  if (isOver || (page.last === undefined && scan.wrapped)) {
    state.scan = undefined;
    return;
  }
  const wrapped = scan.wrapped || page.last === undefined;
  requestPage(state, { from: scan.from, seen: entriesRead, wrapped }, page.last, effects);
}

const hasReachedStart = ({ from }: LedgerScan, { last }: Page): boolean =>
  last !== undefined && last >= from;

function inspectEntries(
  state: ManagerState,
  { items }: Page,
  at: LocalTime,
  effects: ManagerEffects,
): void {
  const { stalledTransactionTimeout, idempotencyTokenTtl } = state.setup.config;
  for (const { key, value } of items) {
    const { stage, stamp, completed } = parseLedgerStatus(value);
    if (completed !== undefined && at >= after(completed, idempotencyTokenTtl)) {
      purge(state, key, value, effects);
    }
    if (stage === "completed" || at < after(getTimestampTime(stamp), stalledTransactionTimeout))
      continue;
    effects.mark("unfinished-transaction-found");
    requestFinish(state, key as TransactionId, undefined, at, effects);
  }
}

/** Deletes an entry whose token has expired, unless a new transaction has just reused the token. */
function purge(state: ManagerState, key: string, value: Value, effects: ManagerEffects): void {
  const condition = { kind: "equals", value } as const;
  const request = allocateRequestId(state);
  effects.mark("ledger-entry-purged");
  const table = getLedgerTableName(state.setup.region);
  effects.send(pickRouter(state), { kind: "delete", request, table, key, condition });
}

/**
 * Asks a coordinator to finish the transaction, unless one was asked recently. The coordinator is
 * chosen at random, because any particular one may be down. `found` is the blocked item, if a
 * storage node reported one.
 */
function requestFinish(
  state: ManagerState,
  id: TransactionId,
  found: { readonly table: string; readonly key: string } | undefined,
  at: LocalTime,
  effects: ManagerEffects,
): void {
  const { coordinators, config } = state.setup;
  const lastRequestedAt = state.lastRequestAt.get(id);
  if (
    lastRequestedAt !== undefined &&
    at < after(lastRequestedAt, config.coordinatorAttemptTimeout)
  )
    return;
  state.lastRequestAt.set(id, at);
  const coordinator = coordinators[effects.pick(coordinators.length)]!;
  effects.send(coordinator, {
    kind: "finish-transaction",
    id,
    ...(found === undefined ? {} : { found }),
  });
}
