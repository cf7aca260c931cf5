/** A node's key-value store, on top of its role's disk log. */

import type { AnyMessage, Effects, Event } from "../../sim/kernel/role.ts";
import { copyData } from "./copy-data.ts";
import type { EventLoop } from "./event-loop.ts";
import type { ProgramStorage } from "./interface.ts";

/** One atomic write. */
export interface StorageRecord {
  readonly kind: "write";
  readonly entries: readonly (readonly [key: string, value: unknown])[];
}

export class DiskStore {
  private readonly values = new Map<string, unknown>();
  private readonly pendingWrites: (() => void)[] = [];
  private readonly pendingReads = new Map<number, () => void>();
  private reads = 0;

  constructor(records: readonly StorageRecord[]) {
    for (const record of records) this.apply(record);
  }

  get isIdle(): boolean {
    return this.pendingWrites.length + this.pendingReads.size === 0;
  }

  createInterface(
    loop: EventLoop,
    getEffects: () => Effects<AnyMessage, StorageRecord>,
  ): ProgramStorage {
    const read = <Result>(key: string, getResult: () => unknown): Promise<Result> =>
      new loop.Promise((resolve) => {
        validateKey(key);
        getEffects().fetch(++this.reads);
        this.pendingReads.set(this.reads, () =>
          resolve(copyData(getResult(), loop.realm) as Result),
        );
      });
    const batch: ProgramStorage["batch"] = (changes) =>
      new loop.Promise((resolve) => {
        const pairs = Symbol.iterator in Object(changes) ? [...changes] : undefined;
        if (!pairs?.every(Array.isArray))
          throw new TypeError("storage.batch needs a list of [key, value] pairs, or a Map");
        const entries = pairs.map(([key, value]) => [validateKey(key), value] as const);
        getEffects().persist({ kind: "write", entries: copyData(entries) });
        this.pendingWrites.push(resolve);
      });
    return {
      get: (key) => read(key, () => this.values.get(key)),
      entries: (prefix = "") =>
        read(prefix, () =>
          [...this.values]
            .filter(([key]) => key.startsWith(prefix))
            .sort(([one], [other]) => (one < other ? -1 : 1)),
        ),
      put: (key, value) => batch([[key, value]]),
      delete: (key) => batch([[key, undefined]]),
      batch,
    };
  }

  onEvent(event: Event<unknown, StorageRecord> & { kind: "persisted" | "fetched" }): void {
    if (event.kind === "persisted") {
      this.apply(event.record);
      this.pendingWrites.shift()!();
    } else {
      this.pendingReads.get(event.ticket)!();
      this.pendingReads.delete(event.ticket);
    }
  }

  private apply({ entries }: StorageRecord): void {
    for (const [key, value] of entries) {
      if (value === undefined) this.values.delete(key);
      else this.values.set(key, value);
    }
  }
}

function validateKey(key: unknown): string {
  if (typeof key === "string") return key;
  throw new TypeError(`a storage key must be a string, but it is ${typeof key} ${String(key)}`);
}
