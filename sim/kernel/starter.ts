import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Machine } from "./hardware/machine.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import { noIndex, traced } from "./trace/trace.ts";

/** Starts roles, each as an event of its own. */
export class Starter {
  private readonly run: Run;
  private readonly dispatcher: EventDispatcher;

  constructor(run: Run, dispatcher: EventDispatcher) {
    this.run = run;
    this.dispatcher = dispatcher;
  }

  /** Starts all roles of a machine, but for lazy ones that nothing has reached so far. */
  machine(machine: Machine, cause: number): void {
    machine.running = true;
    // Of those there are now: what one hosts as it starts has a start of its own to come.
    for (const instance of [...machine.instances]) {
      if (instance.present && !(instance.lazy && instance.starts === 0))
        this.instance(instance, cause);
    }
  }

  instance(instance: RoleInstance, cause: number): void {
    const label = this.run.recorder.labels.of(instance.role.name);
    this.run.begin(traced.start, instance.index, noIndex, label, cause);
    this.dispatcher.start(instance);
  }
}
