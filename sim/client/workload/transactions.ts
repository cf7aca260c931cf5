/**
 * Generates a workload's transactions: which items they use and what they do to them. A "move" is a
 * money transfer made with single-item requests, and a "transaction" is an interactive one.
 */

import { assertNever } from "../../kernel/assert.ts";
import { type LocalTime, seconds } from "../../kernel/time.ts";
import { type ItemKey, itemName, toItemKey } from "../../parts/requests/item-key.ts";
import type { TransactAction } from "../../parts/requests/operation.ts";
import type { Call, InteractiveCall, InteractiveStep, TransactCall } from "../call.ts";
import { readAccount } from "../transfer-steps.ts";
import { attributeBytes, drawAttributes, withIndexKeys } from "./attributes.ts";
import { chooseItem } from "./choose-item.ts";
import { drawBelow, type KeyState, listKnownKeys } from "./keys.ts";
import { computeCounterFraction } from "./mix.ts";
import { drawReadConsistency } from "./read-level.ts";
import type { TransactionChoice, TransferOptions } from "./transaction-choice.ts";
import type { DrawnWorkload, Resolved } from "./workload.ts";

type TransactionKind = "transactWrite" | "transactGet" | "move" | "transaction";

type TransactionWorkload = Pick<
  Resolved<DrawnWorkload>,
  "keys" | "sort" | "table" | "valueBytes" | "keyBytes" | "transactions" | "attributes" | "reads"
>;

const defaultChoice: TransactionChoice = { items: 1 };

export const getTransferOptions = (
  workload: Pick<DrawnWorkload, "transactions">,
): TransferOptions | undefined => {
  const writes = workload.transactions?.writes;
  return typeof writes === "object" ? writes : undefined;
};

/** Like `nextRequest`, for transactions and transfers. */
export function nextTransaction(
  workload: TransactionWorkload,
  keys: KeyState,
  kind: TransactionKind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const transferOptions = getTransferOptions(workload);
  if (transferOptions !== undefined)
    return nextTransferCall(workload, transferOptions, keys, kind, u32, at);
  if (kind === "transaction") {
    const writeMode = workload.transactions?.writes;
    if (workload.transactions?.randomSteps && usesCounters(writeMode))
      return drawRandomSteps(workload, drawDistinctItems(workload, keys, u32, at), u32);
    if (writeMode === "update")
      return readAllWriteOne(workload, drawDistinctItems(workload, keys, u32, at));
    if (writeMode === "upsert")
      return upsertAll(workload, drawDistinctItems(workload, keys, u32, at));
  }
  if (kind === "move" || kind === "transaction")
    throw new RangeError(
      "this workload needs accounts for its transfers: set transactions.writes to { accounts, opening, amount }",
    );
  const items = drawDistinctItems(workload, keys, u32, at);
  if (kind === "transactGet") return buildTransactGet(items);
  const { writes, token = true } = workload.transactions ?? defaultChoice;
  const actions = items.map((item): Actions[number] => {
    const bytes = (workload.keyBytes ?? item.key.length) + workload.valueBytes;
    const plain = { ...item, condition: undefined, bytes };
    if (usesCounters(writes))
      return withIndexKeys(
        { kind: "update", add: 1, ...plain } as const,
        workload.attributes ?? [],
      );
    const put = { kind: "put", ...plain } as const;
    if (workload.attributes === undefined) return put;
    const attributes = drawAttributes(item, workload.attributes, u32, at);
    return { ...put, attributes, bytes: bytes + attributeBytes(attributes) };
  });
  return buildTransactWrite(actions, token);
}

export const usesCounters = (writes: TransactionChoice["writes"]): boolean =>
  writes === "update" || writes === "upsert";

/** Lists the keys of a generated workload, most likely first. Counters have separate keys. */
export function listHottestKeys(
  { keys, mix, transactions }: Pick<DrawnWorkload, "keys" | "mix" | "transactions">,
  max: number,
): readonly string[] {
  const counterFraction = usesCounters(transactions?.writes) ? 1 : computeCounterFraction(mix);
  return [
    ...(counterFraction < 1 ? listKnownKeys(keys, false, max) : []),
    ...(counterFraction > 0 ? listKnownKeys(keys, true, max) : []),
  ];
}

