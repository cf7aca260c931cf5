/**
 * Records each replica's status over time, and the times of notable coverage marks, which are named
 * events that roles report. A status has a name (`as`) and a drawing style (`look`).
 */

import type { Observer, RoleView, Step, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Deployment, System } from "../../sim/kernel/system.ts";
import type { StatusInterval } from "../result.ts";
import { getSystemChecks } from "../system-checks.ts";
import { createStatusReader } from "./role-status.ts";

export interface StatusRecorder {
  readonly observer: Observer;
  statuses(until: number): readonly StatusInterval[];
  readonly marks: readonly { readonly name: string; readonly at: number; readonly role: string }[];
}

type CurrentStatus = Omit<StatusInterval, "until">;

/** Marks that occur with every request are useless as highlights. */
const frequentMarks = new Set(["write-acknowledged", "request-refused", "records-sent-again"]);
/**
 * The limit applies per mark name, so that thousands of throttling marks cannot hide the mark of a
 * split.
 */
const maxMarksPerName = 500;

export function recordStatuses(system: System, deployment: Deployment): StatusRecorder {
  const readStatus = createStatusReader(system, deployment);
  const roles = [...new Set(deployment.placements.map(({ role }) => role))];
  // Copy only the addresses, so that the placements' initial disk contents are not retained.
  const hosts = deployment.placements.map((each) => ({ role: each.address, on: each.machine }));
  const finished: StatusInterval[] = [];
  const current = new Map<string, CurrentStatus>();
  const marks: { name: string; at: number; role: string }[] = [];
  const markCounts = new Map<string, number>();
  const setStatus = (now: CurrentStatus): void => {
    const before = current.get(now.role);
    if (before !== undefined && before.as === now.as && before.ballot === now.ballot) return;
    if (before !== undefined && now.from > before.from)
      finished.push({ ...before, until: now.from });
    current.set(now.role, now);
  };
  const leases = watchLeases(system, current, setStatus);
  const setMachineStatus = (name: string, as: "down" | "paused", from: number): void => {
    for (const { role, on } of hosts) {
      const before = current.get(role);
      if (on === name && before !== undefined)
        setStatus({ ...withoutLegend(before), as, look: as, from });
    }
  };
  return {
    marks,
    observer: {
      onStep: (step, world) => {
        const seen = readStepStatus(step, roles, readStatus);
        leases.look(world);
        if (seen !== undefined) leases.note({ ...seen, from: world.now }, step.who, world);
      },
      onMark(from, name, now) {
        const before = markCounts.get(name) ?? 0;
        if (frequentMarks.has(name) || before >= maxMarksPerName) return;
        markCounts.set(name, before + 1);
        marks.push({ name, at: now, role: from });
      },
      onMachine(name, what, now) {
        // After a pause, the role's next step restores its status.
        if (what === "crash") setMachineStatus(name, "down", now);
        else if (what === "pause") setMachineStatus(name, "paused", now);
      },
    },
    statuses: (until) => [...finished, ...[...current.values()].map((now) => ({ ...now, until }))],
  };
}

/** Drops the legend entry, which described the previous status. */
const withoutLegend = ({ meaning: _, ...rest }: CurrentStatus): Omit<CurrentStatus, "meaning"> =>
  rest;

/** The status of a leader whose lease has expired or was released. */
const leaseOver = {
  as: "lease over",
  look: "underlined",
  meaning: "leader whose lease has expired: cannot serve requests",
} as const;

/**
 * A lease can expire while its leader takes no step, so leaders' clocks are checked after every
 * step of any role.
 */
function watchLeases(
  system: System,
  current: ReadonlyMap<string, CurrentStatus>,
  setStatus: (now: CurrentStatus) => void,
) {
  const { servesUntil } = getSystemChecks(system);
  const leaders = new Map<
    string,
    { readonly now: CurrentStatus; readonly who: RoleView<unknown, unknown>; until: number }
  >();
  let seen = 0;
  return {
    /** Records a role's status after one of its steps. */
    note(now: CurrentStatus, who: RoleView<unknown, unknown>, world: World): void {
      if (now.look !== "serving" || servesUntil === undefined) {
        leaders.delete(now.role);
        return setStatus(now);
      }
      const until = servesUntil(who, world) ?? Number.NEGATIVE_INFINITY;
      leaders.set(now.role, { now, who, until });
      setStatus(until > who.clock ? now : { ...now, ...leaseOver });
    },
    // Updates the status of every leader whose lease has expired or been renewed.
    look(world: World): void {
      for (const [role, leader] of leaders) {
        const before = current.get(role);
        const { who } = leader;
        if (before?.look !== "serving" && before?.as !== leaseOver.as) continue;
        if (before.look === "serving" && who.clock < leader.until) continue;
        leader.until = servesUntil?.(who, world) ?? Number.NEGATIVE_INFINITY;
        const timeSinceExpiry = who.clock - leader.until;
        if (timeSinceExpiry < 0) setStatus({ ...leader.now, from: world.now });
        else
          setStatus({ ...before, ...leaseOver, from: Math.max(seen, world.now - timeSinceExpiry) });
      }
      seen = world.now;
    },
  };
}

function readStepStatus(
  step: Step,
  roles: readonly AnyRole[],
  readStatus: ReturnType<typeof createStatusReader>,
): Omit<CurrentStatus, "from"> | undefined {
  for (const role of roles) {
    const move = step.by(role);
    if (move === undefined) continue;
    const { address, state, clock } = move.who;
    const status = readStatus(role, state, clock);
    return status === undefined ? undefined : { role: address, ...status };
  }
  return undefined;
}
