/**
 * A global admission control server (ATC '22, §4.2). It tracks the tokens of its assigned tables
 * and vends them to routers. Tokens are not persisted. After a restart, the server begins with empty
 * buckets and learns from the routers' reports which tokens they still hold, so a restart creates no
 * tokens. A table's accumulated burst capacity is lost.
 *
 * If capacity can change, a restarted server vends nothing until the control plane has sent it the
 * current capacity. Meanwhile, routers act as for any server that does not respond. The previous
 * peaks of on-demand tables are measured here, so the server keeps them on its own disk.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { describe } from "../describe.ts";
import type { TableSteps } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import { applyTableSteps, type TrackedTables } from "../table-lifecycle/table-tracker.ts";
import type { TableSpec } from "../tables.ts";
import { getAccrualStart } from "./allocation.ts";
import type { Rates } from "./demand.ts";
import type {
  AdmissionMessage,
  CurrentCapacity,
  PeakRecord,
  RatesChanged,
  TableRates,
  TokenRequest,
} from "./messages.ts";
import { type AdmissionConfig, hasBug } from "./settings.ts";
import {
  changeAccountRates,
  createAccount,
  grantTokens,
  type TableAccount,
} from "./table-account.ts";
import { forgetHolder } from "./table-tokens.ts";

export interface GlobalAdmissionSetup {
  readonly config: AdmissionConfig;
  readonly tables: ReadonlyMap<string, TableSpec>;
  /** The control plane's address, if tables or their capacity can change during the run. */
  readonly control?: Address;
  /** The Regions in which a strongly consistent table has separate read capacity. */
  readonly regions?: readonly string[];
}

export interface GlobalAdmissionState {
  readonly setup: GlobalAdmissionSetup;
  readonly restarted: boolean;
  /** The server's start time, from which its buckets have been filling. */
  readonly since: LocalTime;
  /** The accounts of the tables for which tokens have been requested. */
  readonly tables: Map<string, TableAccount>;
  /** The latest known capacity update for each table that has had one. */
  readonly rates: Map<string, TableRates>;
  /** True from a restart until the control plane has sent the current capacity. */
  isLoading?: boolean;
  /** The peaks of on-demand tables that were on the disk at the start. */
  readonly peaks?: ReadonlyMap<string, Rates>;
  /** If undefined, the table definitions are those in the setup. */
  specs?: TrackedTables;
  /** The tables that this server saw being created. A new table may burst immediately. */
  created?: Set<string>;
}

type GlobalAdmissionEffects = Pick<Effects<AdmissionMessage, never>, "send" | "mark">;
type ServerEffects = Effects<DynamoMessage, PeakRecord>;

export const globalAdmissionControl: Role<
  GlobalAdmissionState,
  DynamoMessage,
  PeakRecord,
  GlobalAdmissionSetup
> = {
  name: "global-admission-control",
  describe,

  start(_self, setup, { restarted, records }, at, effects) {
    const state: GlobalAdmissionState = {
      setup,
      restarted,
      since: at,
      tables: new Map(),
      rates: new Map(),
      isLoading:
        restarted &&
        setup.control !== undefined &&
        !hasBug(setup.config, "rates-of-the-beginning-after-a-restart"),
      peaks: new Map(records.map((record) => [record.table, record])),
    };
    requestCapacity(state, effects);
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "timer") requestCapacity(state, effects);
    if (event.kind !== "message") return;
    const { from, message, at } = event;
    if (message.kind === "ask-tokens") {
      onAskTokens(state, from, message, at, effects);
      persistPeaks(state, message.table, effects);
    }
    if (message.kind === "rates-changed") onRatesChanged(state, message, at);
    if (message.kind === "current-capacity") onCurrentCapacity(state, from, message, at, effects);
    if (message.kind === "table-steps" && !state.isLoading)
      onTableSteps(state, from, message, effects);
  },
};

function requestCapacity(
  { isLoading, since, setup: { control, config } }: GlobalAdmissionState,
  effects: ServerEffects,
): void {
  if (!isLoading || control === undefined) return;
  effects.send(control, { kind: "ask-capacity", life: since });
  effects.setTimer("capacity", config.tokenRequestTimeout, config.tokenRequestTimeout);
}

