/**
 * Draws the random faults that are added to a scenario's own (planned) faults for a seed. A timed
 * fault starts at a random time, and a triggered fault at a step of a role. `randomFaults` configures the
 * random faults, and `priorities` enables random scheduling priorities.
 */

import { getSystemTiming } from "../../../../properties/contracts/system-checks.ts";
import { drawPriorities } from "../../../../properties/generators/draw-priorities.ts";
import { connectionFaultKinds } from "../../../../properties/generators/fault-parameters.ts";
import {
  drawSchedule,
  type ScheduleOptions,
} from "../../../../properties/generators/fault-schedule.ts";
import { findFaultTargets, listDisks } from "../../../../properties/generators/fault-targets.ts";
import {
  type MessageFaultForm,
  messageFaultForms,
} from "../../../../properties/generators/message-faults.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { createStreams } from "../../../../sim/kernel/random/random.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";
import type { Duration } from "../../../../sim/kernel/time.ts";
import { suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import type { Scenario } from "../../scenario.ts";
import { type FaultContext, type FaultOrigin, resolveFaultTargets } from "./fault-roles.ts";
import { probeMessageKinds } from "./message-kind-probe.ts";
import { drawSharedFaults, type FaultPeer } from "./shared-faults.ts";
import { findTriggeredFaults } from "./triggered-fault-probe.ts";

const triggerModes = ["never", "also", "only"];

/** Random scheduling priorities and a guided search count as random faults too. */
export const hasRandomFaults = ({ randomFaults, priorities, guidedFaults }: Scenario): boolean =>
  (randomFaults ?? priorities ?? guidedFaults) !== undefined;

/**
 * Returns all the faults of a run, and how many of them were drawn.
 *
 * @param options `avoidsPlanned` draws the faults with knowledge of the planned ones
 * @throws RangeError if a fault has an unknown target, or an option is invalid
 */
export function addRandomFaults(
  scenario: Scenario,
  planned: readonly FaultSpec[],
  context: FaultContext,
  options: Pick<Deployment, "machines"> & {
    readonly avoidsPlanned: boolean;
    readonly peers: readonly FaultPeer[];
  },
): { readonly origins: ReadonlyMap<FaultSpec, FaultOrigin>; readonly drawnCount: number } {
  const { randomFaults, ...withoutRandomFaults } = scenario;
  const { triggered: requested = "never", messageFaults: form } = randomFaults ?? {};
  validateWord("triggered", requested, triggerModes);
  // Choosing triggered faults takes a run.
  const mode = context.roles === "initial" ? "never" : requested;
  if (form !== undefined) validateWord("messageFaults", form, messageFaultForms);
  const resolved = options.avoidsPlanned ? resolveFaultTargets(planned, context) : undefined;
  const { loadEnds, seed, zones, regions = {} } = context;
  const deployed = { machines: options.machines, zones: [...zones], regions };
  const { priorities: _, ...withoutPriorities } = scenario;
  // Faults on kinds of message and at steps follow one protocol, so they cannot be shared.
  const peers = randomFaults && !form && mode !== "only" ? options.peers : [];
  const shared = drawSharedFaults(peers, deployed, { ...randomFaults, seed }, (input) =>
    drawRandomFaults(withoutPriorities, input, loadEnds, seed, input),
  );
  const own = drawRandomFaults(
    shared || mode === "only" ? withoutRandomFaults : scenario,
    options,
    loadEnds,
    seed,
    {
      timing: getSystemTiming(context.system),
      ...(context.simulation.network.connections && { kinds: connectionFaultKinds }),
      ...(resolved && { planned: [...resolved.keys()] }),
      ...(form && mode !== "only" && observeTraffic(context, form)),
    },
  );
  const timed = [...(shared ?? []), ...own];
  const origins =
    resolved === undefined
      ? resolveFaultTargets([...planned, ...timed], context)
      : new Map([...resolved, ...resolveFaultTargets(timed, context, planned.length)]);
  if (randomFaults === undefined || mode === "never") return { origins, drawnCount: timed.length };
  const triggered = findTriggeredFaults(randomFaults, [...origins.keys()], context);
  // A run must have faults even if no step has triggered one.
  if (triggered.length === 0 && mode === "only")
    return addRandomFaults(
      { ...scenario, randomFaults: { ...randomFaults, triggered: "never" } },
      planned,
      context,
      options,
    );
  const added = resolveFaultTargets(triggered, context, planned.length + timed.length);
  return { origins: new Map([...origins, ...added]), drawnCount: timed.length + triggered.length };
}

function validateWord(option: string, word: string, words: readonly string[]): void {
  if (words.includes(word)) return;
  const hint = suggestNearest(String(word), words);
  throw new RangeError(`randomFaults.${option} is ${JSON.stringify(word)}: ${hint}`);
}

/** Lists the kinds that servers send to each other, until 100 messages in a row bring no new one. */
function observeTraffic(
  context: FaultContext,
  form: MessageFaultForm,
): Pick<ScheduleOptions, "traffic"> {
  const servers = new Set(findFaultTargets(context.simulation.machines, []).servers);
  const kinds = new Set<string>();
  let repeats = 0;
  probeMessageKinds(context, (kind, from, to) => {
    if (!servers.has(from.machine) || !servers.has(to.machine)) return false;
    repeats = kinds.has(kind) ? repeats + 1 : 0;
    kinds.add(kind);
    return repeats === 100;
  });
  const hasDatagrams = context.simulation.network.connections === undefined;
  return kinds.size === 0 ? {} : { traffic: { messages: [...kinds], hasDatagrams, form } };
}

/**
 * @param machines the system's machines, excluding client machines
 * @param duration the length of the workload
 */
export function drawRandomFaults(
  {
    randomFaults,
    priorities,
    topology,
  }: Pick<Scenario, "randomFaults" | "priorities" | "topology">,
  { machines }: Pick<ScheduleOptions, "machines">,
  duration: Duration,
  seed: number,
  context: Partial<
    Pick<ScheduleOptions, "zones" | "timing" | "planned" | "kinds" | "traffic">
  > = {},
): readonly FaultSpec[] {
  const options = {
    machines,
    zones: topology.zones.map(({ name }) => name),
    duration,
    ...context,
    ...randomFaults,
    timing: { ...context.timing, ...randomFaults?.timing },
  };
  const random = createStreams(seed);
  return [
    ...(randomFaults === undefined
      ? []
      : drawSchedule({ random: random("fault-schedule"), ...options })),
    ...(priorities === undefined
      ? []
      : drawPriorities({ random: random("priorities"), ...options }, priorities)),
  ];
}

const diskFaultKinds: readonly string[] = ["slow-disk", "lost-unsynced-writes", "torn-write"];

/** Warns about disk faults without a target. */
export function listRandomFaultWarnings(
  { randomFaults }: Pick<Scenario, "randomFaults">,
  { machines }: Pick<Deployment, "machines">,
): readonly string[] {
  const kinds = randomFaults?.kinds?.filter((kind) => diskFaultKinds.includes(kind)) ?? [];
  if (kinds.length === 0 || listDisks(findFaultTargets(machines, [])).length > 0) return [];
  return [
    `No machine has a flush time, so disk writes are instant and ${kinds.join(", ")} cannot be injected. Give the machines a flush time in deploy.`,
  ];
}
