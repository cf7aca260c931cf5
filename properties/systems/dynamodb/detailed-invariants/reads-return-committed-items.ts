import type { Effect } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { listSortedEntries, lookUp } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseEntryKey, parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Done, PageItem } from "../../../../sim/parts/requests/operation.ts";
import type {
  AnyRequest,
  PagePart,
} from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { isIndexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { ReplicaView } from "../groups/replication-groups.ts";
import { formatEntryLocation } from "../indexes/entry-place.ts";
import { computeExpectedEntry } from "../indexes/expected-entry.ts";
import { isServingLeader } from "../invariants/lease-exclusion.ts";
import { formatRequestLabel } from "../request-label.ts";
import { owns } from "../rules/key-range.ts";

/**
 * Compares each read response with the items of the replica that served it. This covers the reads
 * that history checks leave out: eventually consistent reads, filters and indexes.
 */
export const readsReturnCommittedItems = defineInvariant({
  name: "reads-return-committed-items",
  label: "reads return committed items",
  aspect: "consistency",
  violation: "wrong read results",
  statement:
    "A read returns only committed items of a replica that may serve it, and an LSI matches its table.",
  source: "developer guide, read consistency (read committed) and LSIs",
  watches: [replica],
  subscriptions: [subscribe(replica, { receives: ["forward"], events: ["fetched"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** The reads that wait for the disk, by replica and ticket. */
    const pendingReads = new Map<string, AnyRequest>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      let read =
        event?.kind === "fetched" ? pendingReads.get(`${address} ${event.ticket}`) : undefined;
      if (event?.kind === "message" && event.message.kind === "forward") {
        read = event.message.request;
        // `linearizable` covers quorum reads across Regions (`readsHere`), which need no lease.
        if (!readKinds.has(read.kind) || state.readsHere?.has(read.request)) return undefined;
        const fetch = effects.find((effect) => effect.kind === "fetch");
        if (fetch !== undefined) pendingReads.set(`${address} ${fetch.ticket}`, read);
        else if (!effects.some(isSuccessResponse)) return undefined;
        const problem = checkMayServe(actor, read);
        if (problem !== undefined) return `${address} ${problem}`;
      }
      if (read === undefined) return undefined;
      for (const effect of effects) {
        if (!isSuccessResponse(effect) || effect.message.request !== read.request) continue;
        count();
        const problem = checkResponse(state, read, effect.message);
        if (problem !== undefined)
          return `in read ${formatRequestLabel(read.request)}, ${address} ${problem}`;
      }
      return undefined;
    };
  },
});

const isSuccessResponse = (
  effect: Effect<DynamoMessage, unknown>,
): effect is typeof effect & { message: Done } =>
  effect.kind === "send" && effect.message.kind === "done";

function checkMayServe(view: ReplicaView, read: AnyRequest): string | undefined {
  const isEventual = "consistency" in read && read.consistency === "eventual";
  if (isEventual ? hasItems(view.state) : isServingLeader(view)) return undefined;
  const label = formatRequestLabel(read.request);
  return isEventual
    ? `accepted read ${label} without a copy of the items`
    : `accepted strong read ${label} without a lease`;
}

const readKinds: ReadonlySet<string> = new Set(["get", "read-part", "query", "scan"]);

const hasItems = ({ role, setup }: Readonly<ReplicaState>): boolean =>
  role !== "recovering" && role !== "joining" && setup.kind !== "log";

function checkResponse(
  state: Readonly<ReplicaState>,
  read: AnyRequest,
  { value, page }: Done,
): string | undefined {
  if (read.kind === "query" || read.kind === "scan") {
    return read.index === undefined
      ? checkPage(state, read, page?.items ?? [])
      : checkLocalIndex(state, read.index);
  }
  if (!owns(state.range, read.key)) return "served a key outside its range";
  const stored = lookUp(state.items, read.key)?.value;
  return value === stored
    ? undefined
    : `returned ${value ?? "nothing"}, but the committed value is ${stored ?? "nothing"}`;
}

function checkPage(
  { items }: Readonly<ReplicaState>,
  { table, filter }: PagePart,
  returned: readonly PageItem[],
): string | undefined {
  const stored = listSortedEntries(items);
  const parseKey = isIndexTable(table ?? "") ? parseEntryKey : parseItemKey;
  const isSource = (pageItem: PageItem, key: string, { value, extras }: Item): boolean => {
    if (value === undefined || value !== pageItem.value) return false;
    if (filter !== undefined && extras?.attributes?.[filter.attribute] !== filter.equals)
      return false;
    if (table === undefined) return key === pageItem.key;
    const { partition, sort } = parseKey(key);
    return partition === pageItem.key && sort === pageItem.sort;
  };
  const invalidItem = returned.find(
    (pageItem) => !stored.some(([key, item]) => isSource(pageItem, key, item)),
  );
  return (
    invalidItem &&
    `returned ${invalidItem.key}=${invalidItem.value}, which is not committed or does not pass the filter`
  );
}

/** Compares an LSI's entries (in `lsis`) with those that the items require. */
function checkLocalIndex(
  { setup, items, lsis }: Readonly<ReplicaState>,
  name: string,
): string | undefined {
  const index = setup.derived?.table.indexes?.find((each) => each.name === name);
  const entries = lsis?.entries.get(name);
  if (index === undefined || entries === undefined) return `has no LSI ${name}`;
  const actual = new Map(
    listSortedEntries(entries).map(([key, { value }]) => {
      const { partition, sort, of: baseKey } = parseEntryKey(key);
      return [formatEntryLocation(partition, sort, baseKey), value];
    }),
  );
  const expected = listSortedEntries(items).flatMap(
    ([key, item]) => computeExpectedEntry(index, key, item) ?? [],
  );
  const isEqual =
    expected.length === actual.size &&
    expected.every(({ place, projected }) => actual.get(place) === projected);
  return isEqual ? undefined : `used LSI ${name}, whose entries do not match the items`;
}
