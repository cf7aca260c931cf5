/**
 * Makes a served Region durable. Saved items are preloaded into the partitions and commits are read
 * from the replicas' logs, so neither loading nor saving sends a request to the Region.
 */

import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextLoopTurn } from "node:timers/promises";
import { toMs } from "../../sim/kernel/time.ts";
import { mayBeOpenElsewhere, openElsewhereReason } from "../files/open-files.ts";
import { type OpenRegion, openRegion, type RegionOptions } from "../live/open-region.ts";
import { type Account, saveTable } from "../operations/account.ts";
import type { ApiResponse } from "../operations/call.ts";
import type { StreamRequest, StreamResponse } from "../operations/region.ts";
import { toTableSpec } from "../operations/tables/spec.ts";
import type { Table } from "../operations/tables/table.ts";
import { listTableStreams } from "../operations/tables/table-stream.ts";
import { type CommittedWrite, observeCommits } from "./commit-observer.ts";
import { RecordFile } from "./record-file.ts";
import { SavedState } from "./saved-state.ts";
import { formatStreamName } from "./saved-streams.ts";
import { fitQuotas, restoreTable, settleTable } from "./table-settings.ts";

export const dataFileName = "tables.quorate";

/**
 * The file is compacted when it is twice the size of a snapshot plus this many bytes, which keeps
 * the cost of snapshots proportional to the bytes written.
 */
const compactionSlack = 1 << 20;

/**
 * Reads a folder, which the caller must have locked. Nothing is written until a Region is opened.
 *
 * @throws RangeError if a file is damaged or cannot be read
 */
export function openTableStore(
  folder: string,
  warn: (message: string) => void = () => {},
): TableStore {
  const state = new SavedState();
  const file = new RecordFile(join(folder, dataFileName));
  try {
    mkdirSync(folder, { recursive: true });
    if (!existsSync(file.path)) warnOfDynamoDbLocalFiles(folder, warn);
    file.read((record) => state.replay(record));
    return new TableStore(file, state, warn);
  } catch (error) {
    throw describeReadFailure(folder, error);
  }
}

export const describeReadFailure = (folder: string, error: unknown): unknown =>
  error instanceof Error && "syscall" in error
    ? new RangeError(`cannot read the tables in ${folder}: ${error.message}`)
    : error;

/** DynamoDB Local may have used the folder. Without `-sharedDb`, it writes ACCESSKEY_REGION.db. */
function warnOfDynamoDbLocalFiles(folder: string, warn: (message: string) => void): void {
  const names = readdirSync(folder).filter((name) =>
    /^(shared-local-instance|.+_[\w-]+)\.db$/.test(name),
  );
  if (names.length === 0) return;
  warn(`${names.join(", ")} was not loaded: Quorate cannot read DynamoDB Local's database files`);
}

interface LiveRegion {
  readonly account: Account;
  readonly region: OpenRegion;
  /** Returns the simulated time in Unix milliseconds. */
  readonly now: () => number;
  /** Saved streams have no lag, so they are used only with `--calm`. */
  readonly savesStreams: boolean;
}

export class TableStore {
  readonly file: RecordFile;
  readonly state: SavedState;
  private readonly warn: (message: string) => void;
  private readonly log = new GroupCommit((records) => this.write(records));
  /** Each table's metadata and internal name when it was last compared with the saved state. */
  private readonly lastSeenTables = new Map<string, { table: Table; internalName: string }>();
  private live: LiveRegion | undefined;
  private isClosed = false;

  constructor(file: RecordFile, state: SavedState, warn: (message: string) => void) {
    this.file = file;
    this.state = state;
    this.warn = warn;
  }

  /** Resolves if a save fails. No request is answered after that, and `close` reports the cause. */
  get failure(): Promise<void> {
    return this.log.failure;
  }

  /**
   * Opens a Region that has the saved tables, and saves its changes from then on. A saved table
   * replaces an initial table of the same name.
   *
   * @throws RangeError if the folder cannot be written
   */
  restore(account: Account, options: RegionOptions): OpenRegion {
    const { startTime, system, observers = [], calm: savesStreams = false } = options;
    const { state, file, warn } = this;
    const saved = [...state.tables.values()].map(({ settings }) => settings);
    const restart = savesStreams ? {} : { restoredAt: startTime };
    for (const table of saved)
      saveTable(account, { ...restoreTable(account, table, startTime), ...restart });
    const savedSpecs = saved.map((table) => toTableSpec(table));
    const tables = [...savedSpecs, ...system.tables.filter(({ name }) => !state.tables.has(name))];
    const observer = observeCommits((writes) => this.saveWrites(writes));
    const region = openRegion({
      ...options,
      system: { ...fitQuotas(savedSpecs), ...system, tables },
      stored: state.takeLoadedItems(),
      observers: [...observers, observer],
    });
    const now = (): number => startTime + toMs(region.simulation.now);
    this.live = { account, region, now, savesStreams };
    for (const name of state.tables.keys()) {
      const table = account.tables.get(name)!;
      this.lastSeenTables.set(name, { table, internalName: region.internalName(name) });
    }
    const hasNewTables = this.collectTableChanges().length > 0;
    state.streams.trim(startTime);
    if (!savesStreams && state.streams.bytes > 0)
      warn("the saved stream records were discarded, because they are kept only with --calm");
    const hasGap = !savesStreams && state.streams.interrupt();
    if (hasNewTables || hasGap || file.size === undefined || file.isTorn) this.saveSnapshot();
    return region;
  }

