/**
 * Prints a run as text. Each event is a line with the virtual time in ms, the role and the event,
 * and its effects are indented below it. The text is produced by rerunning the scenario, so
 * ordinary runs store none.
 */

import { applyDisplayNames } from "../../../../properties/results/display-names.ts";
import type { Workload } from "../../../../sim/client/workload/workload.ts";
import { describeFault } from "../../../../sim/faults/schedule.ts";
import type { Observer, Step } from "../../../../sim/kernel/observer.ts";
import type {
  AnyMessage,
  AnyRole,
  Disconnect,
  Effect,
  Event,
} from "../../../../sim/kernel/role.ts";
import { createSimulation } from "../../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../../sim/kernel/time.ts";
import { describeAny } from "../../../../sim/parts/requests/describe.ts";
import { checkRunSize, estimateRunSize } from "../../run-size.ts";
import type { Scenario } from "../../scenario.ts";
import { listDisplayNames } from "../evaluate/place-names.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { prepare } from "../prepare/prepare.ts";
import { toSimulationOptions } from "../prepare/simulation-options.ts";
import { resultOnly, runCase } from "../run-case.ts";
import { type Ending, getDecisionTime, repeatEnding } from "../simulate/run-ending.ts";
import { TraceNames } from "./trace-names.ts";

export interface TraceOptions {
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  /** Replaces the scenario's workload. */
  readonly workload?: Workload;
  /** The name of the case to trace. Defaults to the first case. */
  readonly caseName?: string;
  readonly from?: Duration;
  readonly until?: Duration;
  /** Prints only the lines that mention this request. */
  readonly request?: number;
  /** Prints only this role's events. */
  readonly role?: string;
  /** How the cases ended in an earlier run with the same options. It saves a run. */
  readonly endings?: ReadonlyMap<string, Ending>;
}

/** @throws RangeError with a user-facing message if the case or role does not exist */
export function traceScenario(
  scenario: Scenario,
  options: TraceOptions,
  write: (line: string) => void,
): void {
  const { assembled } = findCase(scenario, options);
  const { placements, phases } = assembled;
  const addresses = placements.map(({ address }) => address as string);
  if (options.role !== undefined && !addresses.includes(options.role)) {
    throw new RangeError(`unknown role "${options.role}": expected one of ${addresses.join(", ")}`);
  }
  const { until = Number.POSITIVE_INFINITY } = options;
  const roles = [...new Set(placements.map(({ role }) => role))];
  const names = [listDisplayNames(assembled)];
  const writeLine = (line: string) => write(applyDisplayNames(line, names));
  const simulation = createSimulation({
    seed: options.seed,
    ...toSimulationOptions(assembled),
    mode: "fast",
    observers: [createTracePrinter(roles, assembled, options, writeLine)],
  });
  simulation.runUntil(at(Math.min(until, phases.loadEnds) as Duration));
  if (until <= phases.loadEnds) return;
  simulation.endFaults();
  simulation.runUntil(at(Math.min(until, getDecisionTime(phases)) as Duration));
  if (until > getDecisionTime(phases))
    repeatEnding(simulation, phases, findEnding(scenario, options), until);
}

/** @throws RangeError if the part of the run before `until` is too large to finish */
export function checkTraceSize(scenario: Scenario, options: TraceOptions): void {
  const { assembled } = findCase(scenario, options);
  const { phases } = assembled;
  const { until = Number.POSITIVE_INFINITY } = options;
  const clientGroups = assembled.clientGroups
    .filter((group) => group.from < until)
    .map((group) => ({ ...group, until: Math.min(group.until, until) as typeof group.until }));
  const loadEnds = Math.min(phases.loadEnds, until) as typeof phases.loadEnds;
  checkRunSize(estimateRunSize({ ...assembled, clientGroups, phases: { ...phases, loadEnds } }));
}

/** How a run ends depends on its checks, so the case is run once more with them. */
function findEnding(scenario: Scenario, options: TraceOptions): Ending {
  const { chosen, name, assembled } = findCase(scenario, options);
  const { seed, endings } = options;
  try {
    return endings?.get(name) ?? runCase(chosen, name, assembled, { ...resultOnly, seed }).ending;
  } catch {
    // A trace is most useful when a role or a check throws. A role throws again in the trace itself.
    return { end: assembled.phases.end };
  }
}

function findCase(scenario: Scenario, options: TraceOptions) {
  const prepared = prepare(scenario, options);
  const { caseName } = options;
  const found =
    caseName === undefined
      ? prepared[0]
      : prepared.find(({ name, chosen }) => name === caseName || chosen.name === caseName);
  if (found !== undefined) return found;
  const names = prepared.map(({ name }) => `"${name}"`).join(", ");
  throw new RangeError(`unknown case "${caseName}" in ${scenario.name}: expected one of ${names}`);
}

type LineFilter = (role: string, lines: readonly string[]) => readonly string[];

