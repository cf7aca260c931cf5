/** The film of a fail-over: a write, the fault, each state of whoever takes over, and a write again. */

import { lengthText } from "../../../../properties/number-text.ts";
import type { StatusInterval } from "../../../../properties/result.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { faultStepOf } from "./fault-step.ts";
import { stepOf } from "./request-step.ts";
import { isOf, itemOf, type PlannedStep, type SeenRun, type Storyline } from "./storyline.ts";
import { type Succession, standingSteps, successionIn } from "./succession.ts";
import { lostWayOf, type Way, wayOf } from "./way-of-a-request.ts";

/** Undefined: nobody took over. */
export function failOver(run: SeenRun): Storyline | undefined {
  const succession = successionIn(run);
  if (succession === undefined) return undefined;
  const { former, successor } = succession;
  const again = firstWrite(run, successor);
  const before = lastWrite(run, succession, again?.operation);
  const item = itemOf((again ?? before)?.operation);
  const from = former === undefined || former.role === successor.role ? "" : ` from ${former.role}`;
  return {
    about: "fail-over",
    title: `How ${successor.role} took over${from}`,
    ...(item && { item }),
    steps: [
      ...(before === undefined ? [] : [stepOf(before.operation, before)]),
      ...faultStep(run, succession),
      ...standingSteps(run, succession),
      ...(again === undefined
        ? []
        : [
            stepOf(again.operation, again, {
              name: "a write again",
              text: sinceText(succession, again),
            }),
          ]),
    ],
  };
}

interface Written extends Way {
  readonly operation: Operation;
}

/** So many are looked at before one is found that went through the leader. */
const candidates = 100;

function through(run: SeenRun, role: string, writes: readonly Operation[]): Written | undefined {
  for (const operation of writes.slice(0, candidates)) {
    const way = wayOf(operation, run);
    if (way?.through.has(role) === true) return { ...way, operation };
  }
  return undefined;
}

const done = (operation: Operation): boolean => isWrite(operation) && operation.outcome === "ok";

function firstWrite(run: SeenRun, { from, role }: StatusInterval): Written | undefined {
  const later = run.load
    .filter((each) => done(each) && each.completed! > from)
    .slice(0, 10 * candidates)
    .sort((one, other) => one.completed! - other.completed!);
  // Those that had waited for it come first, but their way began long before.
  const fresh = later.filter(({ invoked }) => invoked >= from);
  return through(run, role, fresh) ?? through(run, role, later);
}

/** Of the same item, if there is one. */
function lastWrite(
  run: SeenRun,
  { former, fault }: Succession,
  again: Operation | undefined,
): Written | undefined {
  if (former === undefined || fault === undefined) return undefined;
  const earlier = run.load.filter((each) => done(each) && each.completed! < fault.from).reverse();
  const same = earlier.filter(isOf(itemOf(again)));
  return through(run, former.role, same) ?? through(run, former.role, earlier);
}

const sinceText = ({ fault }: Succession, { operation }: Written): string =>
  fault === undefined
    ? ""
    : ` That is ${lengthText(operation.completed! - fault.from)} after the fault began.`;

/** The fault, with the first request that is lost to it. */
function faultStep(
  run: SeenRun,
  { fault, standing, successor }: Succession,
): readonly PlannedStep[] {
  if (fault === undefined) return [];
  const end = standing[0]?.from ?? successor.from;
  const asked = run.load.filter(({ invoked }) => invoked >= fault.from && invoked < end);
  for (const operation of asked.slice(0, candidates)) {
    if (operation.outcome === "ok") continue;
    const way = lostWayOf(operation, run);
    if (way?.messages.some(({ kind }) => kind === "dropped") !== true) continue;
    const step = faultStepOf(fault);
    const text = `${step.text} ${operation.process} asks for ${operation.key}, and gets no answer.`;
    return [{ ...step, ...way, text, requests: [operation.request] }];
  }
  return [faultStepOf(fault)];
}
