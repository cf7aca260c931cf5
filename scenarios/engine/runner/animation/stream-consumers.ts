import type { Animation } from "../../../../properties/results/animation.ts";
import type { StatusInterval } from "../../../../properties/results/diagram-data.ts";
import type { ConsumerProgress } from "../../../../properties/results/recorded-timelines.ts";
import { countText, lengthText } from "../../../../sim/parts/text/number-text.ts";
import type { Assembled } from "../prepare/assemble.ts";

/** With more consumers than this, none are shown, because they would dominate the animation. */
const maxConsumers = 2;

/**
 * Adds stream consumers to the animation, showing how many records each has read and the age of its
 * backlog. They are drawn like replicas (the "keeper" part), with the read count in place of an
 * item's value (`copies`).
 */
export function withConsumers(
  animation: Animation,
  consumers: readonly ConsumerProgress[] | undefined,
  { deployment }: Pick<Assembled, "deployment">,
): Animation {
  if (consumers === undefined || consumers.length > maxConsumers) return animation;
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const names = new Set(consumers.map(({ role }) => role));
  const instants = animation.steps.flatMap(({ from, until }) => [from, until]);
  const samples = consumers.flatMap((consumer) =>
    instants.map((at) => sampleProgress(consumer, at)),
  );
  const inOrder = samples.sort((one, other) => one.status.from - other.status.from);
  return {
    ...animation,
    roles: [
      ...animation.roles.filter(({ role }) => !names.has(role)),
      ...consumers.map(({ role, machine }) => ({
        role,
        machine,
        zone: zones.get(machine) ?? "",
        part: "keeper" as const,
        label: "stream consumer",
      })),
    ],
    statuses: [...animation.statuses, ...inOrder.map(({ status }) => status)],
    copies: [
      ...animation.copies,
      ...inOrder.map(({ status: { from, role }, read }) => ({ at: from, role, text: read })),
    ].sort((one, other) => one.at - other.at),
  };
}

function sampleProgress(
  { role, steps, down }: ConsumerProgress,
  at: number,
): { readonly status: StatusInterval; readonly read: string } {
  const { read = 0, waitingSince } = steps.findLast((step) => step.at <= at) ?? {};
  const backlogText =
    waitingSince === undefined
      ? "no unread records"
      : `oldest unread: ${lengthText(Math.max(at - waitingSince, 0))}`;
  const isDown = down.some(
    ({ from, until = Number.POSITIVE_INFINITY }) => from <= at && at < until,
  );
  const appearance = isDown
    ? ({ as: "down", look: "down" } as const)
    : ({ as: backlogText, look: "standby" } as const);
  const status = { role, from: at, until: at, ...appearance, ballot: 0, label: "" };
  return { status, read: `${countText(read)} read` };
}
