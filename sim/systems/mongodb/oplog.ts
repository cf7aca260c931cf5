/**
 * The oplog records every change in the order in which the primary wrote it. An entry's position is
 * its log sequence number (LSN), and its optime combines its term and LSN.
 */

import {
  append,
  type Lsn,
  recordAt,
  trimBefore,
  truncateAfter,
} from "../../parts/replication/replicated-log.ts";
import { applyDocumentChange, rollBackDocument } from "./documents.ts";
import { type Entry, getEntryOpTime, type TermStart } from "./entry.ts";
import { createOpTime, getOpTimeLsn, getOpTimeTerm, type OpTime } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

/**
 * Returns the term of the entry at a position, even if it has been truncated. Returns undefined if
 * there is no such entry.
 */
export function getTermAt({ terms, last }: MemberState, lsn: number): number | undefined {
  if (lsn === 0) return 0;
  if (lsn > getOpTimeLsn(last)) return undefined;
  for (let index = terms.length - 1; index >= 0; index -= 1) {
    if (terms[index]!.first <= lsn) return terms[index]!.term;
  }
  return undefined;
}

/** True if this exact entry, and therefore every earlier one, is in the oplog. */
export const hasEntry = (state: MemberState, time: OpTime): boolean =>
  getTermAt(state, getOpTimeLsn(time)) === getOpTimeTerm(time);

export function addEntry(state: MemberState, entry: Entry): void {
  const { log, terms, setup, committed, applied } = state;
  append(log, entry);
  state.last = getEntryOpTime(entry);
  if (terms.at(-1)?.term !== entry.term) terms.push({ term: entry.term, first: entry.lsn });
  // Trim the oplog to its configured size, but keep entries that are uncommitted or unapplied.
  const surplus = log.last - log.first - setup.config.oplogEntries;
  if (surplus > 0)
    trimBefore(
      log,
      Math.min(log.first + surplus, getOpTimeLsn(committed), getOpTimeLsn(applied)) as Lsn,
    );
}

/** Returns the oldest optime that majority reads or open transactions can still read. */
function getOldestReadableOpTime({ committed, primaryState }: MemberState): OpTime {
  let oldest = committed;
  for (const { snapshot } of primaryState?.open.values() ?? [])
    if (snapshot < oldest) oldest = snapshot;
  return oldest;
}

/** Applies the oplog to the documents up to this optime, making the changes visible to readers. */
export function applyUpTo(state: MemberState, upTo: OpTime): void {
  const { log, documents } = state;
  const oldestNeeded = getOldestReadableOpTime(state);
  for (let lsn = getOpTimeLsn(state.applied) + 1; lsn <= getOpTimeLsn(upTo); lsn += 1) {
    const entry = recordAt(log, lsn)!;
    const time = getEntryOpTime(entry);
    for (const each of entry.changes) applyDocumentChange(documents, each, time, oldestNeeded);
    state.applied = time;
  }
}

export function rollBackAfter(
  state: MemberState,
  after: OpTime,
  rolledBack: readonly Entry[],
): void {
  const { log, terms, documents } = state;
  for (const { changes } of buggy(state, "documents-survive-rollback") ? [] : rolledBack) {
    for (const { key } of changes) rollBackDocument(documents, key, after);
  }
  truncateAfter(log, getOpTimeLsn(after));
  while (terms.length > 0 && terms.at(-1)!.first > getOpTimeLsn(after)) terms.pop();
  state.last = after;
  state.applied = Math.min(state.applied, after) as OpTime;
  // Also rewind the positions that were submitted to the disk and written.
  const { journal } = state;
  journal.submittedUpTo = Math.min(journal.submittedUpTo, getOpTimeLsn(after));
  journal.durableUpTo = Math.min(journal.durableUpTo, after) as OpTime;
}

/**
 * Returns the last entry that two members' oplogs have in common, or undefined if none can be
 * found.
 */
export function findCommonPoint(
  { terms, last }: Pick<MemberState, "terms" | "last">,
  otherTerms: readonly TermStart[],
  otherLast: OpTime,
): OpTime | undefined {
  const getTermEnd = (starts: readonly TermStart[], index: number, newest: OpTime): number =>
    index + 1 < starts.length ? starts[index + 1]!.first - 1 : getOpTimeLsn(newest);
  for (let index = terms.length - 1; index >= 0; index -= 1) {
    const { term, first } = terms[index]!;
    const otherIndex = otherTerms.findIndex((each) => each.term === term);
    if (otherIndex === -1) continue;
    const common = Math.min(
      getTermEnd(terms, index, last),
      getTermEnd(otherTerms, otherIndex, otherLast),
    );
    if (common >= first) return createOpTime(term, common);
  }
  const bothFromTheBeginning = (terms[0]?.first ?? 1) === 1 && (otherTerms[0]?.first ?? 1) === 1;
  return bothFromTheBeginning ? (0 as OpTime) : undefined;
}