type Actions = Extract<TransactCall, { kind: "transact-write" }>["actions"];

const getActionBytes = (action: Actions[number]): number => ("bytes" in action ? action.bytes : 0);

const buildTransactWrite = (actions: Actions, token: boolean): TransactCall => ({
  kind: "transact-write",
  key: "",
  actions,
  token,
  bytes: actions.reduce((sum, action) => sum + getActionBytes(action), 0),
});

const buildTransactGet = (items: readonly ItemKey[]): TransactCall => ({
  kind: "transact-get",
  key: "",
  items,
  bytes: items.reduce((sum, { key }) => sum + key.length, 0),
});

/**
 * Draws distinct items, redrawing duplicates, with at most 20 draws per item. The first `hot` items
 * come from the workload's keys and the rest from `others`.
 */
function drawDistinctItems(
  workload: TransactionWorkload,
  keys: KeyState,
  u32: () => number,
  at: LocalTime,
): readonly ItemKey[] {
  const { items, hot = items, others, writes } = workload.transactions ?? defaultChoice;
  const counter = usesCounters(writes);
  const chosen = new Map<string, ItemKey>();
  const maxDraws = 20 * items;
  for (let drawn = 0; chosen.size < items && drawn < maxDraws; drawn += 1) {
    const keySource =
      chosen.size < hot || others === undefined ? workload : { ...workload, keys: others };
    const purpose = { inserts: false, counter, kind: "put" } as const;
    const { item } = chooseItem(keySource, keys, purpose, u32, at);
    chosen.set(itemName(item), item);
  }
  return [...chosen.values()];
}

const getAccountKey = (table: string | undefined, number: number): ItemKey =>
  toItemKey({ key: `account-${number}`, table });

export const listAccounts = (
  { table }: Pick<DrawnWorkload, "table">,
  { accounts }: TransferOptions,
): readonly ItemKey[] =>
  Array.from({ length: accounts }, (_, number) => getAccountKey(table, number));

/** Returns a put that creates this client's next account, or undefined if none is left. */
function openAccount(
  workload: Pick<DrawnWorkload, "table" | "valueBytes">,
  { accounts, opening }: TransferOptions,
  keys: KeyState,
): Call | undefined {
  if (keys.next >= accounts) return undefined;
  const item = getAccountKey(workload.table, keys.next);
  keys.next += keys.stride;
  const condition = { kind: "absent" } as const;
  return { kind: "put", ...item, value: opening, condition, bytes: workload.valueBytes };
}

function nextTransferCall(
  workload: TransactionWorkload,
  transferOptions: TransferOptions,
  keys: KeyState,
  kind: TransactionKind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const openingPut = openAccount(workload, transferOptions, keys);
  if (openingPut !== undefined) return openingPut;
  const { items, token = true } = workload.transactions ?? defaultChoice;
  switch (kind) {
    case "transactGet":
      return buildTransactGet(listAccounts(workload, transferOptions).slice(0, items));
    case "transactWrite":
      return buildTransactWrite(buildTransferActions(workload, transferOptions, u32), token);
    case "move":
      return startSingleItemTransfer(workload, transferOptions, u32, at);
    case "transaction":
      return buildInteractiveTransfer(workload, transferOptions, u32);
    default:
      return assertNever(kind);
  }
}

/** Transfers wait until this time, when all accounts exist, because a credit needs a recipient. */
const accountsReadyAt = seconds(3);

/**
 * Starts a transfer with a read of an account. The read's `move` field carries the transfer's later
 * steps. Before the accounts are ready, that field is dropped, which leaves a plain read.
 */
function startSingleItemTransfer(
  { table, valueBytes: bytes, reads }: TransactionWorkload,
  { accounts, amount, checked = true }: TransferOptions,
  u32: () => number,
  at: LocalTime,
): Call {
  const { from, to } = drawAccounts(table, accounts, u32);
  const move = { from, to, amount, checked, bytes, side: "debit", mark: undefined } as const;
  const read = readAccount({ ...move, readConsistency: drawReadConsistency(reads, u32) });
  const { move: _transfer, ...plain } = read;
  return at < accountsReadyAt ? plain : read;
}

