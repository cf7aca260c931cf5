/**
 * A history file says neither how its registers start nor what a read of nil means. Knossos starts
 * them at 0 and ignores such reads, but a row of a real database starts empty.
 */

import type { Dialect, ObjectHistory } from "./object-history.ts";
import { checkObjectHistory, type ObjectVerdict } from "./object-verdict.ts";

interface RegisterFile {
  readonly dialect: Dialect;
  readonly readsNil: boolean;
  readonly build: (dialect: Dialect) => ObjectHistory;
}

/** `history` is the file as its own dialect reads it. */
export function checkRegisterHistory(history: ObjectHistory, file: RegisterFile): ObjectVerdict {
  const { dialect, readsNil, build } = file;
  const outcome = checkInitialValues(history, file);
  if (outcome.verdict !== "holds" || dialect.nilIsAValue || !readsNil) return outcome;
  const strictDialect = { ...dialect, nilIsAValue: true };
  const strict = checkInitialValues(build(strictDialect), { ...file, dialect: strictDialect });
  if (strict.verdict === "holds") return outcome;
  const sentence =
    "it is linearizable if reads of nil are ignored, as in Knossos, but they may show a lost write or another initial value";
  return { ...strict, verdict: "unknown", sentence };
}

/** A history is broken only if neither the dialect's initial value nor nil explains it. */
function checkInitialValues(
  history: ObjectHistory,
  { dialect, build }: RegisterFile,
): ObjectVerdict {
  const startsEmpty = dialect.initial === undefined || history.model.initial === undefined;
  let outcome = checkObjectHistory(history);
  if (outcome.verdict !== "holds" && !startsEmpty) {
    const fromEmpty = checkObjectHistory(build({ ...dialect, initial: undefined }));
    if (explainsMore(fromEmpty, outcome)) outcome = fromEmpty;
  }
  if (outcome.ordered !== 0) return outcome;
  const initial = startsEmpty ? "nil" : `${dialect.initial} or nil`;
  return { ...outcome, sentence: `${outcome.sentence} if the initial value is ${initial}` };
}

/** Of two violations, the earlier one may only show that its initial value was the wrong guess. */
const explainsMore = (one: ObjectVerdict, other: ObjectVerdict): boolean =>
  one.verdict === "holds" || (one.ordered ?? Infinity) > (other.ordered ?? Infinity);
