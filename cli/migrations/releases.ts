/** The repository has no tags, and a shrunk file or a run of an installed package has no commit. */
const releaseCommits: ReadonlyMap<string, string> = new Map([
  ["0.1.0", "d9210d9"],
  ["0.2.0", "eeed9ff7"],
  ["0.3.0", "a18a6fdd"],
  ["0.4.0", "ffbd44ee"],
  ["0.5.0", "6536e9f0"],
  ["0.6.0", "75558239b"],
  ["0.7.0", "11448c949"],
  ["0.8.0", "72f637f12"],
  ["0.9.0", "0b87992b4"],
  ["0.10.0", "a6421e398"],
]);

export interface Versioned {
  readonly version: string;
  readonly commit?: string;
}

/** Gives a file that has no commit the commit of its release. */
export function withReleaseCommit<File extends Versioned>(file: File): File {
  const commit = file.commit ?? releaseCommits.get(file.version);
  return commit === undefined ? file : { ...file, commit };
}

/** Compares the parts as numbers, so 0.9.0 is before 0.10.0. */
export const isWrittenBefore = ({ version }: Versioned, release: string): boolean =>
  compareVersions(version, release) < 0;

function compareVersions(one: string, other: string): number {
  const parts = one.split(".").map((part) => Number.parseInt(part, 10));
  const steps = other.split(".").map((part, index) => (parts[index] ?? 0) - Number(part));
  return steps.find((step) => step !== 0) ?? 0;
}
