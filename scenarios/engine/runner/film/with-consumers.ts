import { countText, lengthText } from "../../../../properties/number-text.ts";
import type { ConsumerProgress, Film, StatusInterval } from "../../../../properties/result.ts";
import type { Assembled } from "../assemble.ts";

/** With more of them the film is about something else. */
const most = 2;

/** Consumers of the stream stand beside the copies: how much they have read, and what waits for them. */
export function withConsumers(
  film: Film,
  consumers: readonly ConsumerProgress[] | undefined,
  { deployment }: Pick<Assembled, "deployment">,
): Film {
  if (consumers === undefined || consumers.length > most) return film;
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const names = new Set(consumers.map(({ role }) => role));
  const instants = film.steps.flatMap(({ from, until }) => [from, until]);
  const seen = consumers.flatMap((consumer) => instants.map((at) => progressAt(consumer, at)));
  const inOrder = seen.sort((one, other) => one.status.from - other.status.from);
  return {
    ...film,
    roles: [
      ...film.roles.filter(({ role }) => !names.has(role)),
      ...consumers.map(({ role, machine }) => ({
        role,
        machine,
        zone: zones.get(machine) ?? "",
        part: "keeper" as const,
      })),
    ],
    statuses: [...film.statuses, ...inOrder.map(({ status }) => status)],
    copies: [
      ...film.copies,
      ...inOrder.map(({ status: { from, role }, read }) => ({ at: from, role, text: read })),
    ].sort((one, other) => one.at - other.at),
  };
}

function progressAt(
  { role, steps, down }: ConsumerProgress,
  at: number,
): { readonly status: StatusInterval; readonly read: string } {
  const { read = 0, waitingSince } = steps.findLast((step) => step.at <= at) ?? {};
  const waits =
    waitingSince === undefined
      ? "none unread"
      : `oldest unread: ${lengthText(Math.max(at - waitingSince, 0))}`;
  const isDown = down.some(
    ({ from, until = Number.POSITIVE_INFINITY }) => from <= at && at < until,
  );
  const now = isDown
    ? ({ as: "down", look: "down" } as const)
    : ({ as: waits, look: "standby" } as const);
  const status = { role, from: at, until: at, ...now, ballot: 0, label: "" };
  return { status, read: `${countText(read)} read` };
}
