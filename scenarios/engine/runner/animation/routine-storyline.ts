/** Plans the animation of a few requests. Without an incident, they are a write and a read. */

import { precedes } from "../../../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { createFaultStep, listActiveFaults } from "./fault-step.ts";
import { buildRequestStep, describeOperationKind } from "./request-step.ts";
import {
  getOperationItem,
  type ObservedRun,
  type PlannedStep,
  type Storyline,
  targetsItem,
} from "./storyline.ts";

type StorySelection = Pick<Storyline, "about" | "title"> & {
  readonly operations: readonly Operation[];
  /** The operation that the animation is about. */
  readonly subject: Operation;
  /** Changes the name of its step, or adds to the caption. */
  readonly caption?: Parameters<typeof buildRequestStep>[2];
};

/** Limits the search for a follow-up read, because the run may have to be repeated up to it. */
const maxRequestsBetween = 20_000;

/** Maximum index lag that a routine animation waits for, in µs. */
const maxPropagationWait = 1_000_000;

export function planRoutineStoryline(run: ObservedRun): Storyline | undefined {
  const chosen = chooseRoutineRequests(run);
  const storyline = chosen && planRequests(run, chosen);
  if (!chosen || !storyline || run.propagatesWrites === false) return storyline;
  const until = chosen.subject.invoked + maxPropagationWait;
  return { ...storyline, propagation: { writes: [chosen.subject], until } };
}

export function planRequests(
  run: ObservedRun,
  { operations, subject, caption, ...rest }: StorySelection,
): Storyline | undefined {
  const keyStep = { isKey: true, ...caption } as const;
  const requestSteps = operations.flatMap(
    (operation) => buildRequestStep(operation, run, operation === subject ? keyStep : {}) ?? [],
  );
  if (requestSteps.length === 0) return undefined;
  const active = [subject.invoked, subject.completed ?? subject.invoked].flatMap((at) =>
    listActiveFaults(run, at),
  );
  const faults = [...new Set(active)].map((fault) => createFaultStep(fault, run));
  const steps: readonly PlannedStep[] = [...faults, ...requestSteps];
  const item = [subject, ...operations].flatMap((each) => getOperationItem(each) ?? [])[0];
  return { ...rest, ...(item && { item }), steps };
}

/**
 * Returns the latest write to the item that was acknowledged before this read started but that the
 * read missed.
 */
export function findMissedWrite(
  read: Operation,
  requests: readonly Operation[],
): Operation | undefined {
  const isSameItem = targetsItem(getOperationItem(read));
  const done = requests.filter(
    (each) =>
      isWrite(each) &&
      each.outcome === "ok" &&
      precedes(each, read) &&
      (each.version ?? 0) > (read.version ?? 0) &&
      isSameItem(each),
  );
  return (
    done.sort((one, other) => one.version! - other.version!).at(-1) ??
    findMissedPut(
      read,
      requests.filter((each) => isWrite(each) && isSameItem(each)),
    )
  );
}

/** Without versions, a read misses a put that began after every write of the returned value ended. */
function findMissedPut(read: Operation, writes: readonly Operation[]): Operation | undefined {
  const isPlain = writes.every(({ kind, version }) => kind === "put" && version === undefined);
  if (!isPlain || read.outcome !== "ok" || read.siblings !== undefined) return undefined;
  const sources = writes.filter(({ argument }) => argument === read.result);
  const isAfter = (write: Operation, earlier: Operation): boolean =>
    earlier.outcome === "ok" && precedes(earlier, write);
  return writes.findLast(
    (write) => isAfter(read, write) && sources.every((source) => isAfter(write, source)),
  );
}

/** A long run animates early requests, so that the replay is short. */
const earlyRecords = 45_000;

/**
 * Finds a write and the next read of the same item, preferably during the first fault, or else
 * after an operator's first step.
 */
function chooseRoutineRequests({
  load,
  faults: [fault],
  operatorSteps: [step],
  trace,
}: ObservedRun): StorySelection | undefined {
  const { from, until } = fault ?? {
    from: step?.at ?? Number.POSITIVE_INFINITY,
    until: Number.POSITIVE_INFINITY,
  };
  const isAffected = ({ invoked }: Operation, index: number): boolean =>
    index < maxRequestsBetween && invoked >= from && invoked < until;
  const [earlyEnd] =
    trace.length > earlyRecords ? trace.row(earlyRecords) : [Number.POSITIVE_INFINITY];
  const isEarly = ({ completed }: Operation): boolean => completed! < earlyEnd;
  const done = load.filter(({ outcome, attempt }) => outcome === "ok" && attempt === 0);
  const firstAffected = done.findIndex(isAffected);
  const later = done.slice(
    firstAffected >= 0 ? firstAffected : Math.floor(done.filter(isEarly).length / 2),
  );
  const write = later.find(isWrite) ?? later[0];
  if (write === undefined) return undefined;
  const needsEarlyRead = firstAffected < 0 && isEarly(write);
  const read = later.find(
    (each, index) =>
      index < maxRequestsBetween &&
      each.kind === "get" &&
      precedes(write, each) &&
      (!needsEarlyRead || isEarly(each)) &&
      targetsItem(getOperationItem(write))(each),
  );
  const operations = [write, ...(read === undefined ? [] : [read])];
  const context = fault ? " during a fault" : ` after the ${step?.subject}`;
  return {
    about: "requests",
    title: `The path of ${operations.map(describeOperationKind).join(" and ")}${firstAffected >= 0 ? context : ""}`,
    operations,
    subject: write,
  };
}
