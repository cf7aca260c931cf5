import type { CheckWindow } from "./event-dispatcher.ts";
import type { Fault } from "./fault.ts";
import type { Observer } from "./observer.ts";
import type { DrawSource } from "./random/draw-source.ts";
import type { AnyRole } from "./role.ts";
import type { Scratch } from "./scratch.ts";
import type { MachineSpec, NetworkSpec, Placement } from "./topology.ts";

export interface SimulationOptions {
  readonly seed: number;
  readonly machines: readonly MachineSpec[];
  readonly network: NetworkSpec;
  readonly placements: readonly Placement[];
  /**
   * Kinds of roles that running roles may create, found by their names. If there are any, addresses
   * come and go, and a message to where no role is is dropped; else it is an InvariantViolation.
   */
  readonly hostable?: readonly AnyRole[];
  readonly faults: readonly Fault[];
  /** Creates the source of all random values. Default: sequential streams from the seed. */
  readonly draws?: (() => DrawSource) | undefined;
  /** Check mode for all events, for none, or for a window of event numbers. */
  readonly mode: "fast" | "check" | CheckWindow;
  readonly observers?: readonly Observer[];
  /** Default false: nothing is kept, and memory stays flat. */
  readonly keepTrace?: boolean;
  /** Room for the trace of a long run; absent: all of it stays in memory. */
  readonly scratch?: Scratch;
  /** A run that goes beyond is taken for endless: an InvariantViolation. Default: no bound. */
  readonly maxEvents?: number;
  /** How many of the last events of check mode keep what they changed. Default 0. */
  readonly keepPatches?: number;
}
