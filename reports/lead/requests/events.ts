/** Finds a run's leaders and turning points. */

import type { StatusInterval } from "../../../properties/results/diagram-data.ts";
import type { CaseRecording, TurningPoint } from "../../../properties/results/run-result.ts";

/** Only a system with elections gives its statuses an `epoch`. */
export const isLeading = ({ look, epoch }: StatusInterval): boolean =>
  look === "serving" && epoch !== undefined;

/** A replica in a fleet is named "partition@machine". */
export const getMachine = (role: string): string => role.slice(role.indexOf("@") + 1);
export const getGroup = (role: string): string => role.slice(0, role.indexOf("@") + 1);

/** Returns the system's word for a leader if one of the machines hosted one just before `at`. */
export const findLeaderTitle = (
  { postures: statuses }: CaseRecording,
  machines: readonly string[],
  at: number,
): string | undefined =>
  statuses.find(
    (status) =>
      isLeading(status) &&
      status.from < at &&
      at <= status.until &&
      machines.includes(getMachine(status.role)),
  )?.as;

/** Lists the recorded turning points, and each time that another replica took over as leader. */
export function listTurningPoints(recording: CaseRecording): readonly TurningPoint[] {
  const leaders = new Map<string, StatusInterval>();
  const takeovers: TurningPoint[] = [];
  for (const status of recording.postures.filter(isLeading).sort((a, b) => a.from - b.from)) {
    const before = leaders.get(getGroup(status.role));
    if (before !== undefined && status.ballot <= before.ballot) continue;
    leaders.set(getGroup(status.role), status);
    if (before !== undefined && before.role !== status.role)
      takeovers.push({ at: status.from, text: `new ${status.as}` });
  }
  return [...takeovers, ...(recording.turningPoints ?? [])]
    .filter(({ at }) => at < recording.loadEnds)
    .sort((one, other) => one.at - other.at);
}
