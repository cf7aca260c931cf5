/** Reads a role's status from either `SystemChecks.status` or the older `System.posture`. */

import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Deployment, System } from "../../sim/kernel/system.ts";
import { getSystemChecks, type RoleStatus } from "../contracts/system-checks.ts";
import type { StatusInterval } from "../results/diagram-data.ts";

export type Status = Omit<StatusInterval, "role" | "from" | "until">;

/**
 * The reader returns `previous` itself if the status is still the same, so that most steps allocate
 * nothing.
 */
export function createStatusReader(
  system: System,
  _deployment?: Deployment,
): (role: AnyRole, state: unknown, clock: number, previous?: Status) => Status | undefined {
  const { status, member } = getSystemChecks(system);
  const { posture } = system;
  if (posture !== undefined) {
    return (role, state, clock) => {
      const reported = posture(role, state, clock);
      return (
        reported && {
          ...reported,
          look: postureStyles[reported.as] ?? "standby",
          ...(reported.ballot > 0 && ballot),
        }
      );
    };
  }
  return (role, state, _clock, previous) => {
    const reported = status?.(role, state);
    if (reported === undefined) return undefined;
    if (previous !== undefined && isSame(previous, reported)) return previous;
    const group = role === member?.role ? member.group(state) : reported.group;
    return group ? { group, ...toTimelineStatus(reported) } : toTimelineStatus(reported);
  };
}

const isSame = (status: Status, { text, state, pattern, meaning, does, epoch }: RoleStatus) =>
  status.as === text &&
  status.ballot === (epoch?.number ?? 0) &&
  status.look === (pattern ?? state) &&
  status.meaning === meaning &&
  status.does === does &&
  status.epoch === epoch?.name &&
  status.label === (epoch?.text ?? "");

const toTimelineStatus = ({ text, state, pattern, meaning, does, epoch }: RoleStatus): Status => ({
  as: text,
  look: pattern ?? state,
  ...(meaning !== undefined && { meaning }),
  ...(does !== undefined && { does }),
  ...(epoch !== undefined && { epoch: epoch.name }),
  ballot: epoch?.number ?? 0,
  label: epoch?.text ?? "",
});

const ballot = { epoch: "ballot" };

/**
 * Maps the statuses of `System.posture`, which programs written for version 0.1 implement, to
 * timeline styles.
 */
const postureStyles: Readonly<Record<string, Status["look"]>> = {
  leader: "serving",
  serving: "serving",
  waiting: "striped",
  candidate: "electing",
  asking: "dashed",
  recovering: "recovering",
};
