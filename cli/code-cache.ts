/**
 * Loads a CommonJS file with a V8 code cache, which holds the bytecode of every function that
 * earlier runs compiled. The cache only saves time, so a file that is missing, stale, damaged or
 * untrusted is ignored, and so is a failure to write one.
 */

import type { Stats } from "node:fs";
import { createRequire, Module } from "node:module";

// An import would evaluate every lazy export of these modules, which takes about 10 ms.
const require = createRequire(import.meta.url);
const fs: typeof import("node:fs") = require("node:fs");
const { dirname, join }: typeof import("node:path") = require("node:path");
const { cachedDataVersionTag }: typeof import("node:v8") = require("node:v8");
const { Script }: typeof import("node:vm") = require("node:vm");
const { crc32 }: typeof import("node:zlib") = require("node:zlib");

export interface CacheKey {
  /** Selects the cache file. Runs with the same name should execute similar code. */
  readonly name: string;
  /** The first run of each variant adds the functions that it compiled to the cache. */
  readonly variant: string;
}

export interface CachedModule {
  readonly exports: unknown;
  /** Whether V8 accepted a cache. */
  readonly isWarm: boolean;
  /** Writes the cache, unless it already covers this variant. */
  saveCache(): void;
}

/** A cache file is a checksum, this many variant hashes (0 if unused) and V8's data. */
const maxVariants = 15;
const headerBytes = 4 * (1 + maxVariants);

/**
 * Also registers the module, so that a later `require` in this thread returns the same copy.
 *
 * @param file contains only ASCII characters
 */
export function loadWithCodeCache(file: string, { name, variant }: CacheKey): CachedModule {
  // The tag depends on V8's version and flags and on the processor's features.
  const tag = cachedDataVersionTag();
  const cacheFile = join(dirname(file), "code-cache", `${name}.${tag.toString(16)}`);
  const ownerUid = fs.statSync(file).uid;
  const { script, sourceChecksum, header, isWarm } = compile(
    file,
    readTrustedFile(cacheFile, ownerUid),
  );
  const saveCache = (): void => {
    // If a flag has changed, V8 labels the data with the new flags, and the next run rejects it.
    if (cachedDataVersionTag() !== tag || !addVariant(header, crc32(variant) || 1)) return;
    writeAtomically(cacheFile, ownerUid, () => {
      const data = script.createCachedData();
      header.writeUInt32LE(computeChecksum(sourceChecksum, header, data));
      return Buffer.concat([header, data]);
    });
  };
  return { exports: evaluate(script, file), isWarm, saveCache };
}

function compile(file: string, cache: Buffer = Buffer.alloc(0)) {
  const source = readAsFunction(file);
  const sourceChecksum = crc32(source);
  const header = Buffer.alloc(headerBytes);
  cache.copy(header);
  const cachedData = cache.subarray(headerBytes);
  const isValid =
    cachedData.length > 0 &&
    header.readUInt32LE() === computeChecksum(sourceChecksum, header, cachedData);
  const script = new Script(source.toString("latin1"), {
    filename: file,
    ...(isValid && { cachedData }),
  });
  const isWarm = isValid && !script.cachedDataRejected;
  return { script, sourceChecksum, header: isWarm ? header : header.fill(0), isWarm };
}

/** Reads the file into the middle of its wrapper, because joining them would copy megabytes. */
function readAsFunction(file: string): Buffer {
  const [start, end] = ["(function (exports, require, module, __filename) {", "\n})"];
  const descriptor = fs.openSync(file, "r");
  try {
    const source = Buffer.allocUnsafe(start.length + fs.fstatSync(descriptor).size + end.length);
    let length = source.write(start);
    for (let bytesRead = 1; bytesRead > 0; length += bytesRead) {
      bytesRead = fs.readSync(descriptor, source, length, source.length - length, null);
    }
    return source.subarray(0, length + source.write(end, length));
  } finally {
    fs.closeSync(descriptor);
  }
}

/** V8 itself checks only the length of the source, and it can crash on damaged data. */
const computeChecksum = (sourceChecksum: number, header: Buffer, data: Buffer): number =>
  crc32(data, crc32(header.subarray(4), sourceChecksum));

function evaluate(script: InstanceType<typeof Script>, file: string): unknown {
  const module = Object.assign(new Module(file), { filename: file, loaded: true });
  script.runInThisContext()(module.exports, createRequire(file), module, file);
  require.cache[file] = module;
  return module.exports;
}

/** Returns false if the header already lists the variant or is full. */
function addVariant(header: Buffer, variant: number): boolean {
  for (let offset = 4; offset < headerBytes; offset += 4) {
    const listed = header.readUInt32LE(offset);
    if (listed === variant) return false;
    if (listed !== 0) continue;
    header.writeUInt32LE(variant, offset);
    return true;
  }
  return false;
}

/**
 * A cache is executable code, so only the owner of the source may be able to change it.
 * Windows has no such permission bits; there, the cache inherits the source folder's rules.
 */
const isTrusted = ({ uid, mode }: Stats, ownerUid: number): boolean =>
  process.platform === "win32" || (uid === ownerUid && (mode & 0o022) === 0);

function readTrustedFile(file: string, ownerUid: number): Buffer | undefined {
  let descriptor: number | undefined;
  try {
    if (!isTrusted(fs.lstatSync(dirname(file)), ownerUid)) return undefined;
    descriptor = fs.openSync(file, fs.constants.O_RDONLY | fs.constants.O_NOFOLLOW);
    return isTrusted(fs.fstatSync(descriptor), ownerUid) ? fs.readFileSync(descriptor) : undefined;
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}

/** Calls `createContents` only if the file can be written, because it takes about 50 ms. */
function writeAtomically(file: string, ownerUid: number, createContents: () => Buffer): void {
  const { threadId }: typeof import("node:worker_threads") = require("node:worker_threads");
  const temporary = `${file}.${process.pid}.${threadId}.tmp`;
  try {
    if ((process.geteuid?.() ?? ownerUid) !== ownerUid) return;
    fs.mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
    if (!isTrusted(fs.lstatSync(dirname(file)), ownerUid)) return;
    fs.accessSync(dirname(file), fs.constants.W_OK);
  } catch {
    return;
  }
  try {
    fs.writeFileSync(temporary, createContents(), { flag: "wx", mode: 0o644 });
    fs.renameSync(temporary, file);
  } catch {
    fs.rmSync(temporary, { force: true });
  }
}
