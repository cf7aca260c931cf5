/** Replaces the storage keys and internal request IDs in a trace with names that a reader knows. */

import {
  hashDigits,
  type PrimaryKey,
  parseEntryKey,
  parseItemKey,
} from "../../../../sim/parts/items/primary-key.ts";

type Fields = Readonly<Record<string, unknown>>;

const hashPattern = new RegExp(`[0-9a-f]{${hashDigits}}`);
/** The IDs of clients' requests count from 1, and those of servers from 2^52. */
const firstInternalId = 0x10_0000_0000_0000;
const internalIdPattern = /\br-?\d{16,}\b/g;

function* listObjects(value: unknown, depth = 4): Generator<Fields> {
  if (typeof value !== "object" || value === null || depth === 0) return;
  yield value as Fields;
  for (const each of Object.values(value)) yield* listObjects(each, depth - 1);
}

const formatKey = ({ partition, sort }: PrimaryKey): string =>
  sort === undefined ? partition : `${partition}/${sort}`;

function decodeKey(key: string): string {
  try {
    if (!key.split("\0").some((part, index) => index > 0 && part.search(hashPattern) === 0))
      return formatKey(parseItemKey(key));
    const entry = parseEntryKey(key);
    return `${formatKey(entry)} (item ${formatKey(parseItemKey(entry.of))})`;
  } catch {
    // A user's own key can also start with hexadecimal digits.
    return key;
  }
}

/**
 * A request that passes on the write r42, to an index or another Region, is named r42.1, r42.2 and so
 * on. The other requests of servers are named internal-1, internal-2 and so on.
 */
export class TraceNames {
  /** The request of each log record, by its replica and position, and by its global version. */
  private readonly writers = new Map<string, string>();
  private readonly names = new Map<string, string>();
  private readonly counts = new Map<string, number>();

  /** Must receive the effects of every step, so that the names do not depend on the filters. */
  observe(address: string, effects: readonly object[]): void {
    for (const { record, message } of effects as readonly { record?: Fields; message?: Fields }[]) {
      for (const each of Array.isArray(record?.records) ? record.records : []) {
        if (!(each?.request > 0)) continue;
        this.writers.set(`${address} ${each.lsn}`, `r${each.request}`);
        if (each.extras?.global !== undefined && each.request < firstInternalId)
          this.writers.set(JSON.stringify([each.extras.global, each.value]), `r${each.request}`);
      }
      if (typeof message?.request !== "number" || message.request < firstInternalId) continue;
      const { source, version, value } = message;
      const origin = version ? JSON.stringify([version, value]) : `${address} ${source}`;
      this.name(`r${message.request}`, this.writers.get(origin));
    }
  }

  /** @param subject the event or effect that the line describes */
  apply(line: string, subject: unknown): string {
    const values = hashPattern.test(line) ? [...listObjects(subject)].flatMap(Object.values) : [];
    return values
      .filter((value) => typeof value === "string" && value.search(hashPattern) === 0)
      .sort((one, other) => other.length - one.length)
      .reduce((text: string, key) => text.replaceAll(key, () => decodeKey(key)), line)
      .replaceAll(internalIdPattern, (id: string) => this.name(id));
  }

  private name(id: string, writer?: string): string {
    if (!this.names.has(id)) {
      const prefix = writer === undefined ? "internal-" : `${this.apply(writer, undefined)}.`;
      this.counts.set(prefix, (this.counts.get(prefix) ?? 0) + 1);
      this.names.set(id, `${prefix}${this.counts.get(prefix)}`);
    }
    return this.names.get(id)!;
  }
}
