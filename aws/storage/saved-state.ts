/**
 * The contents of a `--keep` folder, held in memory. Each method that changes them returns the
 * change as JSON for the log, and `replay` applies such changes when the log is read. A record is a
 * list of changes that take effect together.
 */

import type { Stored } from "../../sim/kernel/system.ts";
import { itemKey } from "../../sim/parts/items/primary-key.ts";
import type { Document } from "../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../sim/systems/dynamodb/documents/item-size.ts";
import { getAttribute } from "../../sim/systems/dynamodb/documents/path.ts";
import { getTableKey } from "../operations/account.ts";
import { type ItemLocation, locateKey } from "../operations/items/keys.ts";
import type { Table } from "../operations/tables/table.ts";
import { SavedStreams, type StreamChange } from "./saved-streams.ts";

type Change =
  | StreamChange
  | { readonly table: Table }
  | { readonly drop: string }
  | { readonly put: string; readonly item: Document }
  | { readonly delete: string; readonly key: Document }
  | { readonly imported: string; readonly sha256: string };

interface SavedTable {
  settings: Table;
  /** The JSON text of each item, by B-tree key. The replicas share these strings. */
  readonly items: Map<string, string>;
  /** The bytes that the items take in a snapshot. */
  bytes: number;
  /** The items that were read at startup, until the Region takes them. */
  readonly loaded: Map<string, Stored>;
}

/** The bytes of a snapshot line in addition to the item and its table's name. */
const lineOverhead = 30;

export class SavedState {
  readonly tables = new Map<string, SavedTable>();
  readonly streams = new SavedStreams();
  /** The SHA-256 hash of each table file that was imported, by file name. */
  readonly imported = new Map<string, string>();

  /** Returns undefined if the table already has these settings. */
  setTable(settings: Table): string | undefined {
    const saved = this.tables.get(getTableKey(settings));
    const change = formatTable(settings);
    if (saved === undefined) {
      this.tables.set(getTableKey(settings), {
        settings,
        items: new Map(),
        bytes: 0,
        loaded: new Map(),
      });
    } else if (formatTable(saved.settings) === change) return undefined;
    else saved.settings = settings;
    return change;
  }

  dropTable(name: string): string {
    this.tables.delete(name);
    this.streams.dropTable(name);
    return JSON.stringify({ drop: name });
  }

  /** Stores an item, or deletes it if `text` is undefined. Returns undefined if nothing changes. */
  setItem(name: string, key: string, text: string | undefined): string | undefined {
    const saved = this.requireTable(name);
    const before = saved.items.get(key);
    if (before === text) return undefined;
    storeText(saved, key, text);
    if (text !== undefined) return formatPut(name, text);
    return JSON.stringify({ delete: name, key: selectKey(saved.settings, JSON.parse(before!)) });
  }

  /**
   * Adds an item at startup. Its index keys are not validated, because an item can predate an index
   * and then has no entry in it.
   */
  loadItem(name: string, item: Document): void {
    const saved = this.requireTable(name);
    const location = locate(saved.settings, item);
    const key = itemKey(location.key, location.sort);
    const value = JSON.stringify(item);
    storeText(saved, key, value);
    saved.loaded.set(key, { value, bytes: documentSize(item), ...location });
  }

  /** Returns the items that were loaded at startup, and releases them. */
  takeLoadedItems(): readonly Stored[] {
    return [...this.tables.values()].flatMap(({ loaded }) => {
      const items = [...loaded.values()];
      loaded.clear();
      return items;
    });
  }

  replay(record: unknown): void {
    if (!Array.isArray(record)) throw new RangeError("expected a list of changes");
    for (const change of record as readonly Change[]) {
      if ("put" in change) this.loadItem(change.put, change.item);
      else if ("delete" in change) this.unloadItem(change.delete, change.key);
      else if ("stream" in change) this.streams.replay(change);
      else if ("table" in change) this.setTable(change.table);
      else if ("drop" in change) this.dropTable(change.drop);
      else if ("imported" in change) this.imported.set(change.imported, change.sha256);
      else throw new RangeError("expected a change to a table or an item");
    }
  }

  *listRecords(): Generator<string> {
    for (const [imported, sha256] of this.imported) yield JSON.stringify([{ imported, sha256 }]);
    for (const [name, { settings, items }] of this.tables) {
      yield `[${formatTable(settings)}]`;
      for (const text of items.values()) yield `[${formatPut(name, text)}]`;
    }
    for (const change of this.streams.listChanges()) yield JSON.stringify([change]);
  }

  /** Estimates the size of a snapshot, with a generous allowance for each table's settings. */
  estimateBytes(): number {
    let total = this.streams.bytes;
    for (const { bytes } of this.tables.values()) total += bytes + 4_096;
    return total;
  }

  private unloadItem(name: string, item: Document): void {
    const saved = this.requireTable(name);
    const location = locate(saved.settings, item);
    const key = itemKey(location.key, location.sort);
    storeText(saved, key, undefined);
    saved.loaded.delete(key);
  }

  private requireTable(name: string): SavedTable {
    const saved = this.tables.get(name);
    if (saved !== undefined) return saved;
    throw new RangeError(`expected an earlier record that creates the table ${name}`);
  }
}

const formatTable = (table: Table): string => JSON.stringify({ table });

const formatPut = (name: string, text: string): string =>
  `{"put":${JSON.stringify(name)},"item":${text}}`;

function storeText(saved: SavedTable, key: string, text: string | undefined): void {
  const measure = (item: string | undefined): number =>
    item === undefined ? 0 : Buffer.byteLength(item) + saved.settings.name.length + lineOverhead;
  saved.bytes += measure(text) - measure(saved.items.get(key));
  if (text === undefined) saved.items.delete(key);
  else saved.items.set(key, text);
}

const locate = (table: Table, item: Document): ItemLocation =>
  locateKey(table, selectKey(table, item));

const selectKey = ({ keys, definitions }: Table, item: Document): Document =>
  Object.fromEntries(
    keys.map(({ AttributeName: name }) => {
      const value = getAttribute(item, name);
      const type = definitions.find(({ AttributeName }) => AttributeName === name)!.AttributeType;
      if (value !== undefined && type in value) return [name, value];
      throw new RangeError(`expected an item with the key attribute ${name} of type ${type}`);
    }),
  );