/** Reads both accounts, and then writes both. */
function buildInteractiveTransfer(
  { table, valueBytes: bytes, transactions }: TransactionWorkload,
  { accounts, amount }: TransferOptions,
  u32: () => number,
): InteractiveCall {
  const { from, to } = drawAccounts(table, accounts, u32);
  return buildInteractiveCall(transactions, [
    { kind: "get", item: from },
    { kind: "get", item: to },
    { kind: "put", item: from, adds: -amount, bytes },
    { kind: "put", item: to, adds: amount, bytes },
  ]);
}

/** Reads all items and then adds 1 to the first. */
function readAllWriteOne(
  { valueBytes: bytes, transactions }: TransactionWorkload,
  items: readonly ItemKey[],
): InteractiveCall {
  const writes = items.slice(0, 1).map((item) => ({ kind: "put", item, adds: 1, bytes }) as const);
  const steps = [...items.map((item) => ({ kind: "get", item }) as const), ...writes];
  return buildInteractiveCall(transactions, steps);
}

/** Reads all items and then adds 1 to each. */
function upsertAll(
  { valueBytes: bytes, transactions }: TransactionWorkload,
  items: readonly ItemKey[],
): InteractiveCall {
  return buildInteractiveCall(transactions, [
    ...items.map((item) => ({ kind: "get", item }) as const),
    ...items.map((item) => ({ kind: "put", item, adds: 1, bytes, inserts: true }) as const),
  ]);
}

/** Reads every item, and increments about a third of them at a random point after their read. */
function drawRandomSteps(
  { valueBytes: bytes, transactions }: TransactionWorkload,
  items: readonly ItemKey[],
  u32: () => number,
): InteractiveCall {
  const put = {
    kind: "put",
    adds: 1,
    bytes,
    ...(transactions?.writes === "upsert" && { inserts: true as const }),
  } as const;
  const steps: InteractiveStep[] = [];
  for (const item of items.toReversed()) {
    if (drawBelow(3, u32) === 0)
      steps.splice(drawBelow(steps.length + 1, u32), 0, { ...put, item });
    steps.unshift({ kind: "get", item });
  }
  return buildInteractiveCall(transactions, steps);
}

function buildInteractiveCall(
  { isolation, think, locks, goesOnAfter, rereads }: TransactionChoice = defaultChoice,
  baseSteps: InteractiveCall["steps"],
): InteractiveCall {
  const steps = rereads
    ? [...baseSteps, ...baseSteps.filter(({ kind }) => kind === "get")]
    : baseSteps;
  return {
    kind: "transaction",
    key: "",
    bytes: 0,
    ...(isolation === undefined ? {} : { isolation }),
    ...(think === undefined ? {} : { think }),
    ...(goesOnAfter === undefined ? {} : { goesOnAfter }),
    steps: locks ? steps.map((step) => (step.kind === "get" ? { ...step, locks } : step)) : steps,
  };
}

function drawAccounts(
  table: string | undefined,
  accounts: number,
  u32: () => number,
): { readonly from: ItemKey; readonly to: ItemKey } {
  const from = drawBelow(accounts, u32);
  const to = (from + 1 + drawBelow(accounts - 1, u32)) % accounts;
  return { from: getAccountKey(table, from), to: getAccountKey(table, to) };
}

function buildTransferActions(
  { table, valueBytes: bytes }: TransactionWorkload,
  { accounts, amount, checked = true }: TransferOptions,
  u32: () => number,
): readonly TransactAction[] {
  const { from, to } = drawAccounts(table, accounts, u32);
  const hasFunds = checked ? ({ kind: "at-least", value: amount } as const) : undefined;
  const recipientExists = checked ? ({ kind: "exists" } as const) : undefined;
  return [
    { kind: "update", ...from, add: -amount, bytes, condition: hasFunds },
    { kind: "update", ...to, add: amount, bytes, condition: recipientExists },
  ];
}
