import type { AnyCall } from "../../sim/client/call.ts";

/** Sends a request that names no table to the given one, for a system that requires a table name. */
export function assignTable(call: AnyCall, table: string): AnyCall {
  const inTable = <Item extends object>(item: Item): Item => ({ table, ...item });
  switch (call.kind) {
    case "transact-write":
      return { ...call, actions: call.actions.map(inTable) };
    case "transact-get":
      return { ...call, items: call.items.map(inTable) };
    case "get":
    case "put": {
      const { move } = call;
      const transfer = move && {
        move: { ...move, from: inTable(move.from), to: inTable(move.to) },
      };
      return inTable({ ...call, ...transfer });
    }
    default:
      return inTable(call);
  }
}
