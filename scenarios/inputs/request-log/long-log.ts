import type { Consistency } from "../../../sim/client/operation.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { StoredNumbers } from "../../../sim/kernel/stored-numbers.ts";
import { storedList } from "../../../sim/parts/stored-list.ts";
import { itemSizes } from "./item-sizes.ts";
import type { LogEntry } from "./log-entry.ts";
import { operationNames } from "./log-entry.ts";

const column = { time: 0, operation: 1, key: 2, bytes: 3, client: 4, consistency: 5, line: 6 };
const columns = 7;

const consistencies: readonly (Consistency | undefined)[] = [undefined, "strong", "eventual"];

/** Beyond that, lists of a few bytes a request come to more than memory should hold. */
const mostRequests = 20_000_000;

/** Entries of a log in a row of numbers each, outside memory; each name is in memory once. */
export class LongLog {
  private readonly scratch: Scratch;
  private readonly keys = new Names("pieces");
  private readonly clients = new Names("pieces");
  private rows: StoredNumbers;
  private latest = Number.NEGATIVE_INFINITY;
  private isInOrder = true;

  constructor(scratch: Scratch) {
    this.scratch = scratch;
    this.rows = this.room();
  }

  /** @throws RangeError, whose message is a sentence, for one too many */
  push(entry: LogEntry): void {
    if (this.rows.length === mostRequests) {
      throw new RangeError("expected at most 20 million requests; split it, or leave a part out");
    }
    const { time, operation, key, bytes, hasSize, client, consistency, line } = entry;
    if (time < this.latest) this.isInOrder = false;
    this.latest = time;
    this.rows.push([
      time,
      operationNames.indexOf(operation),
      this.keys.of(key),
      hasSize ? bytes : -1 - bytes,
      client === undefined ? -1 : this.clients.of(client),
      consistencies.indexOf(consistency),
      line,
    ]);
  }

  /** In the order of time. Two entries of one time stay as they are. */
  sorted(): readonly LogEntry[] {
    this.sortRows();
    const { rows } = this;
    const [keys, clients] = [this.keys.names, this.clients.names];
    return storedList({
      length: rows.length,
      at: (place): LogEntry => {
        const client = rows.at(place, column.client);
        const bytes = rows.at(place, column.bytes);
        return {
          time: rows.at(place, column.time),
          operation: operationNames[rows.at(place, column.operation)]!,
          key: keys[rows.at(place, column.key)]!,
          bytes: bytes < 0 ? -1 - bytes : bytes,
          hasSize: bytes >= 0,
          client: client < 0 ? undefined : clients[client],
          consistency: consistencies[rows.at(place, column.consistency)],
          line: rows.at(place, column.line),
        };
      },
    });
  }

  /** As much at once as memory may hold. */
  private sortRows(): void {
    if (this.isInOrder) return;
    const { held } = this.scratch;
    const sorted = this.room();
    for (let from = 0; from < this.rows.length; from += held) {
      const length = Math.min(held, this.rows.length - from);
      const rows = Array.from({ length }, (_, place) => rowOf(this.rows, from + place));
      for (const row of rows.sort((one, other) => one[0]! - other[0]!)) sorted.push(row);
    }
    this.rows = this.merged(sorted, held);
    this.isInOrder = true;
  }

  /** Of intervals that are in order each. */
  private merged(sorted: StoredNumbers, interval: number): StoredNumbers {
    const merged = this.room();
    const heads: { at: number; readonly end: number; time: number }[] = [];
    for (let at = 0; at < sorted.length; at += interval) {
      const end = Math.min(at + interval, sorted.length);
      heads.push({ at, end, time: sorted.at(at, column.time) });
    }
    while (merged.length < sorted.length) {
      let next = heads[0]!;
      for (const head of heads) if (head.time < next.time) next = head;
      merged.push(rowOf(sorted, next.at));
      next.at += 1;
      next.time = next.at < next.end ? sorted.at(next.at, column.time) : Number.POSITIVE_INFINITY;
    }
    return merged;
  }

  private room(): StoredNumbers {
    return new StoredNumbers(this.scratch, columns, { pagesAtHand: 64, longestPage: 512 });
  }
}

/**
 * The columns of a log whose entries are not in memory.
 *
 * @param hasGaps some entries have a size, and others have none
 */
export function columnsOutside(entries: readonly LogEntry[], hasGaps: boolean, scratch: Scratch) {
  const keys = new Names("own texts");
  const clients = new Names("own texts");
  let says = false;
  for (const { key, client, consistency } of entries) {
    keys.of(key);
    if (client !== undefined) clients.of(client);
    if (consistency !== undefined) says = true;
  }
  const start = entries[0]?.time ?? 0;
  const sizeOf = itemSizes(entries, hasGaps, (key) => keys.of(key));
  /** Whoever asks for one column of an entry asks for the others next. */
  let latest: { readonly at: number; readonly entry: LogEntry } | undefined;
  const column = <T>(of: (entry: LogEntry) => T): readonly T[] =>
    storedList({
      length: entries.length,
      at(place) {
        if (latest?.at !== place) latest = { at: place, entry: entries[place]! };
        return of(latest.entry);
      },
    });
  return {
    times: column(({ time }) => time - start),
    operations: column(({ operation }) => operation),
    keys: column(({ key }) => keys.of(key)),
    bytes: column(sizeOf),
    clients: column(({ client }) => (client === undefined ? -1 : clients.of(client))),
    ...(says ? { consistencies: column(({ consistency }) => consistency) } : {}),
    keyNames: keys.names,
    scratch,
  };
}

const rowOf = (rows: StoredNumbers, place: number): number[] =>
  Array.from({ length: columns }, (_, at) => rows.at(place, at));

/** Names by number, each held once. */
class Names {
  readonly names: string[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly given: "pieces" | "own texts";

  /** @param given a piece of a text holds all of the text in memory: what stays has to be a text of its own */
  constructor(given: "pieces" | "own texts") {
    this.given = given;
  }

  of(name: string): number {
    const known = this.numbers.get(name);
    if (known !== undefined) return known;
    const own = this.given === "pieces" ? ` ${name}`.slice(1) : name;
    this.numbers.set(own, this.names.length);
    return this.names.push(own) - 1;
  }
}
