/** From the steps that were chosen to the film that a report draws. */

import { lengthText } from "../../../../properties/number-text.ts";
import {
  type FilmRecorder,
  messageName,
  recordFilm,
} from "../../../../properties/recorders/film-recorder.ts";
import type {
  CopyRead,
  CutSeen,
  Film,
  FilmRole,
  FilmStep,
  PropertyResult,
} from "../../../../properties/result.ts";
import { describeFault } from "../../../../sim/faults/describe-fault.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import type { Assembled } from "../assemble.ts";
import { bandsOf } from "../bands.ts";
import { everyday } from "./everyday.ts";
import { failOver } from "./fail-over.ts";
import type { FaultSeen, PlannedStep, SeenRun, Storyline } from "./storyline.ts";
import { violation } from "./violation.ts";

export interface FilmPlan {
  readonly recorder: FilmRecorder;
  /** The run has to be watched again up to here. */
  readonly until: number;
  film(): Film;
}

/** Before the first step, so that copies are known when it begins, µs. */
const lead = 100_000;

/** An index may be so far behind its table, and the film still waits for it, µs. */
const mostCarrying = 1_000_000;

/** Undefined: nothing in this run makes a film. */
export function planFilm(
  seen: Omit<SeenRun, "faults">,
  properties: readonly PropertyResult[],
  assembled: Assembled,
): FilmPlan | undefined {
  const run = { ...seen, faults: faultsIn(assembled) };
  const storyline = violation(run, properties) ?? failOver(run) ?? everyday(run);
  if (storyline === undefined) return undefined;
  const { steps, item } = storyline;
  const from = Math.min(...steps.map((step) => step.from)) - lead;
  const written = storyline.about === "requests" ? steps[0]!.from : undefined;
  const last = Math.max(...steps.map((step) => step.until)) + mostFollowing;
  const until = written === undefined ? last : Math.max(last, written + mostCarrying);
  const messages = new Set(steps.flatMap((step) => step.messages.map(nameOf)));
  const wanted = {
    from,
    until,
    messages,
    ...(item && { item }),
    ...(written !== undefined && { after: written }),
  };
  const recorder = recordFilm(wanted, assembled.system, assembled.placements);
  return { recorder, until, film: () => filmOf(storyline, recorder, run, assembled) };
}

const nameOf = ({ event, time, peer = "", role = "", label }: TraceRecord): string =>
  messageName(event, time, peer, role, label);

function filmOf(
  { about, title, steps, item }: Storyline,
  { copies, leases, messages, carried }: FilmRecorder,
  { statuses }: SeenRun,
  assembled: Assembled,
): Film {
  const planned = steps.map(
    ({ messages: wanted, ...step }: PlannedStep, index): FilmStep => ({
      ...step,
      until: followed(step.until, steps[index + 1]?.from, copies),
      messages: wanted.flatMap((each) => messages.get(nameOf(each)) ?? []),
    }),
  );
  const drawn = [...planned, ...carriedStep(planned[0]!, carried)].sort(
    (one, other) => one.from - other.from,
  );
  const roles = rolesIn(drawn, { copies, statuses }, assembled);
  const names = new Set(roles.map(({ role }) => role));
  const [first, last] = [drawn[0]!.from, drawn.at(-1)!.until];
  return {
    about,
    title,
    steps: drawn,
    roles,
    ...(item && { item: item.key }),
    statuses: statuses.filter(
      ({ role, from, until }) => names.has(role) && from <= last && until >= first,
    ),
    copies: withinSteps(copies, drawn),
    leases: withinSteps(leases, drawn),
    cuts: cutsIn(roles, assembled),
  };
}

/** What becomes of a write after its client has been answered. */
function carriedStep(
  { from: asked }: FilmStep,
  messages: FilmRecorder["carried"],
): readonly FilmStep[] {
  const last = messages.at(-1);
  if (last === undefined) return [];
  const text = `The write is taken on to ${last.to}, which gets it ${lengthText(last.arrivedAt - asked)} after the client asked for it.`;
  const name = messages[0]!.kind.replaceAll("-", " ");
  return [{ name, text, from: messages[0]!.sentAt, until: last.arrivedAt, messages, requests: [] }];
}

