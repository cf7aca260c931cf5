import { inKeyOrder } from "../../../sim/parts/items/key-range.ts";
import { listStoredNames } from "../account.ts";
import type { Handler } from "../context.ts";
import { findTableAt } from "./status.ts";

const defaultLimit = 100;

export const listTables: Handler<"ListTables"> = (request, context) => {
  const { account, region, maxPageItems = defaultLimit } = context;
  const { ExclusiveStartTableName: start = "", Limit: limit = defaultLimit } = request;
  const now = region.now();
  const names = listStoredNames(account)
    .filter((name) => name > start && findTableAt(account, name, now) !== undefined)
    .sort(inKeyOrder);
  const page = names.slice(0, Math.min(limit, Math.max(1, maxPageItems)));
  return {
    TableNames: page,
    ...(names.length > page.length ? { LastEvaluatedTableName: page[page.length - 1] } : {}),
  };
};
