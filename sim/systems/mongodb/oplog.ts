/** The oplog: every change in the order of the primary that wrote it, and how far this member has it. */

import {
  append,
  type Lsn,
  recordAt,
  trimBefore,
  truncateAfter,
} from "../../parts/replicated-log.ts";
import { change, takeBack } from "./documents.ts";
import { type Entry, type TermStart, timeOf } from "./entry.ts";
import { lsnOf, type OpTime, opTime, termOf } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

/** The term of the entry at a position, also of one that is forgotten; undefined: there is none. */
export function termAt({ terms, last }: MemberState, lsn: number): number | undefined {
  if (lsn === 0) return 0;
  if (lsn > lsnOf(last)) return undefined;
  for (let place = terms.length - 1; place >= 0; place -= 1) {
    if (terms[place]!.first <= lsn) return terms[place]!.term;
  }
  return undefined;
}

/** Whether this very entry is in the oplog, and so all that came before it. */
export const hasEntry = (state: MemberState, time: OpTime): boolean =>
  termAt(state, lsnOf(time)) === termOf(time);

export function addEntry(state: MemberState, entry: Entry): void {
  const { log, terms, setup, committed, applied } = state;
  append(log, entry);
  state.last = timeOf(entry);
  if (terms.at(-1)?.term !== entry.term) terms.push({ term: entry.term, first: entry.lsn });
  const surplus = log.last - log.first - setup.config.oplogEntries;
  if (surplus > 0)
    trimBefore(log, Math.min(log.first + surplus, lsnOf(committed), lsnOf(applied)) as Lsn);
}

/** Readers of what a majority has, and open transactions, see no further back. */
function oldestWanted({ committed, leading }: MemberState): OpTime {
  let oldest = committed;
  for (const { snapshot } of leading?.open.values() ?? []) if (snapshot < oldest) oldest = snapshot;
  return oldest;
}

/** Shows readers what is in the oplog up to here. */
export function applyUpTo(state: MemberState, upTo: OpTime): void {
  const { log, documents } = state;
  const wanted = oldestWanted(state);
  for (let lsn = lsnOf(state.applied) + 1; lsn <= lsnOf(upTo); lsn += 1) {
    const entry = recordAt(log, lsn)!;
    const time = timeOf(entry);
    for (const each of entry.changes) change(documents, each, time, wanted);
    state.applied = time;
  }
}

/** Takes back what this member has after this entry, and shows readers the documents as they were. */
export function undoAfter(state: MemberState, after: OpTime, undone: readonly Entry[]): void {
  const { log, terms, documents } = state;
  for (const { changes } of buggy(state, "documents-survive-rollback") ? [] : undone) {
    for (const { key } of changes) takeBack(documents, key, after);
  }
  truncateAfter(log, lsnOf(after));
  while (terms.length > 0 && terms.at(-1)!.first > lsnOf(after)) terms.pop();
  state.last = after;
  state.applied = Math.min(state.applied, after) as OpTime;
  const { journal } = state;
  journal.asked = Math.min(journal.asked, lsnOf(after));
  journal.has = Math.min(journal.has, after) as OpTime;
}

/** Where the histories of two members part: the last entry that both have; undefined: they know of none. */
export function commonPoint(
  { terms, last }: Pick<MemberState, "terms" | "last">,
  others: readonly TermStart[],
  otherLast: OpTime,
): OpTime | undefined {
  const end = (starts: readonly TermStart[], place: number, newest: OpTime): number =>
    place + 1 < starts.length ? starts[place + 1]!.first - 1 : lsnOf(newest);
  for (let place = terms.length - 1; place >= 0; place -= 1) {
    const { term, first } = terms[place]!;
    const there = others.findIndex((each) => each.term === term);
    if (there === -1) continue;
    const common = Math.min(end(terms, place, last), end(others, there, otherLast));
    if (common >= first) return opTime(term, common);
  }
  const bothFromTheBeginning = (terms[0]?.first ?? 1) === 1 && (others[0]?.first ?? 1) === 1;
  return bothFromTheBeginning ? (0 as OpTime) : undefined;
}
