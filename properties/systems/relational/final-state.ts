import type { Operation } from "../../../sim/client/history.ts";
import { listenPerInstance } from "../../../sim/kernel/subscription.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import { recordAt, recordsBetween } from "../../../sim/parts/replication/replicated-log.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { WalRecord } from "../../../sim/systems/relational/log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import type { Step, World } from "../../contracts/property.ts";
import type { Recorder, SystemChecks } from "../../contracts/system-checks.ts";
import { toWalPosition } from "./log-positions.ts";

/** Returns the primary of the latest timeline. */
export const findFinalPrimary = (world: World): ServerState | undefined =>
  world
    .instancesOf(server)
    .map(({ state }) => state)
    .filter(({ primaryState }) => primaryState?.isOpen === true)
    .sort((one, other) => other.timeline - one.timeline)[0];

export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const primary = findFinalPrimary(world);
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

/** A commit takes effect between its log record and the time at which readers see it. */
interface CommitTimes {
  readonly logged: SimTime;
  visible?: SimTime;
}

/** For each run, the times of the commits of jobs, by log position. */
const jobCommitTimes = new WeakMap<World, Map<number, CommitTimes>>();

export function recordJobCommits(): Recorder {
  const times = new Map<number, CommitTimes>();
  const pending = new Set<WalRecord>();
  const onStep = (step: Step, world: World): void => {
    const state = step.by(server)!.actor.state;
    if (state.primaryState === undefined) return;
    const last = recordAt(state.wal.log, state.wal.log.last);
    if (last !== undefined && isJobCommit(last) && !times.has(toWalPosition(last))) {
      jobCommitTimes.set(world, times.set(toWalPosition(last), { logged: world.now }));
      pending.add(last);
    }
    for (const record of pending) {
      const isCommitting = state.primaryState.committing.some(({ lsn }) => lsn === record.lsn);
      if (isCommitting || record.timeline !== state.timeline) continue;
      times.get(toWalPosition(record))!.visible = world.now;
      pending.delete(record);
    }
  };
  return {
    feedsChecks: true,
    measures: () => ({}),
    observer: {
      watches: [server],
      onStep: listenPerInstance((first) =>
        first.by(server)!.actor.state.setup.jobs.length > 0 ? [{ onStep }] : [],
      ),
    },
  };
}

/** A commit that was not seen to finish may take effect at any later time. */
const toWrites = ({ request, changes }: WalRecord, times?: CommitTimes): Operation[] =>
  changes.map(({ key, value }) => ({
    request: request!,
    client: -1,
    process: "job",
    kind: value === undefined ? "delete" : "put",
    key,
    argument: value,
    phase: "service",
    invoked: times?.logged ?? (0 as SimTime),
    completed: times?.visible,
    outcome: times?.visible === undefined ? "info" : "ok",
    attempt: 0,
    retryOf: undefined,
    consistency: undefined,
    condition: undefined,
    result: undefined,
    version: undefined,
    units: undefined,
    error: undefined,
  }));
