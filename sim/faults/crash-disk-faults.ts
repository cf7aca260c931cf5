import type { Fault, FaultActions } from "../kernel/fault.ts";
import { trackActiveFaults } from "./active-faults.ts";

/** A fault that decides what a crash does to a machine's unflushed writes. */
export interface CrashDiskFault {
  readonly kind: "lost-unsynced-writes" | "torn-write";
  readonly machine: string;
  /** The disk reports writes as flushed before they are durable. */
  readonly confirmedToo?: boolean;
}

const activeCrashFaults = trackActiveFaults<CrashDiskFault>();

/**
 * Creates the start and end handlers of such a fault. Both kinds share them because they may
 * overlap.
 */
export const createCrashDiskHandlers = (
  spec: CrashDiskFault,
): Required<Pick<Fault, "affects" | "begin" | "end">> => ({
  affects: "unflushed-writes",
  begin: (world) => applyCrashBehavior(world, spec.machine, activeCrashFaults.begin(world, spec)),
  end: (world) => applyCrashBehavior(world, spec.machine, activeCrashFaults.end(world, spec)),
});

/**
 * Sets what a crash does to the machine's unflushed writes: it tears one ("torn"), keeps none
 * ("nothing") or keeps a random prefix ("drawn"). A torn write takes precedence over lost writes,
 * because a lost record cannot be torn.
 */
function applyCrashBehavior(
  world: FaultActions,
  machine: string,
  specs: readonly CrashDiskFault[],
): void {
  const tears = specs.some(({ kind }) => kind === "torn-write");
  const loses = specs.some(({ kind }) => kind === "lost-unsynced-writes");
  world.unsynced(machine, tears ? "torn" : loses ? "nothing" : "drawn");
  world.lieAboutFlush(
    machine,
    specs.some(({ confirmedToo }) => confirmedToo === true),
  );
}
