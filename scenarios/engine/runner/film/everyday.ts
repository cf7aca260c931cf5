/** Films of runs in which nothing broke and nobody took over: an old value read, a refusal, or a day's work. */

import { isStrong, isWrite, type Operation } from "../../../../sim/client/history.ts";
import { nameOf, requestStep } from "./request-step.ts";
import { isOf, itemOf, type PlannedStep, type SeenRun, type Storyline } from "./storyline.ts";

type Chosen = Pick<Storyline, "about" | "title"> & { readonly operations: readonly Operation[] };

export function everyday(run: SeenRun): Storyline | undefined {
  const chosen = oldValue(run.load) ?? refusal(run.load) ?? ordinary(run.load);
  if (chosen === undefined) return undefined;
  const { operations, ...rest } = chosen;
  const steps = operations.flatMap((operation): readonly PlannedStep[] => {
    const step = requestStep(operation, run);
    return step === undefined ? [] : [step];
  });
  if (steps.length === 0) return undefined;
  const item = operations.flatMap((operation) => itemOf(operation) ?? [])[0];
  return { ...rest, ...(item && { item }), steps };
}

/** A weak read that misses a write which had been acknowledged when it began, and the next that sees it. */
function oldValue(load: readonly Operation[]): Chosen | undefined {
  const written = new Map<string, Operation>();
  const ended = load
    .filter(({ completed, outcome }) => completed !== undefined && outcome === "ok")
    .sort((one, other) => one.completed! - other.completed!);
  let next = 0;
  for (const read of load) {
    for (; next < ended.length && ended[next]!.completed! < read.invoked; next += 1) {
      const write = ended[next]!;
      if (isWrite(write) && write.version !== undefined) written.set(write.key, write);
    }
    const write = written.get(read.key);
    if (write === undefined || read.kind !== "get" || read.outcome !== "ok" || isStrong(read))
      continue;
    if (read.version === undefined || read.version >= write.version!) continue;
    const fresh = load.find(
      (each) =>
        each.kind === "get" &&
        each.invoked > read.invoked &&
        (each.version ?? 0) >= write.version! &&
        isOf(itemOf(read))(each),
    );
    const operations = [write, read, ...(fresh === undefined ? [] : [fresh])];
    return {
      about: "old value",
      title: `A read that does not yet see ${write.argument ?? "a write"}`,
      operations,
    };
  }
  return undefined;
}

/** The newest write of its item that had been acknowledged when this read began, and is not in it. */
export function missedBy(read: Operation, load: readonly Operation[]): Operation | undefined {
  const isSame = isOf(itemOf(read));
  const done = load.filter(
    (each) =>
      isWrite(each) &&
      each.outcome === "ok" &&
      each.completed! < read.invoked &&
      (each.version ?? 0) > (read.version ?? 0) &&
      isSame(each),
  );
  return done.sort((one, other) => one.version! - other.version!).at(-1);
}

/** What was refused, behind the last request of that client that was not. */
function refusal(load: readonly Operation[]): Chosen | undefined {
  const served = new Set<string>();
  let index = -1;
  // Rather somebody who was served before.
  for (const [at, { outcome, completed, process }] of load.entries()) {
    if (outcome === "ok") served.add(process);
    if (outcome !== "fail" || completed === undefined) continue;
    if (index === -1 || served.has(process)) index = at;
    if (served.has(process)) break;
  }
  const refused = load[index];
  if (refused === undefined) return undefined;
  const before = load
    .slice(0, index)
    .findLast(
      ({ process, outcome, kind }) =>
        process === refused.process && outcome === "ok" && kind === refused.kind,
    );
  const operations = [...(before === undefined ? [] : [before]), refused];
  return {
    about: "refusal",
    title: `Why ${nameOf(refused)} is refused: ${refused.error}`,
    operations,
  };
}

/** From the middle of the run: a write, and the next read of what it wrote. */
function ordinary(load: readonly Operation[]): Chosen | undefined {
  const done = load.filter(({ outcome, attempt }) => outcome === "ok" && attempt === 0);
  const later = done.slice(Math.floor(done.length / 2));
  const write = later.find(isWrite) ?? later[0];
  if (write === undefined) return undefined;
  const read = later.find(
    (each) => each.kind === "get" && each.invoked > write.completed! && isOf(itemOf(write))(each),
  );
  const operations = [write, ...(read === undefined ? [] : [read])];
  return {
    about: "requests",
    title: `The way of ${operations.map(nameOf).join(" and of ")}`,
    operations,
  };
}
