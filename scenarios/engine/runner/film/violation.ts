/** The film of a check that failed: the operations that show it, and what had happened before. */

import { lengthText } from "../../../../properties/number-text.ts";
import type { PropertyResult } from "../../../../properties/result.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import { missedBy } from "./everyday.ts";
import { faultStepOf } from "./fault-step.ts";
import { requestStep } from "./request-step.ts";
import { itemOf, type PlannedStep, type SeenRun, type Storyline } from "./storyline.ts";
import { standingSteps, successionIn } from "./succession.ts";

/** More operations than these make no story, and no more steps fit on a line. */
const most = { operations: 4, steps: 8 };

/** What nobody expected, before what was meant to fail. Undefined: no operations show any of it. */
export function violation(
  run: SeenRun,
  properties: readonly PropertyResult[],
): Storyline | undefined {
  const broken = properties.filter(
    ({ verdict, operations }) => verdict === "broken" && operations.length > 0,
  );
  const chosen = broken.find(({ expected }) => expected === "holds") ?? broken[0];
  if (chosen === undefined) return undefined;
  const asked = new Map(run.load.map((operation) => [operation.request as number, operation]));
  const found = chosen.operations.flatMap((request) => asked.get(request) ?? []);
  const shown = withMissedWrite(found, run)
    .sort((one, other) => one.invoked - other.invoked)
    .slice(-most.operations);
  const last = shown.at(-1);
  const steps = shown.flatMap(
    (operation) =>
      requestStep(
        operation,
        run,
        operation === last ? { isWrong: true, text: missedText(operation, run) } : {},
      ) ?? [],
  );
  if (last === undefined || steps.length === 0) return undefined;
  const item = itemOf(last) ?? shown.flatMap((each) => itemOf(each) ?? [])[0];
  const context = contextOf(run, last).slice(steps.length - most.steps);
  return {
    about: chosen.expected === "holds" ? "violation" : "expected violation",
    title: `What breaks “${chosen.name}”`,
    ...(item && { item }),
    steps: [...context, ...steps].sort((one, other) => one.from - other.from),
  };
}

function missedText(read: Operation, { load }: SeenRun): string {
  const missed = read.kind === "get" ? missedBy(read, load) : undefined;
  return missed === undefined
    ? ""
    : ` It misses ${missed.argument ?? "a write"}, which was acknowledged ${lengthText(read.invoked - missed.completed!)} before it began.`;
}

/** Many reads that each missed a write are told by the first of them, and that write. */
function withMissedWrite(found: readonly Operation[], { load }: SeenRun): Operation[] {
  const [read] = found;
  if (read === undefined || found.some(({ kind }) => kind !== "get")) return [...found];
  const missed = missedBy(read, load);
  return missed === undefined ? [...found] : [missed, read];
}

/** Faults that were in force, and who took over meanwhile. */
function contextOf(run: SeenRun, last: Operation): readonly PlannedStep[] {
  const before = last.completed ?? last.invoked;
  const past = {
    ...run,
    faults: run.faults.filter(({ from }) => from < before),
    statuses: run.statuses.filter(({ from }) => from < before),
  };
  const inForce = past.faults.filter(({ until }) => until > last.invoked).slice(-2);
  const succession = successionIn(past);
  const faults = new Set([
    ...inForce,
    ...(succession?.fault === undefined ? [] : [succession.fault]),
  ]);
  return [
    ...[...faults].map(faultStepOf),
    ...(succession === undefined ? [] : standingSteps(run, succession)),
  ];
}
