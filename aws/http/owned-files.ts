/**
 * Tracks the files in a `--keep` folder that this server may replace or delete. The server owns a
 * file that it loaded or wrote, for as long as the file's content is unchanged.
 */

import { createHash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

const hash = (text: string): string => createHash("sha256").update(text).digest("hex");

export class OwnedFiles {
  readonly folder: string;
  private readonly hashes = new Map<string, string>();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Marks the file as owned while it has this content. */
  adopt(name: string, text: string): void {
    this.hashes.set(name, hash(text));
  }

  /** Writes atomically. Returns false, and writes nothing, if another program's file has that name. */
  async write(name: string, text: string): Promise<boolean> {
    const path = join(this.folder, name);
    if (existsSync(path) && !(await this.owns(name))) return false;
    const temporary = join(this.folder, `.quorate-${randomUUID()}`);
    try {
      await writeFile(temporary, text);
      await rename(temporary, path);
    } finally {
      await rm(temporary, { force: true });
    }
    this.adopt(name, text);
    return true;
  }

  async deleteAllExcept(names: ReadonlySet<string>): Promise<void> {
    for (const name of this.hashes.keys()) {
      if (names.has(name)) continue;
      if (await this.owns(name)) await rm(join(this.folder, name));
      this.hashes.delete(name);
    }
  }

  private owns(name: string): Promise<boolean> {
    return readFile(join(this.folder, name), "utf8").then(
      (text) => hash(text) === this.hashes.get(name),
      () => false,
    );
  }
}
