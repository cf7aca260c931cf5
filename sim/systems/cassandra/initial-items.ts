import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { CassandraRecord } from "./messages.ts";
import { getReplicas } from "./placement.ts";
import { getStorageKey } from "./requests.ts";
import type { KeyedRow } from "./rows.ts";
import type { NodeSetup } from "./state.ts";
import { createRow } from "./write-path.ts";

/** Earlier than any write, however far its clock is behind. */
export const initialTimestamp = Number.MIN_SAFE_INTEGER;

/** Stores the initial items on their replicas like streamed rows, which bypass the commit log. */
export function createInitialDisks(
  setup: NodeSetup,
): ReadonlyMap<Address, readonly CassandraRecord[]> {
  const { members, joining } = setup.cluster;
  const ring = members.filter((address) => !joining.includes(address)).join(" ");
  const rowsByNode = new Map(members.map((address): [Address, KeyedRow[]] => [address, []]));
  for (const item of setup.initialItems ?? []) {
    const key = getStorageKey(item);
    const row = createRow({ setup }, { kind: "put", ...item }, initialTimestamp, 0 as LocalTime);
    for (const address of getReplicas({ setup, ring }, key))
      rowsByNode.get(address)!.push({ key, row });
  }
  return new Map(
    [...rowsByNode].map(([from, rows]) => [
      from,
      rows.length === 0 ? [] : [{ kind: "rows", rows, from, stream: undefined }],
    ]),
  );
}
