/** Measures what a fault does to a machine. The network counts the messages that a fault changes. */

import type { MachineEffect } from "./fault.ts";
import type { Machine } from "./hardware/machine.ts";
import type { SimulationOptions } from "./simulation-options.ts";

/** Returns how many things the fault affects on its machine now, or has affected so far. */
export type EffectMeter = () => number;

/** Call it just before the fault begins. A stop counts only while no other fault has the same effect. */
export function createEffectMeter(
  effect: MachineEffect,
  machine: Machine,
  isLeader: SimulationOptions["isLeader"] = () => true,
): EffectMeter {
  switch (effect) {
    case "power":
      return () => Number(machine.downs - machine.kills === 1);
    case "processes":
      return () => Number(machine.downs <= 1);
    case "pause":
      return () => Number(machine.pauses === 1 && machine.downs === 0);
    case "disk-operations":
      return measureIncrease(() => machine.disk.slowedOperations);
    case "unflushed-writes":
      return measureIncrease(() =>
        machine.instances.reduce((sum, { log }) => sum + log.interruptedWrites, 0),
      );
    case "leaders": {
      const { length } = machine.instances.filter(
        ({ started, role, state }) => started && isLeader(role, state),
      );
      return () => length;
    }
  }
}

function measureIncrease(read: () => number): EffectMeter {
  const initial = read();
  return () => read() - initial;
}