function createLineFilter({ request, role }: TraceOptions): LineFilter {
  const mention = request === undefined ? undefined : new RegExp(`\\br${request}\\b`);
  return (address, lines) => {
    if (role !== undefined && role !== address) return [];
    if (mention === undefined) return lines;
    const mentioned = lines.filter((line) => mention.test(line));
    if (mentioned.length === 0) return [];
    // Also keep the event's own line and its coverage marks, as context for the matching effects.
    return lines.filter((line, index) => index === 0 || mention.test(line) || / mark /.test(line));
  };
}

function createTracePrinter(
  roles: readonly AnyRole[],
  { schedule, faults, placements }: Assembled,
  options: TraceOptions,
  write: (line: string) => void,
): Observer {
  const { from = 0, request } = options;
  const filterLines = createLineFilter(options);
  // Replacing keys and IDs takes half the time of a step. An internal ID may stand for the request.
  const mayMention =
    request === undefined ? undefined : new RegExp(`\\br(${request}|-?\\d{16,})\\b`);
  const printOutsideRoles = (now: number, subject: string, text: string, role = ""): void => {
    if (now < from) return;
    const line = `${formatTime(now)}  ${subject.padEnd(addressWidth)}  ${text}`;
    for (const each of filterLines(role, [line])) write(each);
  };
  const names = new TraceNames();
  return {
    onStep(step, world) {
      for (const role of roles) {
        const roleStep = step.by(role);
        if (roleStep === undefined) continue;
        const { address } = roleStep.actor;
        names.observe(address, roleStep.effects);
        if (world.now < from) return;
        const parts = describeStep(step, role);
        if (mayMention && !parts.some(({ text }) => mayMention.test(text))) return;
        const [first, ...effects] = parts.map(({ text, subject }) => names.apply(text, subject));
        const head = `${formatTime(world.now)}  ${address.padEnd(addressWidth)}  ${first}`;
        const lines = [head, ...effects.map((text) => effectIndent + text)];
        for (const line of filterLines(address, lines)) write(line);
        return;
      }
    },
    onMessage({ fate, now, from: sender, to, message }) {
      if (fate !== "dropped") return;
      const role = placements.find(({ address }) => address === sender)?.role;
      const text = role === undefined ? describeAny(message) : describeMessage(message, role);
      printOutsideRoles(now, to, names.apply(`lost: ${text} from ${sender}`, { message }), to);
    },
    onFault(fault, phase, now) {
      const spec = schedule[faults.indexOf(fault)];
      const description = spec === undefined ? `${fault.name} ${fault.about}` : describeFault(spec);
      printOutsideRoles(now, "fault", `${phase}: ${description}`);
    },
    onMachine: (machine, change, now) => printOutsideRoles(now, machine, change),
  };
}

const addressWidth = 12;

const formatTime = (now: number): string => (now / 1_000).toFixed(3).padStart(12);

const effectIndent = " ".repeat(12 + 2 + addressWidth + 4);

/** Describes the step's event, and then each of its effects. */
function describeStep(step: Step, role: AnyRole): { text: string; subject: unknown }[] {
  const { event, effects } = step.by(role)!;
  return [
    { text: formatEvent(event as Event<AnyMessage, AnyMessage> | undefined, role), subject: event },
    ...(effects as readonly Effect<AnyMessage, AnyMessage>[])
      .filter((effect) => effect.kind !== "note" || effect.fact.kind === "console")
      .map((effect) => ({ text: formatEffect(effect, role), subject: effect })),
  ];
}

function formatEvent(
  event: Event<AnyMessage, AnyMessage> | Disconnect | undefined,
  role: AnyRole,
): string {
  if (event === undefined) return "starts";
  switch (event.kind) {
    case "message":
      return `${describeMessage(event.message, role)} from ${event.from}`;
    case "timer":
      return `timer ${event.timer}`;
    case "persisted":
      return `persisted ${describeMessage(event.record, role)}`;
    case "fetched":
      return `fetched page for ticket ${event.ticket}`;
    case "disconnect":
      return `connection to ${event.peer}: ${event.reason}`;
  }
}

export function formatEffect(effect: Effect<AnyMessage, AnyMessage>, role: AnyRole): string {
  switch (effect.kind) {
    case "send":
      return `send ${effect.to}: ${describeMessage(effect.message, role)}`;
    case "disconnect":
      return `disconnect from ${effect.peer}`;
    case "persist":
      return `persist ${describeMessage(effect.record, role)}`;
    case "checkpoint":
      return `write ${describeMessage(effect.record, role)}`;
    case "fetch":
      return `fetch page for ticket ${effect.ticket}`;
    case "set-timer": {
      const { timer, min, max } = effect;
      const span = min === max ? `${min / 1_000} ms` : `${min / 1_000} to ${max / 1_000} ms`;
      return `timer ${timer} in ${span}`;
    }
    case "cancel-timer":
      return `no timer ${effect.timer}`;
    case "mark":
      return `mark ${effect.name}`;
    case "note":
      return effect.fact.kind === "console"
        ? `console: ${(effect.fact as { readonly text?: string }).text}`
        : `note ${effect.fact.kind}`;
    case "host":
      return `host ${effect.role} ${effect.address}`;
    case "unhost":
      return `unhost ${effect.address}`;
  }
}

export const describeMessage = (item: AnyMessage, role: AnyRole): string =>
  role.describe?.(item) ?? describeAny(item);
