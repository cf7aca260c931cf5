import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Machine } from "./hardware/machine.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import { noIndex, traceCodes } from "./trace/trace.ts";

/** Starts roles. Each start is a separate event. */
export class Starter {
  private readonly run: Run;
  private readonly dispatcher: EventDispatcher;

  constructor(run: Run, dispatcher: EventDispatcher) {
    this.run = run;
    this.dispatcher = dispatcher;
  }

  /** Starts all roles on a machine, except lazy roles that have never received a message. */
  machine(machine: Machine, cause: number): void {
    machine.running = true;
    // Iterate over a copy, because a role that is hosted during startup gets its own start event.
    for (const instance of [...machine.instances]) {
      if (instance.present && !(instance.lazy && instance.starts === 0))
        this.instance(instance, cause);
    }
  }

  instance(instance: RoleInstance, cause: number): void {
    const label = this.run.recorder.labels.of(instance.role.name);
    this.run.begin(traceCodes.start, instance.index, noIndex, label, cause);
    this.dispatcher.start(instance);
  }
}
