import type { FaultActions } from "../kernel/fault.ts";

interface OnMachine {
  readonly machine: string;
}

/** Tracks the active faults of one kind, for each simulation and machine. */
export interface ActiveFaults<Spec extends OnMachine> {
  /** Records that a fault has started, and returns all faults now active on its machine. */
  begin(world: FaultActions, spec: Spec): readonly Spec[];
  /** Records that a fault has ended, and returns the faults still active on its machine. */
  end(world: FaultActions, spec: Spec): readonly Spec[];
}

/**
 * For faults that set a value on a machine and may overlap. Whenever one starts or ends, it
 * recomputes the value from all active faults. The tracker follows actual starts and ends rather
 * than scheduled times, because a run may end its faults early. The kernel itself counts
 * overlapping crashes and pauses.
 */
export function trackActiveFaults<Spec extends OnMachine>(): ActiveFaults<Spec> {
  // Keyed by simulation so that runs with the same schedule do not interfere, and weak so that none
  // is kept alive.
  const worlds = new WeakMap<FaultActions, readonly Spec[]>();
  const update = (
    world: FaultActions,
    { machine }: Spec,
    specs: readonly Spec[],
  ): readonly Spec[] => {
    worlds.set(world, specs);
    return specs.filter((fault) => fault.machine === machine);
  };
  return {
    begin: (world, spec) => update(world, spec, [...(worlds.get(world) ?? []), spec]),
    end(world, spec) {
      const specs = worlds.get(world) ?? [];
      const ended = specs.indexOf(spec);
      return update(
        world,
        spec,
        specs.filter((_, index) => index !== ended),
      );
    },
  };
}
