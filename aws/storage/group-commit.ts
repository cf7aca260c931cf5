/** Writes records to disk in groups: those that arrive during one write share the next. */

import { setImmediate as nextLoopTurn } from "node:timers/promises";

export class GroupCommit {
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
