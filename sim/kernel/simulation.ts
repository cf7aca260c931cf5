/** A simulation run. This interface and `createSimulation` are the entry point to the kernel. */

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
import { eventKinds } from "./pending-events.ts";
import { createStreams } from "./random/random.ts";
import type { Address, AnyMessage } from "./role.ts";
import { collectUnhostedRoles } from "./role-collector.ts";
import { RoleRegistry } from "./role-registry.ts";
import { Run } from "./run.ts";
import type { SimulationOptions } from "./simulation-options.ts";
import { Starter } from "./starter.ts";
import type { SimTime } from "./time.ts";
import { combineFingerprints } from "./trace/fingerprint.ts";
import { Recorder } from "./trace/recorder.ts";
import { createRunFingerprints, type RunFingerprints } from "./trace/run-fingerprints.ts";
import { noCause, type Trace } from "./trace/trace.ts";
import { CurrentStep, RunningWorld } from "./world.ts";

export interface Simulation {
  /** Handles all events up to and including `time`. Throws InvariantViolation. */
  runUntil(time: SimTime): void;
  /** Handles one event. Returns false if none is pending. Throws InvariantViolation. */
  step(): boolean;
  readonly now: SimTime;
  /** The time of the next event, or Infinity if none is pending. */
  readonly next: SimTime;
  /**
   * The number of events handled: messages, timers, I/O completions, role starts, and fault starts
   * and ends.
   */
  readonly events: number;
  readonly world: World;
  readonly trace: Trace | undefined;
  /** The number of times each coverage mark was reached. */
  readonly marks: ReadonlyMap<string, number>;
  /** The state changes made by the most recent events in check mode, oldest first. */
  readonly patches: readonly PatchedEvent[];
  /**
   * Returns a hash (16 hex digits) of all events so far and the current disk contents. In-memory
   * role state is excluded.
   */
  fingerprint(): string;
  readonly fingerprints: RunFingerprints;
  /**
   * Injects a message from outside the simulation. The role receives it as its next event, with
   * itself as the sender. The message is lost if the role's machine is down. Throws a RangeError if
   * no role has this address.
   */
  tell(to: Address, message: AnyMessage): void;
  /** Adds a fault to a running simulation. The machines and zones that it names must exist. */
  addFault(fault: Fault): void;
  /** Ends all active faults, cancels future ones, and restarts or resumes every machine. */
  endFaults(): void;
  /** Returns the number of things that each fault has affected so far (see `Fault.affects`). */
  countFaultEffects(): readonly number[];
  /** Frees the state and disk of every role. Call it only when they are no longer needed. */
  forgetStates(): void;
  /**
   * Frees unhosted roles once enough have accumulated. Call it between the events of an endless run
   * without a trace. It changes the fingerprint, and restarts the random streams of a reused address.
   */
  forgetUnhostedRoles(): void;
}

/** Creates a simulation. Throws a RangeError if the options contain unknown or duplicate names. */
export function createSimulation(options: SimulationOptions): Simulation {
  validateSimulationOptions(options);
  const recorder = new Recorder(options.keepTrace ?? false, options.scratch);
  const observers = new Observers(options.observers ?? []);
  const run = new Run(createStreams(options.seed), recorder, observers, options.draws?.());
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
    window: toCheckWindow(options.mode),
  });
  const starter = new Starter(run, dispatcher);
  const machineFaults = new MachineFaults(run, network, registry.machines, (machine) => {
    const cause = run.current;
    starter.machine(machine, cause);
    run.current = cause;
  });
  const machines = [...registry.machines.values()];
  const faults = new FaultDriver(run, network, machineFaults, machines, options);
  const { triggerFaults } = options;
  dispatcher.beforeEffects =
    triggerFaults &&
    ((role, step) => {
      for (const fault of triggerFaults(role, step)) faults.addDuringStep(fault);
    });
  for (const index of machines.keys()) run.pending.add(0, eventKinds.start, index, noCause);
  const engine = new Engine({
    run,
    network,
    registry,
    machines,
    dispatcher,
    starter,
    delivery: new Delivery(run, network, dispatcher, starter),
    faults,
    machineFaults,
    maxEvents: options.maxEvents ?? Number.POSITIVE_INFINITY,
    eventBudget: options.eventBudget ?? Number.POSITIVE_INFINITY,
  });
  return createFacade(engine, run, world, registry, { checker, network, faults });
}

function createFacade(
  engine: Engine,
  run: Run,
  world: World,
  registry: RoleRegistry,
  { checker, network, faults }: { checker: Checker; network: Network; faults: FaultDriver },
): Simulation {
  const fingerprints = createRunFingerprints(run, registry);
  return {
    tell(to, message) {
      const instance = registry.find(to);
      if (instance === undefined)
        throw new RangeError(`cannot deliver the message: no role has address "${to}"`);
      run.current = noCause;
      network.send(instance, to, message, 0);
    },
    runUntil: (time) => engine.runUntil(time),
    step: () => engine.step(),
    addFault: (fault) => engine.addFault(fault),
    endFaults: () => engine.endFaults(),
    countFaultEffects: () => faults.countEffects(),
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
    forgetUnhostedRoles: () => collectUnhostedRoles(run, registry, network),
    forgetStates() {
      for (const instance of registry.instances) {
        instance?.stop(run);
        instance?.log.wipe();
      }
    },
  };
}

function toCheckWindow(mode: SimulationOptions["mode"]): CheckWindow {
  if (mode === "fast") return { checkFrom: Number.POSITIVE_INFINITY, checkUntil: 0 };
  if (mode === "check") return { checkFrom: 0, checkUntil: Number.POSITIVE_INFINITY };
  return mode;
}

/**
 * Throws a RangeError for duplicate or unknown names and invalid fault times, which would otherwise
 * fail later in the run.
 */
function validateSimulationOptions(options: SimulationOptions): void {
  const { machines, placements, hostable, faults, mode } = options;
  if (typeof mode !== "object")
    requireKnownName(new Set(["fast", "check"]), mode, "unknown simulation mode");
  const names = new Set(machines.map(({ name }) => name));
  const zones = new Set(machines.map(({ zone }) => zone));
  rejectDuplicates(
    "machine",
    machines.map(({ name }) => name),
  );
  rejectDuplicates("hostable role", hostable?.map(({ name }) => name) ?? []);
  rejectDuplicates(
    "address",
    placements.map(({ address }) => address),
  );
  for (const { address, machine } of placements) {
    requireKnownName(names, machine, `role "${address}" is placed on unknown machine`);
  }
  for (const fault of faults) {
    for (const machine of fault.machines)
      requireKnownName(names, machine, `fault ${fault.name} refers to unknown machine`);
    for (const zone of fault.zones)
      requireKnownName(zones, zone, `fault ${fault.name} refers to unknown zone`);
    if (!(fault.from >= 0 && fault.until >= fault.from)) {
      throw new RangeError(
        `fault ${fault.name} runs from ${fault.from} to ${fault.until} µs, expected 0 <= start <= end`,
      );
    }
  }
}

function rejectDuplicates(description: string, names: readonly string[]): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw new RangeError(`duplicate ${description} "${name}"`);
    seen.add(name);
  }
}

function requireKnownName(known: ReadonlySet<string>, name: string, description: string): void {
  if (known.has(name)) return;
  throw new RangeError(`${description} "${name}", expected one of ${[...known].join(", ")}`);
}
