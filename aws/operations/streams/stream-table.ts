/** A stream and the table that it belongs to. */

import { notFound } from "../api-error.ts";
import type { Context } from "../context.ts";
import { findTableAt } from "../tables/status.ts";
import type { Table, TableStream } from "../tables/table.ts";

export interface TableWithStream {
  readonly table: Table;
  readonly stream: TableStream;
}

export function findStreamTable(arn: string, { account, region }: Context): TableWithStream {
  const [, name = ""] = /:table\/([^/]+)\/stream\//.exec(arn) ?? [];
  const table = findTableAt(account, name, region.now());
  if (table?.stream?.arn === arn) return { table, stream: table.stream };
  throw notFound(`Requested resource not found: Stream: ${arn} not found`);
}
