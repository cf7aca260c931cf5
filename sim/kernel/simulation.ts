/** Builds a run from plain data: the one door to the kernel. */

import { Checker, type PatchedEvent } from "./check-mode/checked.ts";
import { Delivery } from "./delivery.ts";
import { Engine } from "./engine.ts";
import { type CheckWindow, EventDispatcher } from "./event-dispatcher.ts";
import type { Fault } from "./fault.ts";
import { FaultDriver } from "./fault-driver.ts";
import { Machine } from "./hardware/machine.ts";
import { MachineFaults } from "./hardware/machine-faults.ts";
import { Network } from "./hardware/network.ts";
import { Hosts } from "./hosts.ts";
import { Interpreter } from "./interpreter.ts";
import type { World } from "./observer.ts";
import { Observers } from "./observers.ts";
import { due } from "./pending-events.ts";
import { streamsOf } from "./random/random.ts";
import type { Address, AnyMessage } from "./role.ts";
import { RoleRegistry } from "./role-registry.ts";
import { Run } from "./run.ts";
import type { SimulationOptions } from "./simulation-options.ts";
import { Starter } from "./starter.ts";
import type { SimTime } from "./time.ts";
import { combineFingerprints } from "./trace/fingerprint.ts";
import { Recorder } from "./trace/recorder.ts";
import { createRunFingerprints, type RunFingerprints } from "./trace/run-fingerprints.ts";
import { noCause, type Trace } from "./trace/trace.ts";
import { refuseUnknownNames } from "./unknown-names.ts";
import { CurrentStep, RunningWorld } from "./world.ts";

export interface Simulation {
  /** Handles all events up to and including `time`. Throws InvariantViolation. */
  runUntil(time: SimTime): void;
  /** Handles one event; false if there is none. Throws InvariantViolation. */
  step(): boolean;
  readonly now: SimTime;
  /** When the next event is due; for ever, if there is none. */
  readonly next: SimTime;
  /** Events handled: messages, timers, completions, starts, edges of faults. */
  readonly events: number;
  readonly world: World;
  readonly trace: Trace | undefined;
  /** How often each mark was left. */
  readonly marks: ReadonlyMap<string, number>;
  /** What the last checked events changed, oldest first. */
  readonly patches: readonly PatchedEvent[];
  /** 16 hex digits over all events so far and the data now on disk. Private state does not count. */
  fingerprint(): string;
  readonly fingerprints: RunFingerprints;
  /**
   * Hands a message to a role now, from outside: the role has it from itself, as its next event. It is lost if
   * the role's machine is down. Throws a RangeError if no role has this address.
   */
  tell(to: Address, message: AnyMessage): void;
  /** As one of the options, from now on; the names in it have to exist. */
  addFault(fault: Fault): void;
  /** Ends every fault in force, calls off later ones, restarts and resumes all machines. */
  endFaults(): void;
  /** Frees the states and disks of all roles. Call it once nothing reads them any more. */
  forgetStates(): void;
}

/** Throws a RangeError for names that do not exist or exist twice, before anything happens. */
export function createSimulation(options: SimulationOptions): Simulation {
  refuseUnknownNames(options);
  const recorder = new Recorder(options.keepTrace ?? false, options.scratch);
  const observers = new Observers(options.observers ?? []);
  const run = new Run(streamsOf(options.seed), recorder, observers, options.draws?.());
  const machines = options.machines.map((spec) => new Machine(spec, run.streams));
  const byName = new Map(machines.map((machine) => [machine.name, machine]));
  const registry = new RoleRegistry(run, byName, options.placements);
  return assemble(options, run, registry);
}

function assemble(options: SimulationOptions, run: Run, registry: RoleRegistry): Simulation {
  const hostable = options.hostable ?? [];
  const network = new Network(run, options.network, registry, hostable.length > 0);
  const world = new RunningWorld(run, network, registry);
  const checker = new Checker(run, options.keepPatches ?? 0);
  const hosts = new Hosts(run, registry, network, hostable);
  const dispatcher = new EventDispatcher({
    run,
    interpreter: new Interpreter(run, network, hosts),
    hosts,
    world,
    step: new CurrentStep(),
    checker,
    window: windowOf(options.mode),
  });
  const starter = new Starter(run, dispatcher);
  const machineFaults = new MachineFaults(run, network, registry.machines, (machine) => {
    const cause = run.current;
    starter.machine(machine, cause);
    run.current = cause;
  });
  const faults = new FaultDriver(run, network, machineFaults, options.faults);
  const machines = [...registry.machines.values()];
  for (const index of machines.keys()) run.pending.add(0, due.start, index, noCause);
  const engine = new Engine({
    run,
    network,
    registry,
    machines,
    dispatcher,
    starter,
    delivery: new Delivery(run, network, dispatcher, starter),
    faults,
    maxEvents: options.maxEvents ?? Number.POSITIVE_INFINITY,
  });
  return faceOf(engine, run, world, registry, { checker, network });
}

function faceOf(
  engine: Engine,
  run: Run,
  world: World,
  registry: RoleRegistry,
  { checker, network }: { readonly checker: Checker; readonly network: Network },
): Simulation {
  const fingerprints = createRunFingerprints(run, registry);
  return {
    tell(to, message) {
      const instance = registry.find(to);
      if (instance === undefined) throw new RangeError(`expected a role to tell, got "${to}"`);
      run.current = noCause;
      network.send(instance, to, message, 0);
    },
    runUntil: (time) => engine.runUntil(time),
    step: () => engine.step(),
    addFault: (fault) => engine.addFault(fault),
    endFaults: () => engine.endFaults(),
    world,
    trace: run.recorder.trace,
    get now() {
      return run.now;
    },
    get next() {
      return run.pending.queue.nextTime() as SimTime;
    },
    get events() {
      return run.events;
    },
    get marks() {
      return run.recorder.marks();
    },
    get patches() {
      return checker.patches();
    },
    fingerprint: () => combineFingerprints([fingerprints.events(), fingerprints.storage()]),
    fingerprints,
    forgetStates() {
      for (const instance of registry.instances) {
        instance?.stop(run);
        instance?.log.wipe();
      }
    },
  };
}

function windowOf(mode: SimulationOptions["mode"]): CheckWindow {
  if (mode === "fast") return { checkFrom: Number.POSITIVE_INFINITY, checkUntil: 0 };
  if (mode === "check") return { checkFrom: 0, checkUntil: Number.POSITIVE_INFINITY };
  return mode;
}
