/** Reads a role's status from `SystemChecks.status`. */

import type { AnyRole } from "../../sim/kernel/role.ts";
import type { System } from "../../sim/kernel/system.ts";
import { getSystemChecks, type RoleStatus } from "../contracts/system-checks.ts";
import type { StatusInterval } from "../results/diagram-data.ts";

export type Status = Omit<StatusInterval, "role" | "from" | "until">;

/**
 * The reader returns `previous` itself if the status is still the same, so that most steps allocate
 * nothing.
 */
export function createStatusReader(
  system: System,
): (role: AnyRole, state: unknown, previous?: Status) => Status | undefined {
  const { status, member } = getSystemChecks(system);
  return (role, state, previous) => {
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
