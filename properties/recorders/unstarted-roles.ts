/** A lazy role belongs to the deployment from time 0, but has no status before its first message. */

import type { MachineChange } from "../../sim/kernel/observer.ts";
import type { Deployment } from "../../sim/kernel/system.ts";
import type { StatusInterval } from "../results/diagram-data.ts";
import type { Status } from "./role-status.ts";

/** A period in which a machine was down or paused. */
interface Stop {
  readonly look: "down" | "paused";
  readonly from: number;
  until: number;
}

export class UnstartedRoles {
  private readonly stops = new Map<string, Stop[]>();
  private readonly initial = new Map<string, Status | undefined>();

  onStart(role: string, status: Status | undefined): void {
    if (!this.initial.has(role)) this.initial.set(role, status);
  }

  onMachine(name: string, change: MachineChange, now: number): void {
    if (change === "wipe") return;
    const stops = this.stops.get(name) ?? [];
    this.stops.set(name, stops);
    const last = stops.at(-1);
    if (last) last.until = Math.min(last.until, now);
    if (change === "crash" || change === "pause")
      stops.push({ look: change === "crash" ? "down" : "paused", from: now, until: Infinity });
  }

  /** Adds each role's statuses before its start. Those of one role must be in order of time. */
  complete(statuses: readonly StatusInterval[], { placements }: Deployment): StatusInterval[] {
    const machines = new Map<string, string>(
      placements.flatMap(({ address, machine, lazy }) => (lazy ? [[address, machine]] : [])),
    );
    return statuses.flatMap((status) => {
      const stops = this.stops.get(machines.get(status.role) ?? "") ?? [];
      const initial = this.initial.get(status.role);
      if (!machines.delete(status.role) || initial === undefined) return status;
      const earlier = stops.filter(({ until }) => until <= status.from);
      return extendToStart(status, initial, earlier);
    });
  }
}

function extendToStart(first: StatusInterval, initial: Status, stops: readonly Stop[]) {
  const { role } = first;
  const { meaning: _, ...unexplained } = initial;
  const listIdle = (from: number, until: number) => [{ role, ...initial, from, until }];
  // After a crash, a role may start with another status than it would have had before.
  const lastCrash = stops.findLastIndex(({ look }) => look === "down");
  const earlier = stops.flatMap((stop, index): StatusInterval[] => [
    ...(index > lastCrash ? listIdle(stops[index - 1]?.until ?? 0, stop.from) : []),
    { role, ...unexplained, ...stop, as: stop.look },
  ]);
  const from = stops.at(-1)?.until ?? 0;
  return first.as === initial.as || from === first.from
    ? [...earlier, { ...first, from }]
    : [...earlier, ...listIdle(from, first.from), first];
}
