/** Passes that replace several faults with one longer fault. */

import { type FaultSpec, getFaultEnd, getFaultKind } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";
import type { ScriptFault } from "./script.ts";

/** Returns the faults that might replace both of two faults, of which `first` starts no later. */
type Replacer = (first: ScriptFault, second: ScriptFault) => readonly ScriptFault[];

/** Limits the trials to a multiple of the number of faults. */
const maxDistance = 3;

/** Repeated replacement of a pair can reduce a whole chain to one fault. */
const replacePairs =
  (listReplacements: Replacer): ShrinkPass =>
  (failure, _target, trials) => {
    const reduction = new Reduction(failure, trials);
    const sortFaults = () => reduction.script.faults.toSorted((one, two) => one.from - two.from);
    const replace = (first: ScriptFault, second: ScriptFault): boolean =>
      listReplacements(first, second).some((merged) => {
        const others = reduction.script.faults.filter((each) => each !== second);
        return reduction.keepIfFailing({ faults: others.with(others.indexOf(first), merged) });
      });
    for (let index = sortFaults().length - 2; index >= 0; index -= 1) {
      let faults: ScriptFault[];
      do faults = sortFaults().slice(index, index + 1 + maxDistance);
      while (faults.slice(1).some((second) => replace(faults[0]!, second)));
    }
    return reduction.best;
  };

/** Merges equal faults that are adjacent or overlap. */
export const mergeFaults: ShrinkPass = replacePairs((first, second) =>
  second.from <= getFaultEnd(first) && identify(first) === identify(second)
    ? extendOver(first, second)
    : [],
);

/** Extends one fault over a neighbor of any kind, and over the time between them. */
export const replaceChains: ShrinkPass = replacePairs((first, second) => [
  ...(canExtend(first) ? extendOver(first, second) : []),
  // A machine that stops before its first flush might never be able to join its cluster.
  ...(isNetworkFault(second) ? extendOver(second, first) : []),
]);

const extendOver = (fault: ScriptFault, other: FaultSpec): ScriptFault[] => {
  if (!("until" in fault)) return [];
  const from = Math.min(fault.from, other.from) as Duration;
  return [{ ...fault, from, until: Math.max(fault.until, getFaultEnd(other)) as Duration }];
};

const identify = (fault: ScriptFault): string =>
  JSON.stringify({ ...fault, id: undefined, from: undefined, until: undefined });

const isNetworkFault = (fault: FaultSpec): boolean =>
  ["cut", "packet"].includes(getFaultKind(fault).family);

/** A longer fault of a disk or a clock could exceed what a correct protocol must tolerate. */
const canExtend = (fault: FaultSpec): boolean =>
  isNetworkFault(fault) || ["crash", "kill", "restart", "pause"].includes(fault.kind);
