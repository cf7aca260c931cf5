/** Fault schedules as plain data, so that they can be printed, stored, parsed and shrunk. */

import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import type { Field } from "./field.ts";
import { type FaultKindName, faultKinds } from "./kinds.ts";
import type { FaultKind } from "./shape.ts";

/** One fault as plain data: the union of `Crash`, `Restart` and the types of all other kinds. */
export type FaultSpec = Parameters<(typeof faultKinds)[FaultKindName]["create"]>[0] & {
  /** The fault does not happen, but the placement, the other faults and their random draws stay. */
  readonly disabled?: boolean;
};

/** The cast is needed because the union of all kinds cannot express that a spec fits its own. */
export const getFaultKind = ({ kind }: Pick<FaultSpec, "kind">) =>
  faultKinds[kind] as unknown as FaultKind<FaultSpec>;

/** If a fault's own values leave it nothing to do, returns the reason, such as "its length is 0". */
export function explainEmptyFault(spec: FaultSpec): string | undefined {
  // The length of a restart is only the time that the machine stays down.
  if ("until" in spec && spec.until === spec.from && spec.kind !== "restart")
    return "its length is 0";
  const { fields, family } = getFaultKind(spec);
  for (const [name, { neutral }] of Object.entries<Field<unknown>>(fields)) {
    if (neutral !== undefined && Object(spec)[name] === neutral)
      return family === "clock" ? "it changes the clock by 0" : `its ${name} is ${neutral}`;
  }
  return undefined;
}

/** True for a fault that a run leaves out. */
export const isSkipped = (spec: FaultSpec): boolean =>
  spec.disabled === true || explainEmptyFault(spec) !== undefined;

/** Creates the runtime behavior of a fault. The faults of a schedule may overlap in any way. */
export function createFault(spec: FaultSpec): Fault {
  const fault = getFaultKind(spec).create(spec);
  const { name, about, from, until } = fault;
  return isSkipped(spec) ? { name, about, from, until, machines: [], zones: [] } : fault;
}

/** Describes a fault with its times, such as "outage of zone a from 10 s to 30 s". */
export const describeFault = (spec: FaultSpec): string =>
  `${getFaultKind(spec).describe(spec)}${spec.disabled ? " (disabled)" : ""}`;

/** True for the faults that stop one machine's processes and leave its disk in place. */
export const stopsMachine = (
  spec: FaultSpec,
): spec is Extract<FaultSpec, { kind: "crash" | "kill" | "restart" }> =>
  spec.kind === "crash" || spec.kind === "kill" || spec.kind === "restart";

/** Returns a fault's end time, which for an instantaneous fault is its start time. */
export const getFaultEnd = (spec: FaultSpec): Duration =>
  "until" in spec ? spec.until : spec.from;
