import { setTimeout as wait } from "node:timers/promises";
import type { Worker } from "bullmq";
import type { Redis } from "ioredis";
import type { Io } from "../../../io.ts";
import { formatVersion, readVersion } from "../../../version.ts";
import { openPool } from "../pool.ts";
import { programMark } from "../program-mark.ts";
import { type Batch, type Judged, prefix } from "./batch.ts";
import { type Bench, newBench } from "./bench.ts";
import { type OpenSweep, openSweeps } from "./open-sweeps.ts";

export interface WorkRequest {
  /** From `connectTo`, so that commands wait while the server is away. */
  readonly client: Redis;
  readonly jobs: number;
  /** ms without anything to judge after which to end; undefined: never. */
  readonly patience: number | undefined;
}

/**
 * In ms. A batch whose worker has not been heard of for `lockDuration` is given to another; a worker says
 * that it lives at half of it. One that was only slow has then judged in vain, and nothing counts twice.
 */
const handling = {
  lockDuration: 6_000,
  stalledInterval: 2_000,
  /** Between two attempts while the server is away. */
  runRetryDelay: 500,
  /** So many workers may die of one batch before it is to blame. */
  maxStalledCount: 5,
};

/** ms between two looks around. */
const lookEvery = 500;

/** ms to hand the last runs in: without a server it cannot be done. */
const farewell = 3_000;

/**
 * Judges what sweeps of the same program hand out, until somebody asks for an end. Returns how many runs
 * it judged.
 *
 * @param say told sentences for people
 */
export async function work(
  io: Io,
  { client, jobs, patience = Number.POSITIVE_INFINITY }: WorkRequest,
  say: (sentence: string) => void,
): Promise<number> {
  const program = programMark(io.scenarios);
  const isOpen = async (session: string): Promise<boolean> =>
    (await openSweeps(client)).some((sweep) => sweep.session === session);
  const end = new AbortController();
  void io.askedToEnd().then(() => end.abort());
  const pool = await openPool(jobs);
  const bench = newBench(io, pool, isOpen, end.signal);

  const bullmq = await import("bullmq");
  const worker = new bullmq.Worker<Batch, Judged>(program, ({ data }) => bench.judge(data), {
    connection: client,
    prefix,
    skipVersionCheck: true,
    concurrency: jobs,
    ...handling,
  });
  // Batches that a server lost while they were judged are handed out again.
  worker.on("error", () => {});

  const look = newLook(client, program, say);
  while (!end.signal.aborted && bench.idleFor() < patience) {
    look();
    await wait(lookEvery, undefined, { signal: end.signal }).catch(() => {});
  }
  end.abort();
  await leave(worker, bench);
  client.disconnect();
  await pool.close();
  return bench.runs();
}

/** Looks around for what people should know, and says it once. */
function newLook(client: Redis, own: string, say: (sentence: string) => void): () => void {
  const told = new Set<string>();
  let isAway = false;
  return () => {
    if (isAway !== (client.status !== "ready")) {
      isAway = !isAway;
      say(isAway ? "the server is away; work goes on when it is back" : "the server is back");
    }
    if (isAway) return;
    const tell = (sweeps: readonly OpenSweep[]): void => {
      for (const { session, program, version } of sweeps) {
        if (program === own || told.has(session)) continue;
        told.add(session);
        say(
          `a sweep of ${version}, program ${program}, is left to workers of its own version: this is ${formatVersion(readVersion())}, program ${own}, and its results could differ`,
        );
      }
    };
    // Not waited for: without a server there is no answer, and an end must still be possible.
    openSweeps(client).then(tell, () => {});
  };
}

/** Hands in what was in hand. */
async function leave(worker: Worker, bench: Bench): Promise<void> {
  const closed = worker.close();
  while (bench.isBusy()) await wait(10);
  await Promise.race([closed, wait(farewell, undefined, { ref: false })]);
}
