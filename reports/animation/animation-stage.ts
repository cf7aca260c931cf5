/** Draws an animation (a `Animation`) as one animated SVG image, and each of its steps as a still image. */

import type { Animation, AnimationStep } from "../../properties/results/animation.ts";
import { instantText } from "../../sim/parts/text/number-text.ts";
import { measureText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";
import { getRemainingLease, isReplica, listRolePeriods } from "./animation-labels.ts";
import {
  type AnimationLayout,
  layOutAnimation,
  layOutForPhone,
  type RolePosition,
  replicaRadius,
} from "./animation-layout.ts";
import { drawMessageArrows } from "./animation-messages.ts";
import {
  drawBox,
  drawLeaseRing,
  drawLog,
  drawReplica,
  getLongestLease,
  leaseRingLength,
  listBallots,
} from "./animation-roles.ts";
import { type AnimationSheet, createAnimationSheet } from "./animation-sheet.ts";
import type { AnimationTimes, StepTimes } from "./animation-times.ts";
import { computeAnimationTimes, findKeyStep, isWait } from "./animation-times.ts";

interface DrawingContext {
  readonly animation: Animation;
  readonly times: AnimationTimes;
  readonly layout: AnimationLayout;
  readonly sheet: AnimationSheet;
  readonly ballots: readonly number[];
}

/**
 * Returns the `body` of an SVG element, together with its times, layout and style sheet.
 * @param classPrefix must be unique on the page
 */
export function drawAnimationStage(
  animation: Animation,
  classPrefix: string,
): DrawingContext & { readonly body: Markup } {
  const times = computeAnimationTimes(animation);
  const layout = layOutAnimation(animation);
  const stillTime = times.steps[findKeyStep(animation)]!.frame;
  const sheet = createAnimationSheet(classPrefix, times.length, stillTime);
  const drawing = { animation, times, layout, sheet, ballots: listBallots(animation) };
  return { ...drawing, body: drawSteps(drawing) };
}

const drawSteps = (drawing: DrawingContext): Markup =>
  markup`${drawZones(drawing.layout)}${drawNetworkPartitions(drawing)}${drawing.animation.steps.map((step, index) => drawStep(step, index, drawing))}${drawReplicas(drawing)}`;

/** Draws the same animation for a narrow screen, and adds its rules to the same style sheet. */
export function drawPhoneStage(drawing: DrawingContext): Markup {
  const layout = layOutForPhone(drawing.animation);
  return markup`<svg class="film-narrow" viewBox="0 0 ${layout.width} ${layout.height}">${drawSteps({ ...drawing, layout })}</svg>`;
}

/** Draws each state of a replica and its log once, for as long as it lasts. */
function drawReplicas({ animation, layout, sheet, times, ballots }: DrawingContext): Markup[] {
  const drawStates = (list: (step: AnimationStep) => readonly (readonly [number, Markup])[]) =>
    animation.steps
      .flatMap((step, index) => {
        const { from, toPlaybackTime } = times.steps[index]!;
        return list(step).map(([at, shape]) => ({
          shape,
          from: at <= step.from ? from : toPlaybackTime(at),
        }));
      })
      .filter(({ shape }, index, all) => shape.markup !== all[index - 1]?.shape.markup)
      .map(
        ({ shape, from }, index, all) =>
          markup`<g class="${sheet.createVisibilityClass(from, all[index + 1]?.from ?? times.length)}">${shape}</g>`,
      );
  return [...layout.steps[0]!.values()]
    .filter(({ role }) => isReplica(role))
    .flatMap((position) => {
      const { role } = position;
      const circles = drawStates((step) => {
        const hasLease = getRemainingLease(animation, role.role, step.from) > 0;
        return listRolePeriods(role, animation, step).map((period) => [
          period.from,
          drawReplica(position, period, { ballots, hasLease }),
        ]);
      });
      const logs = drawStates((step) =>
        listLogs(animation, role.role, step).map((log) => [
          log.at,
          drawLog(position, log, ballots),
        ]),
      );
      return [...circles, ...logs];
    });
}

/** Lists a replica's log at the start of the step, and after each change during it. */
const listLogs = ({ logs = [] }: Animation, role: string, { from, until }: AnimationStep) =>
  logs
    .filter((log) => log.role === role && log.at <= until)
    .filter(
      ({ at }, index, all) => (all[index + 1]?.at ?? Number.POSITIVE_INFINITY) > Math.max(at, from),
    );

/** Draws an invisible shape over each replica, which a page can make clickable. */
export const drawNodeTargets = ({ steps: [positions] }: AnimationLayout): readonly Markup[] =>
  [...(positions?.values() ?? [])].flatMap(({ x, y, role: { role, machine, zone, part } }) =>
    isReplica({ part })
      ? markup`<circle class="film-node" data-role="${role}" data-machine="${machine}" data-zone="${zone}" data-part="${part}" cx="${x}" cy="${y}" r="${replicaRadius + 4}"><title>${role}${!role.endsWith(machine) && ` on ${machine}`}</title></circle>`
      : [],
  );

const drawZones = ({ zones }: AnimationLayout): Markup =>
  markup`${zones.map(({ zone, left, width, top, height }) => markup`<rect class="film-zone" data-zone="${zone}" x="${left}" y="${top}" width="${width}" height="${height}" rx="8"/><text class="film-zone-name" x="${left + 10}" y="${top + 20}">zone ${zone}</text>`)}`;

export function listLegendLines({
  item,
  copies,
  leases,
  logs,
  statuses,
}: Animation): readonly string[] {
  const name = item !== undefined && measureText(item, { size: 12 }) < 200 ? item : "the item";
  const epoch = statuses.find((status) => status.epoch)?.epoch ?? "leader";
  const values =
    item !== undefined && copies.length > 0
      ? `Each circle shows that node's value of ${name}. `
      : "";
  return [
    `${values}${leases.length > 0 ? "An amber ring is the time left on a leader's lease. " : ""}`,
    logs
      ? `Boxes are the newest log entries, colored by ${epoch}: dashed until on disk, and filled up to the commit point ▾.`
      : "",
  ];
}

function drawNetworkPartitions({
  animation,
  layout,
  sheet,
  times,
}: DrawingContext): readonly Markup[] {
  return animation.cuts.flatMap((partition) => {
    const lines = drawPartition(layout, partition.groups);
    return animation.steps.flatMap((step, index) => {
      const { from, until, toPlaybackTime } = times.steps[index]!;
      if (partition.from > step.until || partition.until <= step.from) return [];
      const visibilityClass = sheet.createVisibilityClass(
        partition.from <= step.from ? from : toPlaybackTime(partition.from),
        until,
      );
      return markup`<g class="${visibilityClass}">${lines}</g>`;
    });
  });
}

/** Draws a line between the zones that a network partition separates, or frames isolated replicas. */
function drawPartition(
  { zones, steps }: AnimationLayout,
  groups: readonly (readonly string[])[],
): readonly Markup[] {
  const sides = zones.map(({ roles }) =>
    groups.findIndex((group) => roles.every((role) => group.includes(role))),
  );
  // Two lines around the middle zone would suggest three sides.
  const inner = zones.filter((_, index) => sides[index] !== sides[0]);
  if (inner.length === 1 && sides[0] === sides.at(-1) && !sides.includes(-1))
    return inner.map(
      ({ left, top, width, height }) =>
        markup`<rect class="film-cut" x="${left + 2}" y="${top + 2}" width="${width - 4}" height="${height - 4}" rx="8"/>`,
    );
  const lines = zones.flatMap(({ left, top, height, width }, index) => {
    const [one = -1, other] = [sides[index - 1], sides[index]];
    if (one === -1 || other === -1 || one === other) return [];
    return markup`<path class="film-cut" d="M${left === 0 ? markup`0 ${top - 3}h${width}` : markup`${left - 3} ${top}v${height}`}"/>`;
  });
  const [minority = []] = groups.toSorted((one, other) => one.length - other.length);
  if (lines.length > 0) return lines;
  return [...steps[0]!.values()]
    .filter(({ role }) => isReplica(role) && minority.includes(role.role))
    .map(
      ({ x, y, width }) =>
        markup`<rect class="film-cut" x="${x - width / 2 - 1}" y="${y - 71}" width="${width + 2}" height="144" rx="8"/>`,
    );
}

function drawStep(step: AnimationStep, index: number, drawing: DrawingContext): Markup {
  const { animation, layout, sheet } = drawing;
  const [times, positions] = [drawing.times.steps[index]!, layout.steps[index]!];
  const replicas = [...positions.values()].filter(({ role }) => isReplica(role));
  const boxes = [...positions.values()].filter(({ role }) => !isReplica(role)).map(drawBox);
  const arrows = drawMessageArrows(animation, step, positions, layout).map((arrow) => {
    const { sentAt, arrivedAt, group = "" } = arrow.message;
    const [from, until] = [times.toPlaybackTime(sentAt), times.toPlaybackTime(arrivedAt)];
    const visibilityClass = sheet.createVisibilityClass(from, times.until);
    const dot = markup`<circle class="film-message ${group} ${sheet.createMotionClass(from, until, arrow.points)}" r="6"/>`;
    return {
      back: markup`<g class="film-arrow ${group} ${visibilityClass}">${arrow.line}</g>`,
      front: markup`${dot}${arrow.label && markup`<g class="${visibilityClass}">${arrow.label}</g>`}`,
    };
  });
  const leases = replicas.map((position) => drawLease(position, step, times, drawing));
  return markup`${arrows.map(({ back }) => back)}<g class="${sheet.createVisibilityClass(times.from, times.until)}">${boxes}</g>${leases}${arrows.map(({ front }) => front)}
`;
}

/** Draws a shrinking ring if the replica holds a lease at the start of the step. */
function drawLease(
  position: RolePosition,
  step: AnimationStep,
  times: StepTimes,
  { animation, sheet }: DrawingContext,
): Markup | undefined {
  const leaseAtStart = getRemainingLease(animation, position.role.role, step.from);
  const leaseAtEnd = getRemainingLease(animation, position.role.role, step.until);
  if (leaseAtStart === 0) return undefined;
  const longest = getLongestLease(animation);
  const expiresAt = times.toPlaybackTime(step.from + leaseAtStart);
  const shares = [leaseAtStart / longest, leaseAtEnd / longest] as const;
  const ringClass = sheet.createRingClass(
    times.toPlaybackTime(step.from),
    expiresAt,
    shares,
    leaseRingLength,
  );
  const visibilityClass = sheet.createVisibilityClass(
    times.from,
    leaseAtEnd === 0 ? expiresAt : times.until,
  );
  const ring = drawLeaseRing(position, leaseAtStart, markup` class="film-lease ${ringClass}"`);
  return markup`<g class="${visibilityClass}">${ring}</g>`;
}

/** Shows the simulated time at each event. On a page, the player does this. */
export function drawClock(
  { instants, from, until }: StepTimes,
  { sheet, layout }: Pick<DrawingContext, "sheet" | "layout">,
): readonly Markup[] {
  return instants.map(([at, playbackTime], index) => {
    const visibilityClass = sheet.createVisibilityClass(
      index === 0 ? from : playbackTime,
      instants[index + 1]?.[1] ?? until,
    );
    return markup`<text class="film-clock ${visibilityClass}" x="${layout.width}" y="${layout.height + 16}">simulated time ${instantText(at, 6)}</text>`;
  });
}

/** Draws one step with all of its events at once. */
export function drawAnimationStill(
  animation: Animation,
  index: number,
  layout: AnimationLayout,
): Markup {
  const [step, positions] = [animation.steps[index]!, layout.steps[index]!];
  const ballots = listBallots(animation);
  const roles = [...positions.values()].map((position) => {
    if (!isReplica(position.role)) return drawBox(position);
    const lease = getRemainingLease(animation, position.role.role, step.from);
    const ring = markup` class="film-lease" stroke-dasharray="${(lease / getLongestLease(animation)) * leaseRingLength} ${leaseRingLength}"`;
    const period = listRolePeriods(position.role, animation, step).at(isWait(step) ? 0 : -1)!;
    const log = listLogs(animation, position.role.role, step).at(isWait(step) ? 0 : -1);
    return markup`${log && drawLog(position, log, ballots)}${lease > 0 && drawLeaseRing(position, lease, ring)}${drawReplica(position, period, { ballots, hasLease: lease > 0 })}`;
  });
  const partitionLines = animation.cuts
    .filter(({ from, until }) => from <= step.until && until > step.from)
    .flatMap(({ groups }) => drawPartition(layout, groups));
  const arrows = isWait(step) ? [] : drawMessageArrows(animation, step, positions, layout);
  const lines = arrows.map(
    ({ message, line }) => markup`<g class="film-arrow ${message.group ?? ""}">${line}</g>`,
  );
  return markup`<svg viewBox="0 0 ${layout.width} ${layout.height}" role="img" aria-label="${step.text}">${drawZones(layout)}${partitionLines}${lines}${roles}${arrows.map(({ label }) => label)}</svg>`;
}
