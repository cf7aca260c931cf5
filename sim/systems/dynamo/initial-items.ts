import type { Address } from "../../kernel/role.ts";
import type { Stored } from "../../kernel/system.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { getCachedRingPosition } from "../../parts/hash-ring.ts";
import type { DynamoRecord } from "./messages.ts";
import { getHomeReplicas } from "./preference-list.ts";
import { getStorageKey } from "./requests.ts";
import type { NodeSetup } from "./state.ts";

/** Every write descends from the empty clock and has a later time, so it replaces this version. */
const origin = { node: "initial", count: 0, clock: [], at: Number.MIN_SAFE_INTEGER as LocalTime };

/** Puts each initial item on the disks of its home replicas. */
export function createInitialDisks(
  setup: NodeSetup,
  items: readonly Stored[],
): ReadonlyMap<Address, readonly DynamoRecord[]> {
  const disks = new Map(setup.machines.map((address): [Address, DynamoRecord[]] => [address, []]));
  for (const item of items) {
    const key = getStorageKey(item);
    const versions = [{ value: item.value, bytes: item.bytes, ...origin }];
    const record = { kind: "keep", key, versions, standsFor: undefined, tell: undefined } as const;
    for (const address of getHomeReplicas({ setup, joined: "" }, getCachedRingPosition(key)))
      disks.get(address)!.push(record);
  }
  return disks;
}
