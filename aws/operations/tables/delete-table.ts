import { getTableKey, saveTable } from "../account.ts";
import { inUse, invalid } from "../api-error.ts";
import type { Handler } from "../context.ts";
import { describeTable } from "./describe.ts";
import { forgetDeletedTables, requireTable } from "./status.ts";
import type { GlobalIndex, Table } from "./table.ts";

export const deleteTable: Handler<"DeleteTable"> = ({ TableName: name }, { account, region }) => {
  const now = region.now();
  const table = requireTable(account, name, now);
  checkIdle(table);
  for (const index of table.globals) checkIndexIdle(table, index);
  if (table.isProtected) {
    throw invalid(
      "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.",
    );
  }
  const pendingOperation = { status: "DELETING", until: now + account.delays.delete } as const;
  const deleting: Table = { ...table, globals: [], locals: [], pendingOperation };
  forgetDeletedTables(account, now);
  saveTable(account, deleting);
  region.deleteTable(getTableKey(table));
  return { TableDescription: describeTable(deleting, { account, region }) };
};

export function checkIndexIdle(
  { name }: Table,
  { IndexName, pendingOperation }: GlobalIndex,
): void {
  if (pendingOperation?.status !== "UPDATING") return;
  throw inUse(
    `Attempt to change a resource which is still in use: Index is being updated. Table: ${name} Index: ${IndexName}`,
  );
}

export function checkIdle({ name, pendingOperation }: Table): void {
  if (pendingOperation === undefined) return;
  const action = { CREATING: "created", UPDATING: "updated", DELETING: "deleted" }[
    pendingOperation.status
  ];
  throw inUse(
    `Attempt to change a resource which is still in use: Table is being ${action}: ${name}`,
  );
}