/** With what they are to be read as in sentences. */
function faultsIn({ faults, schedule, phases }: Assembled): readonly FaultSeen[] {
  const described = faults.map((fault, index) => [fault, describeFault(schedule[index]!)] as const);
  return described
    .flatMap(([fault, words]) =>
      bandsOf([fault], phases.loadEnds).map((band) => ({ ...band, words })),
    )
    .sort((one, other) => one.from - other.from);
}

/** What changed during a step, and for each role what was so when it began. */
function withinSteps<Seen extends { readonly at: number; readonly role: string }>(
  seen: readonly Seen[],
  steps: readonly FilmStep[],
): readonly Seen[] {
  const needed = new Set<Seen>();
  for (const { from, until } of steps) {
    const before = new Map<string, Seen>();
    for (const each of seen) {
      if (each.at <= from) before.set(each.role, each);
      else if (each.at <= until) needed.add(each);
    }
    for (const each of before.values()) needed.add(each);
  }
  return seen.filter((each) => needed.has(each));
}

/** The other copies of an item follow a little later than the answer to its write, µs. */
const mostFollowing = 3_000;

function followed(until: number, next: number | undefined, copies: readonly CopyRead[]): number {
  const end = Math.min(next ?? Number.POSITIVE_INFINITY, until + mostFollowing);
  return Math.max(until, ...copies.flatMap(({ at }) => (at > until && at < end ? [at] : [])));
}

/** With more of them than this, those that have no copy are left out. */
const mostStanding = 6;
const mostKeepers = 9;

function keepersIn(
  copies: readonly CopyRead[],
  standing: ReadonlySet<string>,
): ReadonlySet<string> {
  return new Set([
    ...copies.map(({ role }) => role),
    ...(standing.size > mostStanding ? [] : standing),
  ]);
}

function rolesIn(
  steps: readonly FilmStep[],
  { copies, statuses }: Pick<Film, "copies" | "statuses">,
  { placements, deployment, clientGroups }: Assembled,
): readonly FilmRole[] {
  const told = steps.flatMap(({ messages }) => messages.flatMap(({ from, to }) => [from, to]));
  const standing = new Set(statuses.map(({ role }) => role));
  const all = keepersIn(copies, standing);
  const having = new Set(copies.flatMap(({ role, text }) => (text === "nothing" ? [] : [role])));
  // Of very many, those that have it, or are told of it.
  const keepers =
    all.size <= mostKeepers
      ? all
      : new Set([...all].filter((role) => having.has(role) || told.includes(role)));
  const taking = new Set([...keepers, ...told]);
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const clients = new Set(
    clientGroups.flatMap((group) => group.clients.map(({ address }) => address as string)),
  );
  return placements
    .filter(({ address }) => taking.has(address))
    .map(({ address, machine }) => ({
      role: address,
      machine,
      zone: zones.get(machine) ?? "",
      part: clients.has(address)
        ? "client"
        : keepers.has(address) || standing.has(address)
          ? "keeper"
          : "between",
    }));
}

/** Places of a cut are zones or machines; a machine named by itself leaves the group of its zone. */
function cutsIn(roles: readonly FilmRole[], { schedule, phases }: Assembled): readonly CutSeen[] {
  return schedule.flatMap((spec) => {
    if (spec.kind !== "cut" || spec.from >= phases.loadEnds) return [];
    const { groups, from } = spec;
    const sideOf = ({ machine, zone }: FilmRole): number => {
      const own = groups.findIndex((group) => group.includes(machine));
      return own === -1 ? groups.findIndex((group) => group.includes(zone)) : own;
    };
    const sides = groups.map((_, side) =>
      roles.filter((role) => sideOf(role) === side).map(({ role }) => role),
    );
    return [{ from, until: Math.min(spec.until, phases.loadEnds), groups: sides }];
  });
}
