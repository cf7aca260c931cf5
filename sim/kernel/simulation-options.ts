import type { CheckWindow } from "./event-dispatcher.ts";
import type { Fault } from "./fault.ts";
import type { Observer, RoleStep } from "./observer.ts";
import type { DrawSource } from "./random/draw-source.ts";
import type { AnyMessage, AnyRole } from "./role.ts";
import type { Scratch } from "./scratch.ts";
import type { MachineSpec, NetworkSpec, Placement } from "./topology.ts";

export interface SimulationOptions {
  readonly seed: number;
  readonly machines: readonly MachineSpec[];
  readonly network: NetworkSpec;
  readonly placements: readonly Placement[];
  /**
   * The role types that running roles can create by name. If there are any, a message to an address
   * with no role is dropped; otherwise such a message is an InvariantViolation.
   */
  readonly hostable?: readonly AnyRole[];
  readonly faults: readonly Fault[];
  /**
   * Called just before the fault at this index begins. It may return a fault with the same name and
   * times but other targets, which takes its place.
   */
  readonly replaceFault?: (index: number) => Fault | undefined;
  /** Tells which roles a step-down affects. By default, all do. */
  readonly isLeader?: ((role: AnyRole, state: unknown) => boolean) | undefined;
  /**
   * Called after each handler, before its effects are applied. The faults that it returns are added
   * to the run. One that begins now must not stop or pause a machine, and applies to these effects.
   */
  readonly triggerFaults?: (
    role: AnyRole,
    move: RoleStep<unknown, AnyMessage, unknown>,
  ) => readonly Fault[];
  /** Creates the source of all random values. Default: sequential streams from the seed. */
  readonly draws?: (() => DrawSource) | undefined;
  /** Selects fast mode, check mode for all events, or check mode for a range of event numbers. */
  readonly mode: "fast" | "check" | CheckWindow;
  readonly observers?: readonly Observer[];
  /** Whether to keep the trace. Defaults to false, which keeps memory use constant. */
  readonly keepTrace?: boolean;
  /** External storage for the trace of a long run. By default, the whole trace stays in memory. */
  readonly scratch?: Scratch;
  /**
   * A run with more events than this is assumed not to terminate and throws InvariantViolation.
   * Defaults to no limit.
   */
  readonly maxEvents?: number;
  /**
   * Like `maxEvents`, but the current instant is finished first, so that a loop in which no time
   * passes is still reported as such.
   */
  readonly eventBudget?: number | undefined;
  /** The number of recent check-mode events whose state changes are kept. Defaults to 0. */
  readonly keepPatches?: number;
}
