/** The timeline action `heal`, which gives an end to the faults that are active at its time. */

import type { Duration } from "../kernel/time.ts";
import { oneOf } from "../parts/text/nearest.ts";
import { FaultError, type FaultLocation, withKind } from "./fault-error.ts";
import { formatExactDuration } from "./fault-formatting.ts";
import { endOfWorkload } from "./fault-interval.ts";
import { otherZonesNames, parseRoleName } from "./role-names.ts";
import { type FaultSpec, getFaultEnd } from "./schedule.ts";
import { kindAliases, parseTime, type RawFault } from "./timeline-entry.ts";
import { listFaultTargets } from "./unknown-targets.ts";

export interface Heal {
  readonly at: Duration;
  /** "all", kinds of fault, or targets as the faults name them. */
  readonly names: readonly string[];
  /** The start of an error message. */
  readonly where: FaultLocation;
}

/** @throws RangeError that starts with `where` */
export function readHeal({ heal, at, ...rest }: RawFault, where: FaultLocation): Heal {
  const location = withKind(where, "heal");
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    throw new FaultError(location, `: there is no field "${unknown}"; expected only at and heal`, [
      unknown,
    ]);
  const names = [heal === true ? "all" : heal].flat();
  if (names.length === 0 || !names.every((name) => typeof name === "string")) {
    throw new FaultError(
      location,
      `: "heal" is ${JSON.stringify(heal)}; expected all, a kind of fault, or the target of an earlier fault`,
      ["heal"],
    );
  }
  return { at: parseTime(at, "at", location) as Duration, names, where: location };
}

/**
 * Returns the same faults, with the matching ones ended, and the names whose faults had all ended
 * before. A role is matched as it was written, because another machine usually has it by then.
 *
 * @throws RangeError if a name matches no fault that has started
 */
export function applyHeal(
  faults: readonly FaultSpec[],
  { at, names, where }: Heal,
): { faults: FaultSpec[]; lateNames: string[] } {
  const active = listActiveFaults(faults, at);
  const started = faults.filter((spec) => spec.from <= at);
  const idleNames = names.filter((name) => !active.some((spec) => matches(spec, name)));
  const unmatched = idleNames.find((name) => !started.some((spec) => matches(spec, name)));
  if (unmatched !== undefined) {
    const targets = active
      .flatMap(listFaultTargets)
      .filter((target) => !otherZonesNames.includes(target));
    const valid = new Set(["all", ...targets, ...active.map(({ kind }) => kind)]);
    const time = formatExactDuration(at);
    throw new FaultError(
      where,
      active.length === 0
        ? ` has no effect, because no fault is active at ${time}; expected an earlier fault`
        : ` refers to "${unmatched}", which no fault that is active at ${time} names; expected ${oneOf([...valid])}`,
      active.length === 0 ? [] : [unmatched],
    );
  }
  // A fault that starts at the time of the heal follows it, unless the heal has no other to end.
  const isEnded = (spec: FaultSpec): boolean =>
    active.includes(spec)
      ? names.some((name) => matches(spec, name))
      : spec.from === at && "until" in spec && idleNames.some((name) => matches(spec, name));
  return {
    faults: faults.map((spec) => (isEnded(spec) ? { ...spec, until: at } : spec)),
    lateNames: idleNames.filter(
      (name) => !faults.some((spec) => isEnded(spec) && matches(spec, name)),
    ),
  };
}

export const describeLateHeal = (heal: string): string =>
  `A heal had no effect, because its faults had already ended: ${heal}.`;

const listActiveFaults = (faults: readonly FaultSpec[], at: Duration): FaultSpec[] =>
  faults.filter(
    (spec) => spec.from < at && at < getFaultEnd(spec) && !isRestartedBefore(spec, at, faults),
  );

const matches = (spec: FaultSpec, name: string): boolean =>
  name === "all" ||
  spec.kind === (kindAliases[name] ?? name) ||
  listFaultTargets(spec).some((target) => normalize(target) === normalize(name));

/** `primary` is `leader`, and `storage-a` is `storage-a-1`. */
const normalize = (name: string): string =>
  JSON.stringify(parseRoleName(name) ?? name.replace(/-1$/, ""));

/** The runner ends such a crash at its restart. */
const isRestartedBefore = (spec: FaultSpec, at: Duration, faults: readonly FaultSpec[]): boolean =>
  isOpenCrash(spec) &&
  parseRoleName(spec.machine) === undefined &&
  faults.some(
    (other) =>
      other.kind === "restart" &&
      !other.disabled &&
      normalize(other.machine) === normalize(spec.machine) &&
      spec.from < other.from &&
      other.from <= at,
  );

/** True for a crash, kill or wipe that has no end. */
export const isOpenCrash = (
  spec: FaultSpec,
): spec is Extract<FaultSpec, { kind: "crash" | "kill" | "wipe" }> =>
  (spec.kind === "crash" || spec.kind === "kill" || spec.kind === "wipe") &&
  spec.until === endOfWorkload;
