/** Replays a request log: which client sends each entry, when it is due, and what it requests. */

import { assertNever } from "../../kernel/assert.ts";
import type { Scratch } from "../../kernel/scratch.ts";
import { StoredNumbers } from "../../kernel/stored-numbers.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { storedList } from "../../parts/collections/stored-list.ts";
import { toItemKey } from "../../parts/requests/item-key.ts";
import { counted } from "../../parts/text/counted.ts";
import type { AnyCall } from "../call.ts";
import { drawReadConsistency } from "../workload/read-level.ts";
import type { RecordedWorkload, Resolved } from "../workload/workload.ts";
import type { RecordedLog } from "./recorded-log.ts";

type EntryAssignment = readonly (readonly number[])[];

/** Caches assignments by log and client count, outside the clients' state. */
const assignmentCache = new WeakMap<RecordedLog, Map<number, EntryAssignment>>();

/**
 * Returns the entries of one client, in log order. All requests of a recorded client go to the same
 * simulated client. Entries without a client are assigned round-robin.
 */
export function listClientEntries(
  log: RecordedLog,
  client: number,
  clients: number,
): readonly number[] {
  const byClientCount = assignmentCache.get(log) ?? new Map<number, EntryAssignment>();
  let assignment = byClientCount.get(clients);
  if (assignment === undefined) {
    assignment = assignEntries(log, clients);
    assignmentCache.set(log, byClientCount.set(clients, assignment));
  }
  return assignment[client] ?? [];
}

function assignEntries(log: RecordedLog, clients: number): EntryAssignment {
  const { scratch } = log;
  if (scratch !== undefined) return assignEntriesExternally(log, clients, scratch);
  const assignment = Array.from({ length: clients }, (): number[] => []);
  log.clients.forEach((recordedClient, entry) => {
    assignment[chooseClient(recordedClient, entry, clients)]?.push(entry);
  });
  return assignment;
}

/**
 * Stores the assignment in external storage instead of memory. Each client reads its entries
 * sequentially, so one cached page per client is enough.
 */
function assignEntriesExternally(
  log: RecordedLog,
  clients: number,
  scratch: Scratch,
): EntryAssignment {
  const assignment = Array.from(
    { length: clients },
    () => new StoredNumbers(scratch, 1, { pagesAtHand: 1 }),
  );
  log.clients.forEach((recordedClient, entry) => {
    assignment[chooseClient(recordedClient, entry, clients)]?.push([entry]);
  });
  return assignment.map((entries) =>
    storedList({ length: entries.length, at: (index) => entries.at(index, 0) }),
  );
}

/** `recordedClient` is negative if the log entry names no client. */
const chooseClient = (recordedClient: number, entry: number, clients: number): number =>
  (recordedClient < 0 ? entry : recordedClient) % clients;

/** Returns the client's entry at this position, or undefined after its last entry. */
export const getClientEntry = (
  log: RecordedLog,
  client: number,
  clients: number,
  position: number,
): number | undefined => listClientEntries(log, client, clients)[position];

/** Returns when an entry is due, measured from the start of the workload. */
export const getEntryTime = ({ arrivals }: RecordedWorkload, entry: number): LocalTime =>
  Math.round((arrivals.log.times[entry] ?? 0) / arrivals.scale) as LocalTime;

/**
 * Converts an entry to a call. It uses randomness only if the workload makes a fraction of its
 * reads strongly consistent.
 */
export function entryToCall(
  workload: Resolved<RecordedWorkload>,
  entry: number,
  u32: () => number,
): AnyCall {
  const { log } = workload.arrivals;
  const explicitCall = log.calls?.[entry];
  if (explicitCall !== undefined) return explicitCall;
  const key = log.keyNames[log.keys[entry] ?? -1];
  const operation = log.operations[entry];
  if (key === undefined || operation === undefined) {
    throw new RangeError(
      `log entry ${entry} does not exist: the log has ${counted(log.times.length, "entry", "entries")}`,
    );
  }
  const bytes = log.bytes[entry] ?? 0;
  const item = toItemKey({ key, sort: log.sorts?.[entry], table: workload.table });
  switch (operation) {
    case "get": {
      const consistency = log.consistencies?.[entry] ?? drawReadConsistency(workload.reads, u32);
      return { kind: "get", ...item, consistency, bytes: key.length };
    }
    case "put":
      return { kind: "put", ...item, condition: undefined, bytes };
    case "put-if-absent":
      return { kind: "put", ...item, condition: { kind: "absent" }, bytes };
    case "put-if-exists":
      return { kind: "put", ...item, condition: { kind: "exists" }, bytes };
    case "put-if-unchanged":
      return { kind: "put", ...item, condition: "unchanged", bytes };
    case "increment":
      return { kind: "update", ...item, condition: undefined, add: 1, bytes };
    case "decrement":
      return { kind: "update", ...item, condition: undefined, add: -1, bytes };
    case "delete":
      return { kind: "delete", ...item, condition: undefined, bytes: key.length };
    default:
      return assertNever(operation);
  }
}