  /**
   * Replaces the data file atomically.
   *
   * @throws RangeError if the folder cannot be written
   */
  saveSnapshot(): void {
    try {
      this.file.rewrite(this.state.listRecords());
    } catch (error) {
      throw this.describeFailure(error);
    }
  }

  /** Serves a stream request from the saved records, in place of the Region's stream servers. */
  readStream = async (request: StreamRequest): Promise<StreamResponse> => {
    const { account, now } = this.live!;
    return this.state.streams.read(request, now(), (name) => {
      const table = account.tables.get(name);
      return table === undefined ? [] : listTableStreams(table, now()).map(({ label }) => label);
    });
  };

  /**
   * Holds a response until everything committed so far is on disk. Reads wait too, because they can
   * return a write that has not been acknowledged yet.
   */
  async afterSave(pending: Promise<ApiResponse>): Promise<ApiResponse> {
    const response = await pending;
    if (this.isClosed) return notSaved;
    this.append(this.collectTableChanges());
    return this.log.flush().then(
      () => response,
      () => notSaved,
    );
  }

  /**
   * Stops saving and acknowledging requests.
   *
   * @throws RangeError if a save failed
   */
  async close(): Promise<void> {
    this.isClosed = true;
    await this.log.flush().catch((error: unknown) => {
      throw this.describeFailure(error);
    });
  }

  private saveWrites(writes: readonly CommittedWrite[]): void {
    if (this.isClosed) return;
    const changes = this.collectTableChanges();
    for (const write of writes) {
      const { table } = write;
      // A recreated table has an internal name such as "orders~2".
      const [name = ""] = table.split("~", 1);
      const isCurrent =
        this.lastSeenTables.get(name)?.internalName === table && this.state.tables.has(name);
      if (isCurrent) changes.push(...this.saveItem(name, write));
    }
    this.append(changes);
  }

  /** Returns the change to the item and its stream record, or nothing if the item is the same. */
  private saveItem(name: string, { key, value, byService }: CommittedWrite): readonly string[] {
    const { state } = this;
    const { items, settings } = state.tables.get(name)!;
    const [before, after] = [items.get(key), value as string | undefined];
    const change = state.setItem(name, key, after);
    if (change === undefined) return [];
    const { now, savesStreams } = this.live!;
    if (!savesStreams || !settings.stream?.isOn) return [change];
    const record = { at: now(), before, after, byService };
    state.streams.trim(record.at);
    const stream = formatStreamName(name, settings.stream.label);
    return [change, state.streams.apply({ stream, record })];
  }

  /** Updates the saved tables from the account, and returns the changes. */
  private collectTableChanges(): string[] {
    const { lastSeenTables, state, live } = this;
    if (live === undefined) return [];
    const { account, region } = live;
    const changes: string[] = [];
    const drop = (name: string): void => {
      if (state.tables.has(name)) changes.push(state.dropTable(name));
    };
    for (const [name, table] of account.tables) {
      const before = lastSeenTables.get(name);
      // The API replaces a table's metadata whenever it changes.
      if (before?.table === table) continue;
      const internalName = region.internalName(name);
      const settings = settleTable(account, table);
      if (settings === undefined || before?.internalName !== internalName) drop(name);
      const change = settings && state.setTable(settings);
      if (change) changes.push(change);
      lastSeenTables.set(name, { table, internalName });
    }
    if (lastSeenTables.size === account.tables.size) return changes;
    for (const name of lastSeenTables.keys()) {
      if (account.tables.has(name)) continue;
      lastSeenTables.delete(name);
      drop(name);
    }
    return changes;
  }

  private append(changes: readonly string[]): void {
    if (changes.length > 0) this.log.add(`[${changes.join(",")}]`);
  }

  private async write(records: readonly string[]): Promise<void> {
    const { file, state } = this;
    // The state already includes these records and no later ones.
    if (file.size! > 2 * state.estimateBytes() + compactionSlack) file.rewrite(state.listRecords());
    else await file.append(records);
  }

  private describeFailure(error: unknown): RangeError {
    const reason = mayBeOpenElsewhere(error) ? openElsewhereReason : (error as Error).message;
    return new RangeError(`cannot save to ${this.file.path}: ${reason}`);
  }
}

const notSaved: ApiResponse = {
  status: 500,
  body: {
    __type: "com.amazonaws.dynamodb.v20120810#InternalServerError",
    message: "The server is stopping and can no longer save its tables",
  },
};

// Writes records to disk in groups: those that arrive during one write share the next.

class GroupCommit {
  /** Resolves if a write fails. Nothing is written after that. */
  readonly failure: Promise<void>;
  private readonly write: (records: readonly string[]) => Promise<void>;
  private onFailure = (): void => {};
  private queued: string[] = [];
  private lastWrite = Promise.resolve();

  constructor(write: (records: readonly string[]) => Promise<void>) {
    this.write = write;
    this.failure = new Promise((resolve) => {
      this.onFailure = resolve;
    });
  }

  add(record: string): void {
    if (this.queued.push(record) > 1) return;
    this.lastWrite = this.lastWrite.then(async () => {
      await nextLoopTurn();
      await this.write(this.queued.splice(0));
    });
    this.lastWrite.catch(this.onFailure);
  }

  /** Resolves once every record added so far is on disk, and rejects after a failed write. */
  flush(): Promise<void> {
    return this.lastWrite;
  }
}
