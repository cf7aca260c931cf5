import type { Operation } from "../../sim/client/history.ts";
import { itemName } from "../../sim/client/item-key.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { recordAt, recordsBetween } from "../../sim/parts/replicated-log.ts";
import type { WalRecord } from "../../sim/systems/relational/log.ts";
import { server } from "../../sim/systems/relational/server.ts";
import type { World } from "../property.ts";
import type { Recorder, SystemChecks } from "../system-checks.ts";
import { toWalPosition } from "./log-positions.ts";

/** Reads each row from the primary of the latest timeline. */
export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const [primary] = world
    .playing(server)
    .map(({ state }) => state)
    .filter(({ leading }) => leading?.isOpen === true)
    .sort((one, other) => other.timeline - one.timeline);
  if (primary === undefined) return { read: () => [], ignoresTokens: true };
  const { database, wal, setup } = primary;
  const { rows } = database;
  const jobCommits = setup.jobs.length === 0 ? [] : recordsBetween(wal.log, 1, wal.log.last);
  return {
    read: (item) => [rows.get(itemName(item))?.value],
    ignoresTokens: true,
    serviceWrites: jobCommits
      .filter(isJobCommit)
      .flatMap((record) => toWrites(record, jobCommitTimes.get(world)?.get(toWalPosition(record)))),
  };
};

/** Scheduled jobs have negative request IDs. */
const isJobCommit = ({ request }: WalRecord): boolean => request !== undefined && request < 0;

/** For each run, the times at which jobs committed, by log position. */
const jobCommitTimes = new WeakMap<World, Map<number, SimTime>>();

export function recordJobCommits(): Recorder {
  const times = new Map<number, SimTime>();
  return {
    measures: () => ({}),
    observer: {
      watches: [server],
      onStep(step, world) {
        const state = step.by(server)?.who.state;
        if (state === undefined || state.setup.jobs.length === 0) return;
        const record = recordAt(state.wal.log, state.wal.log.last);
        if (record === undefined || !isJobCommit(record) || times.has(toWalPosition(record)))
          return;
        jobCommitTimes.set(world, times.set(toWalPosition(record), world.now));
      },
    },
  };
}

/** If the time of the commit is unknown, its writes may have taken effect at any time. */
const toWrites = ({ request, changes }: WalRecord, at: SimTime | undefined): Operation[] =>
  changes.map(({ key, value }) => ({
    request: request!,
    client: -1,
    process: "job",
    kind: value === undefined ? "delete" : "put",
    key,
    argument: value,
    phase: "service",
    invoked: at ?? (0 as SimTime),
    completed: at,
    outcome: at === undefined ? "info" : "ok",
    attempt: 0,
    retryOf: undefined,
    consistency: undefined,
    condition: undefined,
    result: undefined,
    version: undefined,
    units: undefined,
    error: undefined,
  }));
