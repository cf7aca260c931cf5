import type { Handler } from "../context.ts";
import { describeTable } from "./describe.ts";
import { refreshBackfillStatus, refreshCounts } from "./progress.ts";
import { requireTable } from "./status.ts";

export const handleDescribeTable: Handler<"DescribeTable"> = ({ TableName }, context) => {
  const now = context.region.now();
  const table = requireTable(context.account, TableName, now);
  return {
    Table: describeTable(refreshCounts(context, refreshBackfillStatus(context, table)), context),
  };
};