function onCurrentCapacity(
  state: GlobalAdmissionState,
  from: Address,
  { life: incarnation, changes, steps }: CurrentCapacity,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (!state.isLoading || incarnation !== state.since) return;
  onTableSteps(state, from, { kind: "table-steps", after: 0, steps }, effects);
  for (const change of changes) onRatesChanged(state, change, at);
  state.isLoading = false;
}

/**
 * Responds to a router's token request. An unknown table is not limited, and its request gets no
 * response.
 */
export function onAskTokens(
  state: GlobalAdmissionState,
  router: Address,
  message: TokenRequest,
  at: LocalTime,
  effects: GlobalAdmissionEffects,
): void {
  if (state.isLoading) return effects.mark("tokens-before-capacity-is-known");
  const account = getOrCreateAccount(state, message.table);
  if (account === undefined) return effects.mark("tokens-of-unknown-table");
  const { life: incarnation, ask: requestNumber, table } = message;
  const newestRequest = account.asks.get(router);
  if (newestRequest !== undefined && isStaleRequest(message, newestRequest))
    return effects.mark("ask-copy-ignored");
  if (newestRequest !== undefined && incarnation > newestRequest.life) {
    for (const { tokens } of [...account.reads, account.write]) {
      forgetHolder(tokens, `${router} ${newestRequest.life}`, at);
    }
  }
  account.asks.set(router, { life: incarnation, ask: requestNumber });
  const { config } = state.setup;
  // Track each incarnation of a router as a separate token holder, because a router's totals reset
  // each time it restarts.
  const holder = `${router} ${incarnation}`;
  const read = grantTokens(account, "read", holder, message, at, config);
  const write = grantTokens(account, "write", holder, message, at, config);
  effects.send(router, { kind: "tokens", table, ask: requestNumber, read, write });
}

function persistPeaks(state: GlobalAdmissionState, table: string, effects: ServerEffects): void {
  const account = state.tables.get(table);
  if (!account?.hasGrown) return;
  account.hasGrown = false;
  const read = Math.max(...account.reads.map(({ growth }) => growth?.peak ?? 0));
  const write = account.write.growth?.peak ?? 0;
  effects.persist({ kind: "on-demand-peak", table, read, write });
}

/** Applies a capacity update. Older and duplicate updates are ignored. */
export function onRatesChanged(
  state: GlobalAdmissionState,
  { table, rates }: RatesChanged,
  at: LocalTime,
): void {
  if (rates.version <= (state.rates.get(table)?.version ?? -1)) return;
  // Create the account first, so that tokens accumulated so far are counted at the old rate.
  const account = state.isLoading ? undefined : getOrCreateAccount(state, table);
  state.rates.set(table, rates);
  const { config, tables } = state.setup;
  if (account !== undefined)
    changeAccountRates(account, rates, at, getAccrualStart(tables, table, at), config);
}

function onTableSteps(
  state: GlobalAdmissionState,
  from: Address,
  message: TableSteps,
  effects: ServerEffects,
): void {
  const update = applyTableSteps(state.specs, state.setup.tables, message, from, effects);
  if (update === undefined) return;
  const { tables, fresh: newSteps } = update;
  state.specs = tables;
  for (const { table, spec, routes } of newSteps) {
    // A table that was created before the restart does not get its initial burst capacity again.
    if (routes.length > 0 && !state.isLoading) {
      state.created ??= new Set();
      state.created.add(table);
    }
    const account = state.tables.get(table);
    if (spec === undefined) {
      for (const byTable of [state.tables, state.rates, state.created]) byTable?.delete(table);
    } else if (account !== undefined) state.tables.set(table, { ...account, spec });
  }
}

/** Returns true for a duplicate or older request, or for one from before the router restarted. */
const isStaleRequest = (
  { life: incarnation, ask: requestNumber }: TokenRequest,
  newestRequest: { readonly life: number; readonly ask: number },
): boolean =>
  incarnation < newestRequest.life ||
  (incarnation === newestRequest.life && requestNumber <= newestRequest.ask);

function getOrCreateAccount(state: GlobalAdmissionState, table: string): TableAccount | undefined {
  const existing = state.tables.get(table);
  const spec = (state.specs?.specs ?? state.setup.tables).get(table);
  if (existing !== undefined || spec === undefined) return existing;
  const account = createAccount(state, spec);
  state.tables.set(table, account);
  return account;
}
