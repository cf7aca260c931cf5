/** What a workload's transactions are about: which items, and what becomes of them. */

import { assertNever } from "../../kernel/assert.ts";
import { type LocalTime, seconds } from "../../kernel/time.ts";
import type { Call, InteractiveCall, InteractiveStep, TransactCall } from "../call.ts";
import { type ItemKey, itemKeyOf, itemName } from "../item-key.ts";
import { readAccount } from "../moving-money.ts";
import type { TransactAction } from "../operation.ts";
import { attributeBytes, drawAttributes } from "./attributes.ts";
import { chooseItem } from "./choose-item.ts";
import { drawBelow, type KeyState, knownKeys } from "./keys.ts";
import { shareOfCounters } from "./mix.ts";
import type { Moves, TransactionChoice } from "./transaction-choice.ts";
import type { DrawnWorkload } from "./workload.ts";

type Kind = "transactWrite" | "transactGet" | "move" | "transaction";

type Transacting = Pick<
  DrawnWorkload,
  "keys" | "sort" | "table" | "valueBytes" | "keyBytes" | "transactions" | "attributes"
>;

const single: TransactionChoice = { items: 1 };

export const movesOf = (workload: Pick<DrawnWorkload, "transactions">): Moves | undefined => {
  const writes = workload.transactions?.writes;
  return typeof writes === "object" ? writes : undefined;
};

/** As `nextCall`, for the two kinds of transactions. */
export function nextTransaction(
  workload: Transacting,
  keys: KeyState,
  kind: Kind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const moves = movesOf(workload);
  if (moves !== undefined) return nextMove(workload, moves, keys, kind, u32, at);
  if (kind === "transaction") {
    const wanted = workload.transactions?.writes;
    if (workload.transactions?.randomSteps && addsTo(wanted))
      return drawRandomSteps(workload, itemsOf(workload, keys, u32, at), u32);
    if (wanted === "update") return readAllWriteOne(workload, itemsOf(workload, keys, u32, at));
    if (wanted === "upsert") return upsertAll(workload, itemsOf(workload, keys, u32, at));
  }
  if (kind === "move" || kind === "transaction")
    throw new RangeError("expected accounts to move money between, got none");
  const items = itemsOf(workload, keys, u32, at);
  if (kind === "transactGet") return readOf(items);
  const { writes, token = true } = workload.transactions ?? single;
  const actions = items.map((item): Actions[number] => {
    const bytes = (workload.keyBytes ?? item.key.length) + workload.valueBytes;
    const plain = { ...item, condition: undefined, bytes };
    if (addsTo(writes)) return { kind: "update", add: 1, ...plain };
    const put = { kind: "put", ...plain } as const;
    if (workload.attributes === undefined) return put;
    const attributes = drawAttributes(item, workload.attributes, u32, at);
    return { ...put, attributes, bytes: bytes + attributeBytes(attributes) };
  });
  return writeOf(actions, token);
}

/** Whether its items are counters. */
export const addsTo = (writes: TransactionChoice["writes"]): boolean =>
  writes === "update" || writes === "upsert";

/** Keys that a drawn load asks for, the likeliest first: counters have names of their own. */
export function likeliestKeys(
  { keys, mix, transactions }: Pick<DrawnWorkload, "keys" | "mix" | "transactions">,
  most: number,
): readonly string[] {
  const counters = addsTo(transactions?.writes) ? 1 : shareOfCounters(mix);
  return [
    ...(counters < 1 ? knownKeys(keys, false, most) : []),
    ...(counters > 0 ? knownKeys(keys, true, most) : []),
  ];
}

type Actions = Extract<TransactCall, { kind: "transact-write" }>["actions"];

const bytesOf = (action: Actions[number]): number => ("bytes" in action ? action.bytes : 0);

const writeOf = (actions: Actions, token: boolean): TransactCall => ({
  kind: "transact-write",
  key: "",
  actions,
  token,
  bytes: actions.reduce((sum, action) => sum + bytesOf(action), 0),
});

const readOf = (items: readonly ItemKey[]): TransactCall => ({
  kind: "transact-get",
  key: "",
  items,
  bytes: items.reduce((sum, { key }) => sum + key.length, 0),
});

/** Different items: one drawn twice is drawn again. */
function itemsOf(
  workload: Transacting,
  keys: KeyState,
  u32: () => number,
  at: LocalTime,
): readonly ItemKey[] {
  const { items, hot = items, others, writes } = workload.transactions ?? single;
  const counter = addsTo(writes);
  const found = new Map<string, ItemKey>();
  const most = 20 * items;
  for (let drawn = 0; found.size < items && drawn < most; drawn += 1) {
    const from =
      found.size < hot || others === undefined ? workload : { ...workload, keys: others };
    const purpose = { inserts: false, counter, kind: "put" } as const;
    const { item } = chooseItem(from, keys, purpose, u32, at);
    found.set(itemName(item), item);
  }
  return [...found.values()];
}

