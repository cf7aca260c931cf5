import type { Query } from "../requests/operation.ts";

/** An index on one attribute, which a database updates with each write. */
export interface SecondaryIndex {
  readonly name: string;
  /** The indexed attribute. Items without it are not in the index. */
  readonly key: string;
  /** If absent, the index covers the items that have no table name. */
  readonly table?: string;
}

/** Replaces the name of a declared index with its attribute. Any other name is an attribute already. */
export function resolveIndexName<Request extends Pick<Query, "index" | "table">>(
  request: Request,
  indexes: readonly SecondaryIndex[] = [],
): Request {
  const index = indexes.find(
    ({ name, table }) => name === request.index && table === request.table,
  );
  return index === undefined ? request : { ...request, index: index.key };
}
