/** Notes about a scenario file, which remember the systems that they concern. */

export interface FileNote {
  /** "FILE:LINE:COLUMN" and the separator that follows it. */
  readonly position: string;
  /** The position is that of the system's own entry, so it does not distinguish two notes. */
  readonly isAtSystem?: true;
  /** The heading of the system. Absent if the note concerns the whole file. */
  readonly system?: string;
  /** The keys that the system's model lacks, although a real deployment could depend on them. */
  readonly unmodeled?: readonly string[];
  /** Returns the note for all the systems that share it. */
  describe(systems: readonly string[]): string;
}

/** Returns one sentence for each note, even if several systems have it. */
export function formatNotes(notes: readonly FileNote[]): readonly string[] {
  const getKey = ({ position, isAtSystem, describe }: FileNote) =>
    (isAtSystem ? "" : position) + describe([]);
  return [...new Set(notes.map(getKey))].map((key) => {
    const shared = notes.filter((note) => getKey(note) === key);
    const { position, describe } = shared[0]!;
    return position + describe([...new Set(shared.flatMap(({ system }) => system ?? []))]);
  });
}
