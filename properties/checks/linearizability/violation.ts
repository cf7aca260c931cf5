import { createStepBudget, type RemainingBudget } from "./budget.ts";
import { extractPrefix, listFinishedCalls } from "./extract.ts";
import { type Frontier, findFrontier, findOrder } from "./frontier.ts";
import { minimize } from "./minimize.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { findImpossibleWindow, isImpossible, widenWindow } from "./refute.ts";

/**
 * Explains why a part (the calls on one object) is not linearizable. Calls are identified by their
 * index.
 */
export interface LinearizabilityViolation {
  /**
   * The first call whose return made linearization impossible, as far as the search could
   * determine.
   */
  readonly stuck: number;
  /**
   * A minimal set of finished calls, including `stuck`, whose results and times contradict each
   * other regardless of the other calls. They are listed in order of return. If finding such a set
   * takes too long, this holds a set that is contradictory given some earlier calls, or just
   * `stuck`.
   */
  readonly core: readonly number[];
  /** A legal order of the calls that returned before `stuck`. */
  readonly order: readonly number[];
}

/** The step budget for locating the violation, and for each search for its core. */
const totalSteps = 4_000_000;
/** The steps allowed per call in one search of a prefix. */
const stepsPerCall = 20;
const stepsPerSearch = 50_000;

const getPrefixSteps = ({ calls }: Part<unknown>): number =>
  stepsPerCall * calls.length + stepsPerSearch;

/** Finds the longest prefix of a part that has a legal order. */
export const findLegalPrefix = <Call>(part: Part<Call>, model: Model<unknown, Call>): Frontier =>
  findFrontier(part, model, getPrefixSteps(part), createStepBudget(totalSteps));

/** Whether one search finds a legal order of the calls that had returned by `instant`. */
export function isLegalUntil<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  instant: number,
): boolean {
  const finished = listFinishedCalls(part).filter((index) => part.returned[index]! <= instant);
  if (finished.length === 0) return true;
  const { part: prefix } = extractPrefix(part, finished);
  return findOrder(prefix, model, getPrefixSteps(part), createStepBudget(totalSteps)) !== undefined;
}

/**
 * Explains a non-linearizable part, given its longest linearizable prefix. `reached` is the number
 * of calls in that prefix, counted in order of return.
 */
export function explainViolation<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  { reached, order }: Frontier,
): LinearizabilityViolation {
  const stuck = listFinishedCalls(part)[reached]!;
  const core = findCoreInPart(part, model, stuck, createStepBudget(totalSteps)) ??
    findCoreInWindow(part, model, reached, createStepBudget(totalSteps)) ?? [stuck];
  return { stuck, core, order };
}

function findCoreInPart<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  stuck: number,
  remaining: RemainingBudget,
): readonly number[] | undefined {
  const contradicts: Contradicts = (calls) =>
    isImpossible(
      extractPrefix(part, calls).part,
      [model.initial],
      model,
      stepsPerSearch,
      remaining,
    );
  return findSimpleCore(part, model, stuck, contradicts);
}

/**
 * Finds contradictory calls within a window, which is a short time interval of the part. The
 * contradiction may depend on calls before the window, and the result omits those calls.
 */
function findCoreInWindow<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  reached: number,
  remaining: RemainingBudget,
): readonly number[] | undefined {
  const shortest = findImpossibleWindow(part, model, reached + 1, stepsPerSearch, remaining);
  if (shortest === undefined) return undefined;
  const window = widenWindow(part, model, shortest, stepsPerSearch, remaining);
  const contradicts: Contradicts = (calls) =>
    isImpossible(
      extractPrefix(window.part, calls).part,
      window.starts,
      model,
      stepsPerSearch,
      remaining,
    );
  const all = listFinishedCalls(window.part);
  const core =
    findSimpleCore(window.part, model, all.at(-1)!, contradicts) ?? minimize(all, contradicts);
  return core.map((index) => window.indices[index]!);
}

/** Whether these calls alone are known to contradict each other. */
type Contradicts = (calls: readonly number[]) => boolean;

/**
 * How many of the calls that returned before `stuck` was invoked are tried as the conflicting call.
 */
const maxSuspects = 16;

/**
 * Finds a minimal set of calls that contradict each other. `stuck` is the index of the call that
 * could not be linearized. Only the most common form is recognized: the result of `stuck`, the
 * write that produced that result, and an earlier call that shows that the write was already
 * overwritten. Returns undefined if the violation has another form.
 */
function findSimpleCore<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  stuck: number,
  contradicts: Contradicts,
): readonly number[] | undefined {
  const producers = findProducers(part, model, stuck);
  const finished = listFinishedCalls(part);
  const before = finished.filter((index) => part.returned[index]! < part.invoked[stuck]!);
  for (const suspect of [stuck, ...before.slice(-maxSuspects).reverse()]) {
    const selected = new Set([...producers, suspect, stuck]);
    const calls = finished.filter((index) => selected.has(index));
    if (contradicts(calls)) return minimize(calls, contradicts);
  }
  return undefined;
}

/** Lists the finished writes that produced a state on which the call's result depends. */
function findProducers<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  call: number,
): readonly number[] {
  const { watches: watchedStates } = model.footprint(part.calls[call]!);
  const watchedKeys = new Set((watchedStates ?? []).map((state) => model.keyOf(state)));
  return listFinishedCalls(part).filter((index) => {
    const { isReadOnly, leaves: resultStates } = model.footprint(part.calls[index]!);
    if (isReadOnly || part.returned[index]! > part.returned[call]!) return false;
    return resultStates?.some((state) => watchedKeys.has(model.keyOf(state))) ?? false;
  });
}
