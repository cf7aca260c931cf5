/** Who took over from whom after a fault, and what it did on the way there. */

import { lengthText } from "../../../../properties/number-text.ts";
import type { StatusInterval } from "../../../../properties/result.ts";
import { consequences, happenings, pathTo } from "./happenings.ts";
import type { FaultSeen, PlannedStep, SeenRun } from "./storyline.ts";
import { isMessage } from "./way-of-a-request.ts";

export interface Succession {
  readonly former: StatusInterval | undefined;
  readonly fault: FaultSeen | undefined;
  /** What the new leader was on its way there, in order. */
  readonly standing: readonly StatusInterval[];
  readonly successor: StatusInterval;
}

/** The first after a fault; undefined: nobody took over. */
export function successionIn({ statuses, faults }: SeenRun): Succession | undefined {
  const leading = statuses.filter(({ look, ballot }) => look === "serving" && ballot > 0);
  const begun = faults[0]?.from ?? Number.POSITIVE_INFINITY;
  const successor = leading.find(
    ({ from, ballot }) =>
      from > begun && !leading.some((other) => other.from < from && other.ballot >= ballot),
  );
  if (successor === undefined) return undefined;
  const standing: StatusInterval[] = [];
  const own = statuses.filter(({ role }) => role === successor.role);
  for (let at = own.indexOf(successor) - 1; at >= 0; at -= 1) {
    const status = own[at]!;
    if (!["electing", "dashed", "striped"].includes(status.look)) break;
    // Who stands twice in a row, by another number, stands once for whoever watches.
    if (standing[0]?.as === status.as) standing.shift();
    standing.unshift(status);
  }
  const stood = standing[0]?.from ?? successor.from;
  const fault = faults.findLast(({ from }) => from <= stood);
  // Where there are several groups, others lead all the while.
  const before = leading.filter(({ from }) => from < (fault?.from ?? stood));
  const ended = before.filter(
    ({ until }) => until <= successor.from && until >= (fault?.from ?? 0),
  );
  const former = ended.at(-1) ?? (before.length === 1 ? before[0] : undefined);
  return { former, fault, standing: standing.slice(-4), successor };
}

/** What whoever takes over does until it serves: a step for each of its states. */
export function standingSteps(
  run: SeenRun,
  { standing, successor }: Succession,
): readonly PlannedStep[] {
  return standing.map((status, index) => {
    const next = standing[index + 1] ?? successor;
    const text = `${status.role} ${status.does ?? `is ${status.as}`}.`;
    const waits = next === successor && next.from - status.from > 20_000;
    return {
      name: status.as,
      text: waits ? `${text} That takes ${lengthText(next.from - status.from)}.` : text,
      from: status.from,
      until: next.from,
      messages: messagesUntil(next, status.from, run),
      requests: [],
    };
  });
}

/** Those that led to this status, and what was sent beside them. */
function messagesUntil({ role, from: at }: StatusInterval, from: number, run: SeenRun) {
  const seen = happenings(run.trace, Math.max(from, at - 50_000), at + 500);
  const last = seen.records.findLast(
    (each) => each.role === role && each.time === at && each.event !== undefined,
  );
  if (last === undefined) return [];
  const path = pathTo(last, seen);
  const kinds = new Set(path.map(({ label }) => label));
  const beside = consequences(path, seen, 1).filter(({ label }) => kinds.has(label));
  const chosen = new Set([...path, ...beside]);
  return seen.records.filter((each) => chosen.has(each) && isMessage(each) && each.time > from);
}
