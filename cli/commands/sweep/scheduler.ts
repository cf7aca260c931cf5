import type { Io } from "../../io.ts";
import { progressOn } from "../../terminal/progress.ts";
import { barText } from "./bar-text.ts";
import { endingOf, fails } from "./ending.ts";
import { guidedFaults } from "./guided-faults.ts";
import type { Journal } from "./journal.ts";
import type { Order } from "./judge-unit.ts";
import { type KnownRuns, knownRuns } from "./known-runs.ts";
import { isBefore, type Unit, unitsOf } from "./plan.ts";
import type { Judges, SweepCallbacks } from "./pool.ts";
import type { SeedLine } from "./seed-line.ts";
import type { SweepRequest } from "./sweep-request.ts";

export interface Swept {
  /** Everything that has been judged, by this sweep and those before it, in the order of the plan. */
  readonly lines: readonly SeedLine[];
  /** How many of them this time. */
  readonly fresh: number;
  /** Nothing of the plan is left to do. */
  readonly isWhole: boolean;
}

/** Has judged what the journal does not have yet, and journals it. */
export async function sweep(
  io: Io,
  request: SweepRequest,
  journal: Journal,
  judges: Judges,
): Promise<Swept> {
  const { plan, budget = Number.POSITIVE_INFINITY, flags } = request;
  const units = unitsOf(plan);
  const known = knownRuns(units, journal.before);
  const onFailure = flags.stopOnFailure === true;
  const ending = endingOf(known, { onFailure, plateau: plan.untilPlateau });
  const progress = progressOn(io, !flags.quiet);
  const started = io.now().getTime();
  const spent = (): number => io.now().getTime() - started;
  const left = units.length - journal.before.length;
  let fresh = 0;
  let broken = 0;
  /** The first failure so far: what comes before it is still wanted. */
  let failure: Unit | undefined;
  const note = (line: SeedLine): void => {
    if (!fails(line)) return;
    broken += 1;
    if (failure === undefined || isBefore(line, failure)) failure = line;
  };
  for (const line of journal.before) note(line);
  const isOver = (): boolean => spent() >= budget || ending() !== undefined;
  const callbacks: SweepCallbacks = {
    wants: (unit) => !isOver() && !(onFailure && failure !== undefined && isBefore(failure, unit)),
    take(line) {
      journal.append(known.take(line));
      fresh += 1;
      note(line);
      progress.show(() => {
        const milliseconds = spent();
        const inTime = Math.max(fresh, Math.round((fresh * budget) / Math.max(1, milliseconds)));
        return barText({ done: fresh, of: Math.min(left, inTime), broken, milliseconds });
      });
    },
  };
  for (const orders of intervalsOf(request, units, known)) {
    if (isOver()) break;
    await judges.judgeAll(orders, callbacks);
  }
  progress.done();
  return { fresh, ...outcome(units, known, ending()) };
}

/** What is not known yet: at once, or, where each run may depend on others, one part after another. */
function* intervalsOf(
  { plan, asked }: SweepRequest,
  units: readonly Unit[],
  known: KnownRuns,
): Generator<readonly Order[]> {
  const special = plan.coverage === undefined ? {} : { coverage: plan.coverage };
  const isLeft = (_: unknown, place: number): boolean => known.at(place) === undefined;
  if (!plan.guided) {
    yield units.filter(isLeft).map((unit) => ({ ...unit, ...special }));
    return;
  }
  for (const { first, faults } of guidedFaults(asked, units, known)) {
    yield faults.flatMap((each, index) => {
      const place = first + index;
      return isLeft(each, place) ? [{ ...units[place]!, ...special, faults: each }] : [];
    });
  }
}

/**
 * Runs go on while the one that ends the sweep is on its way here. What was judged behind it is left
 * out, so that where a sweep stops does not depend on how fast its workers are.
 */
function outcome(
  units: readonly Unit[],
  known: KnownRuns,
  last: number | undefined,
): Pick<Swept, "lines" | "isWhole"> {
  const range = units.slice(0, last === undefined ? units.length : last + 1);
  const lines = range.flatMap((_, place) => known.at(place) ?? []);
  return { lines, isWhole: lines.length === range.length };
}
