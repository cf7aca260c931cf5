import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export interface Version {
  /** The version in package.json. */
  readonly number: string;
  /**
   * The commit, such as "1a2b3c4d5e6f", followed by ", modified" if the work tree has changes.
   * Undefined in an installed package.
   */
  readonly commit: string | undefined;
}

let cachedVersion: Version | undefined;

/** Returns Quorate's version. It is read from package.json and Git once and then cached. */
export function readVersion(): Version {
  cachedVersion ??= findVersion();
  return cachedVersion;
}

/** The fields that identify the writer of a stored file or a JSON document. */
export interface StoredVersion {
  readonly version: string;
  readonly commit?: string;
}

export const isOtherVersion = ({ version }: StoredVersion): boolean =>
  version !== readVersion().number;

export function readVersionFields(): StoredVersion {
  const { number, commit } = readVersion();
  return { version: number, ...(commit !== undefined && { commit }) };
}

function findVersion(): Version {
  const root = findPackageRoot(dirname(fileURLToPath(import.meta.url)));
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    version: string;
  };
  return { number: version, commit: readCommit(root) };
}

/** Formats a version, such as "quorate 1.2.3 (commit 1a2b3c4d5e6f, modified)". */
export const formatVersion = ({ number, commit }: Version): string =>
  `quorate ${number}${commit === undefined ? "" : ` (commit ${commit})`}`;

export const formatStoredVersion = ({ version, commit }: StoredVersion): string =>
  formatVersion({ number: version, commit });

function findPackageRoot(folder: string): string {
  return existsSync(join(folder, "package.json")) ? folder : findPackageRoot(dirname(folder));
}

function readCommit(root: string): string | undefined {
  // Parent directories are not searched, because an installed package may be inside the user's own
  // repository.
  if (!existsSync(join(root, ".git"))) return undefined;
  try {
    return git(root, "describe", "--always", "--exclude=*", "--abbrev=12", "--dirty=, modified");
  } catch {
    return undefined; // Git is not installed, or the repository has no commits.
  }
}

const git = (root: string, ...args: readonly string[]): string =>
  execFileSync("git", ["-C", root, ...args], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
    timeout: 2_000,
  }).trim();
