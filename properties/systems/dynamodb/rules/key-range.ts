import type { KeyRange } from "../../../../sim/parts/items/key-range.ts";

/** Whether the key is in the partition's range, which includes `from` and excludes `to`. */
export const owns = ({ from, to }: KeyRange, key: string): boolean =>
  key >= from && !(to !== undefined && key >= to);
