/** Creates and merges the notes of the table file readers. */

import { formatTableNote, type TableNote } from "../../engine/table-note.ts";

export interface Note extends TableNote {
  /** Notes with the same text before and after their items become one note that lists the items. */
  readonly list?: readonly [before: string, item: string, after: string];
  /** The path of the field that depends on the `missing` value. */
  readonly field?: string;
  /** The name of the GSI that has the field, as the file gives it. */
  readonly index?: unknown;
  /** The values of an undecided comparison in a condition. */
  readonly compared?: readonly unknown[];
}

export type AddNote = (note: Note) => void;

/**
 * What an input that is not evaluated could change: no setting, or the settings that the user can
 * supply as `missing` says. An answer that depends on one of them is unknown.
 */
export type Impact =
  | { readonly decides: readonly [] }
  | (Required<Pick<Note, "missing" | "decides">> & Pick<Note, "index" | "condition" | "maxUnits">);

export const noImpact: Impact = { decides: [] };

const createNote = (kind: Note["kind"], subject: string, text: string, flags?: string): Note => ({
  kind,
  subject,
  affectsAnswer: false,
  text,
  ...(flags !== undefined && { flags }),
});

export const noteAssumed = (subject: string, text: string, flags?: string): Note =>
  createNote("assumed", subject, text, flags);

export const noteIgnored = (
  subject: string,
  text: string,
  impact: Impact,
  flags?: string,
): Note => ({ ...createNote("ignored", subject, text, flags), ...impact });

export const warnIgnored: typeof noteIgnored = (...fields) => ({
  ...noteIgnored(...fields),
  affectsAnswer: true,
});

/** Returns the fields of a `DescribedTable` that hold the notes. */
export function toNoteFields(notes: readonly Note[]) {
  const noteDetails = mergeNotes(notes);
  return notes.length === 0 ? {} : { notes: noteDetails.map(formatTableNote), noteDetails };
}

/** Removes duplicates, and joins the notes that differ only in the item that they list. */
function mergeNotes(notes: readonly Note[]): readonly TableNote[] {
  const groups = new Map<string, Note[]>();
  for (const note of notes) {
    const key = note.list ? note.list[0] + note.list[2] : formatTableNote(note);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(note);
  }
  return [...groups.values()].map((group) => {
    const {
      list,
      field: _,
      index: __,
      indexes: ___,
      compared: _compared,
      ...first
    } = group.find(({ missing }) => missing) ?? group[0]!;
    if (list === undefined) return { ...first, ...mergeSettings(group) };
    const join = (select: (note: Note) => string) => [...new Set(group.map(select))].join(", ");
    const text = list[0] + join((note) => note.list![1]) + list[2];
    return { ...first, subject: join((note) => note.subject), text };
  });
}

function mergeSettings(notes: readonly Note[]): Pick<TableNote, "decides" | "indexes"> {
  const decides = [...new Set(notes.flatMap((note) => note.decides ?? []))];
  const lists = notes
    .filter((note) => note.decides?.some((setting) => setting.startsWith("index-")))
    .map(({ indexes }) => indexes);
  const isNamed = lists.length > 0 && lists.every((list) => list !== undefined);
  return {
    ...(decides.length > 0 && { decides }),
    ...(isNamed && { indexes: [...new Set(lists.flat())] }),
  };
}

/** Returns a label for a table's own Region, which the file does not give. */
export function labelOwnRegion(note: AddNote): string {
  const text = "The table's own Region is not in the file, so it is called this-region.";
  note(noteAssumed("Region", text));
  return "this-region";
}
