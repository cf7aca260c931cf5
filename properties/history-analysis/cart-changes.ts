/**
 * Interprets values as shopping carts: "book pen" holds two items. If a read returns several carts,
 * the shop shows their union, as Amazon's did (DeCandia et al., SOSP 2007, §4.4).
 */

import type { History, Operation } from "../../../../sim/client/history.ts";
import { separateCommonWords } from "../../../../sim/parts/text/common-words.ts";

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

/** Lists the changes to each cart. Each client's operations must be sequential. */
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
    if (kind === "get") continue;
    const [written, ...read] = separateCommonWords([...carts, ...seen]).others;
    const [current, before] = [new Set(written), new Set(read.flat())];
    const list = changes.get(key) ?? [];
    for (const cartItem of current) {
      if (!before.has(cartItem)) list.push({ thing: cartItem, isAdded: true, write: operation });
    }
    for (const cartItem of before) {
      if (!current.has(cartItem)) list.push({ thing: cartItem, isAdded: false, write: operation });
    }
    changes.set(key, list);
  }
  return changes;
}
