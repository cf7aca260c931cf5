import { formatVersion, readVersion } from "../../version.ts";

/** The program that wrote a run, a shrunk scenario or the results of a sweep. */
interface StoredVersion {
  readonly version: string;
  readonly commit?: string;
}

/** Version 0.1.0 hashed private state. A match proves that the events are the same; a mismatch proves nothing. */
export const hasStateFingerprint = ({ version }: StoredVersion): boolean => version === "0.1.0";

export const formatStoredVersion = ({ version, commit }: StoredVersion): string =>
  formatVersion({ number: version, commit });

/** A sentence, with a leading space, that names both versions. Empty if they are the same. */
export const describeVersionChange = (stored: StoredVersion): string =>
  stored.version === readVersion().number
    ? ""
    : ` It was recorded by ${formatStoredVersion(stored)} and replayed by ${formatVersion(readVersion())}.`;
