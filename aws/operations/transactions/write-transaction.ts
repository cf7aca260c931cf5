import type { Response } from "../../../sim/client/operation.ts";
import type { DocumentChange } from "../../../sim/systems/dynamodb/documents/change.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import type { Context } from "../context.ts";
import type { ItemLocation } from "../items/keys.ts";

export interface LocatedChange {
  readonly place: ItemLocation;
  readonly change: DocumentChange;
  /** The item or its key. */
  readonly item: Document;
}

/** Sends all of the changes to the Region as one transaction. */
export const sendWriteTransaction = (
  region: Context["region"],
  changes: readonly LocatedChange[],
  token: string | undefined,
): Promise<Response> =>
  region.ask({
    kind: "transact-write",
    key: "",
    actions: changes.map(({ place, change, item }) => ({
      kind: "change-document",
      ...place,
      change,
      bytes: documentSize(item),
    })),
    ...(token === undefined ? {} : { token }),
  });
