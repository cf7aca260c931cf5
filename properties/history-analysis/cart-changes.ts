/**
 * Interprets values as shopping carts: "book pen" holds two items. If a read returns several carts,
 * the shop shows their union, as Amazon's did (DeCandia et al., SOSP 2007, §4.4).
 */

import type { History, Operation } from "../../sim/client/history.ts";
import { separateCommonWords } from "../../sim/parts/text/common-words.ts";
import { findFinalReads } from "./final-values.ts";

/**
 * An item that an acknowledged write added or removed, relative to the cart that its client last
 * saw.
 */
export interface CartChange {
  /** The name of the cart item, such as "pen". */
  readonly thing: string;
  readonly isAdded: boolean;
  readonly write: Operation;
}

const listCarts = ({ result = "", siblings = [result] }: Operation) => siblings.map(String);

export const getCartItems = (read: Operation): ReadonlySet<string> =>
  new Set(listCarts(read).flatMap((cart) => cart.split(" ").filter((item) => item !== "")));

export const isSuccessfulRead = ({ kind, outcome }: Operation): boolean =>
  kind === "get" && outcome === "ok";

/** A generated request appends its own ID, so its change does not depend on what its client read. */
function findOwnAddition({ argument, request, retryOf = request }: Operation): string | undefined {
  const id = String(retryOf);
  return typeof argument === "string" && argument.slice(argument.lastIndexOf(" ") + 1) === id
    ? id
    : undefined;
}

/** Lists the changes to each cart. Clients that name their items must work sequentially. */
export function listCartChanges({
  operations,
}: History): ReadonlyMap<string, readonly CartChange[]> {
  const changes = new Map<string, CartChange[]>();
  const lastSeenCarts = new Map<string, readonly string[]>();
  for (const operation of operations) {
    const { key, client, kind, outcome } = operation;
    if (outcome !== "ok" || (kind !== "get" && kind !== "put")) continue;
    const clientCartKey = `${client} ${key}`;
    const seen = lastSeenCarts.get(clientCartKey) ?? [""];
    const carts = kind === "get" ? listCarts(operation) : [String(operation.argument)];
    lastSeenCarts.set(clientCartKey, carts);
    // An initial item holds a number, which no client added.
    if (kind === "get" || operation.phase === "service") continue;
    const list = changes.get(key) ?? [];
    changes.set(key, list);
    const own = findOwnAddition(operation);
    if (own !== undefined) {
      list.push({ thing: own, isAdded: true, write: operation });
      continue;
    }
    const [written, ...read] = separateCommonWords([...carts, ...seen]).others;
    const [current, before] = [new Set(written), new Set(read.flat())];
    for (const cartItem of current) {
      if (!before.has(cartItem)) list.push({ thing: cartItem, isAdded: true, write: operation });
    }
    for (const cartItem of before) {
      if (!current.has(cartItem)) list.push({ thing: cartItem, isAdded: false, write: operation });
    }
  }
  return changes;
}

/**
 * Finds the additions that were never removed, in carts that have a final read, and those among
 * them that the final read lacks. A cart that another kind of write replaces is left out.
 */
export function findCartAdditions(history: History): {
  readonly additions: readonly CartChange[];
  readonly lost: readonly CartChange[];
} {
  const finalCarts = new Map(
    [...findFinalReads(history)].map(([key, read]) => [key, getCartItems(read)]),
  );
  for (const { kind, phase, key, argument, parts = [] } of history.operations) {
    const isReplaced =
      kind === "put" ? phase === "load" && typeof argument !== "string" : kind === "delete";
    if (isReplaced) finalCarts.delete(key);
    for (const part of parts) if (part.kind !== "get") finalCarts.delete(part.key);
  }
  const additions = [...listCartChanges(history)].flatMap(([key, changes]) => {
    const removed = new Set(
      changes.filter(({ isAdded }) => !isAdded).map(({ thing: cartItem }) => cartItem),
    );
    return changes.filter(
      ({ thing: cartItem, isAdded }) => isAdded && finalCarts.has(key) && !removed.has(cartItem),
    );
  });
  return {
    additions,
    lost: additions.filter(
      ({ thing: cartItem, write }) => !finalCarts.get(write.key)!.has(cartItem),
    ),
  };
}