const accountOf = (table: string | undefined, number: number): ItemKey =>
  itemKeyOf({ key: `account-${number}`, table });

/** All accounts, in their order. */
export const accountsOf = (
  { table }: Pick<DrawnWorkload, "table">,
  { accounts }: Moves,
): readonly ItemKey[] => Array.from({ length: accounts }, (_, number) => accountOf(table, number));

/** The next account that is this client's to open; undefined: it has opened them. */
export function openAccount(
  workload: Pick<DrawnWorkload, "table" | "valueBytes">,
  { accounts, opening }: Moves,
  keys: KeyState,
): Call | undefined {
  if (keys.next >= accounts) return undefined;
  const item = accountOf(workload.table, keys.next);
  keys.next += keys.stride;
  const condition = { kind: "absent" } as const;
  return { kind: "put", ...item, value: opening, condition, bytes: workload.valueBytes };
}

function nextMove(
  workload: Transacting,
  moves: Moves,
  keys: KeyState,
  kind: Kind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const opening = openAccount(workload, moves, keys);
  if (opening !== undefined) return opening;
  const { items, token = true } = workload.transactions ?? single;
  switch (kind) {
    case "transactGet":
      return readOf(accountsOf(workload, moves).slice(0, items));
    case "transactWrite":
      return writeOf(moveActions(workload, moves, u32), token);
    case "move":
      return moveCall(workload, moves, u32, at);
    case "transaction":
      return transferOf(workload, moves, u32);
    default:
      return assertNever(kind);
  }
}

/** All clients have opened their accounts by then: there must be somebody to receive a credit. */
const opened = seconds(3);

function moveCall(
  { table, valueBytes: bytes }: Transacting,
  { accounts, amount, checked = true }: Moves,
  u32: () => number,
  at: LocalTime,
): Call {
  const { from, to } = drawAccounts(table, accounts, u32);
  const move = { from, to, amount, checked, bytes, side: "debit", mark: undefined } as const;
  const read = readAccount(move);
  const { move: _none, ...plain } = read;
  return at < opened ? plain : read;
}

/** Reads both accounts, and then writes both. */
function transferOf(
  { table, valueBytes: bytes, transactions }: Transacting,
  { accounts, amount }: Moves,
  u32: () => number,
): InteractiveCall {
  const { from, to } = drawAccounts(table, accounts, u32);
  return interactive(transactions, [
    { kind: "get", item: from },
    { kind: "get", item: to },
    { kind: "put", item: from, adds: -amount, bytes },
    { kind: "put", item: to, adds: amount, bytes },
  ]);
}

/** Reads all of its items, and then adds 1 to the first. */
function readAllWriteOne(
  { valueBytes: bytes, transactions }: Transacting,
  items: readonly ItemKey[],
): InteractiveCall {
  const writes = items.slice(0, 1).map((item) => ({ kind: "put", item, adds: 1, bytes }) as const);
  const steps = [...items.map((item) => ({ kind: "get", item }) as const), ...writes];
  return interactive(transactions, steps);
}

/** Reads all of its items, and then adds 1 to each. */
function upsertAll(
  { valueBytes: bytes, transactions }: Transacting,
  items: readonly ItemKey[],
): InteractiveCall {
  return interactive(transactions, [
    ...items.map((item) => ({ kind: "get", item }) as const),
    ...items.map((item) => ({ kind: "put", item, adds: 1, bytes, inserts: true }) as const),
  ]);
}

/** Reads every item, and increments about a third of them at a random point after their read. */
function drawRandomSteps(
  { valueBytes: bytes, transactions }: Transacting,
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
  return interactive(transactions, steps);
}

function interactive(
  { isolation, think, locks, goesOnAfter, rereads }: TransactionChoice = single,
  body: InteractiveCall["steps"],
): InteractiveCall {
  const steps = rereads ? [...body, ...body.filter(({ kind }) => kind === "get")] : body;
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

/** Two of them, different ones. */
function drawAccounts(
  table: string | undefined,
  accounts: number,
  u32: () => number,
): { readonly from: ItemKey; readonly to: ItemKey } {
  const from = drawBelow(accounts, u32);
  const to = (from + 1 + drawBelow(accounts - 1, u32)) % accounts;
  return { from: accountOf(table, from), to: accountOf(table, to) };
}

function moveActions(
  { table, valueBytes: bytes }: Transacting,
  { accounts, amount, checked = true }: Moves,
  u32: () => number,
): readonly TransactAction[] {
  const { from, to } = drawAccounts(table, accounts, u32);
  const enough = checked ? ({ kind: "at-least", value: amount } as const) : undefined;
  const there = checked ? ({ kind: "exists" } as const) : undefined;
  return [
    { kind: "update", ...from, add: -amount, bytes, condition: enough },
    { kind: "update", ...to, add: amount, bytes, condition: there },
  ];
}
