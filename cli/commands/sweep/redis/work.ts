import { setTimeout as wait } from "node:timers/promises";
import type { Worker } from "bullmq";
import type { Redis } from "ioredis";
import type { SeedLine } from "../../../formats/seed-line.ts";
import { openPool, type ThreadPool } from "../../../parallel/pool.ts";
import { formatVersion, readVersion } from "../../../process/version.ts";
import type { Io } from "../../../terminal/io.ts";
import { hashProgram } from "../program-hash.ts";
import type { WorkerTask } from "../run-unit.ts";
import { type Batch, type BatchResults, prefix } from "./batch.ts";
import { listOpenSweeps, type OpenSweep } from "./open-sweeps.ts";

export interface WorkRequest {
  /** A client from `connectToRedis` whose commands wait while the server is unreachable. */
  readonly client: Redis;
  readonly jobs: number;
  /** Exit after this many milliseconds without work. Undefined means never. */
  readonly idleTimeoutMs: number | undefined;
}

/**
 * Queue options, with times in ms. A batch is reassigned if its worker sends no heartbeat for
 * `lockDuration`, and workers send one at half that interval. If the worker was only slow, its work
 * is wasted, but no run is counted twice.
 */
const queueOptions = {
  lockDuration: 6_000,
  stalledInterval: 2_000,
  /** The delay between retries while the server is unreachable. */
  runRetryDelay: 500,
  /** A batch is marked as failed once more than this many workers have died while running it. */
  maxStalledCount: 5,
};

/** Milliseconds between status checks. */
const statusInterval = 500;

/** How long to wait, in ms, for the last results to reach a server that may be unreachable. */
const shutdownTimeout = 3_000;

/**
 * Performs runs for sweeps of the same program until shutdown is requested. Returns the number of
 * completed runs.
 *
 * @param notify receives status messages for the user
 */
export async function runRedisWorker(
  io: Io,
  { client, jobs, idleTimeoutMs: maxIdleMs = Number.POSITIVE_INFINITY }: WorkRequest,
  notify: (sentence: string) => void,
): Promise<number> {
  const program = hashProgram(io.scenarios);
  const isOpen = async (session: string): Promise<boolean> =>
    (await listOpenSweeps(client)).some((sweep) => sweep.session === session);
  const shutdown = new AbortController();
  void io.askedToEnd().then(() => shutdown.abort());
  const pool = await openPool(jobs);
  const runner = createBatchRunner(io, pool, isOpen, shutdown.signal);

  const bullmq = await import("bullmq");
  const worker = new bullmq.Worker<Batch, BatchResults>(program, ({ data }) => runner.run(data), {
    connection: client,
    prefix,
    skipVersionCheck: true,
    concurrency: jobs,
    ...queueOptions,
  });
  // Errors can be ignored, because the coordinator resubmits any batch that the server lost.
  worker.on("error", () => {});

  const checkStatus = createStatusCheck(client, program, notify);
  while (!shutdown.signal.aborted && runner.idleFor() < maxIdleMs) {
    checkStatus();
    await wait(statusInterval, undefined, { signal: shutdown.signal }).catch(() => {});
  }
  shutdown.abort();
  await shutDown(worker, runner);
  client.disconnect();
  await pool.close();
  return runner.runs();
}

/** Returns a function that reports each outage and each sweep of another version once. */
function createStatusCheck(
  client: Redis,
  ownProgram: string,
  notify: (sentence: string) => void,
): () => void {
  const reported = new Set<string>();
  let isDisconnected = false;
  return () => {
    if (isDisconnected !== (client.status !== "ready")) {
      isDisconnected = !isDisconnected;
      notify(
        isDisconnected
          ? "lost the connection to Redis; work resumes when it is restored"
          : "reconnected to Redis",
      );
    }
    if (isDisconnected) return;
    const reportOtherVersions = (sweeps: readonly OpenSweep[]): void => {
      for (const { session, program, version } of sweeps) {
        if (program === ownProgram || reported.has(session)) continue;
        reported.add(session);
        notify(
          `skipping a sweep started by ${version} (program ${program}): this worker runs ${formatVersion(readVersion())} (program ${ownProgram}), so its results could differ`,
        );
      }
    };
    // Not awaited, because the call blocks during an outage and shutdown must remain possible.
    listOpenSweeps(client).then(reportOtherVersions, () => {});
  };
}

/** Closes the worker after delivering the results of the runs in progress. */
async function shutDown(worker: Worker, runner: BatchRunner): Promise<void> {
  const closed = worker.close();
  while (runner.isBusy()) await wait(10);
  await Promise.race([closed, wait(shutdownTimeout, undefined, { ref: false })]);
}

interface BatchRunner {
  /** Returns no results if the sweep no longer needs them. */
  run(batch: Batch): Promise<BatchResults>;
  runs(): number;
  isBusy(): boolean;
  /**
   * Returns the milliseconds since the last batch ended, or since startup. Returns 0 while a batch
   * is running.
   */
  idleFor(): number;
}

/**
 * @param isOpen returns whether the sweep with this session ID still needs results
 * @param stop when it is aborted, runs in progress finish and the rest of their batches is returned
 * undone
 */
function createBatchRunner(
  io: Io,
  pool: ThreadPool,
  isOpen: (session: string) => Promise<boolean>,
  stop: AbortSignal,
): BatchRunner {
  let runs = 0;
  let activeBatches = 0;
  let lastActiveTime = io.now().getTime();
  const runBatch = async ({ sharedOptions, texts, units }: Batch): Promise<BatchResults> => {
    const lines: SeedLine[] = [];
    for (const unit of units) {
      if (stop.aborted) break;
      // Without a directory, a batch cannot name a file or code on this machine.
      const source = { texts, scenarios: io.scenarios.href, directory: undefined };
      const task: WorkerTask = { ...unit, sharedOptions, ...source };
      lines.push(await pool.run<SeedLine>(task));
      runs += 1;
    }
    return lines;
  };
  return {
    async run(batch) {
      if (!(await isOpen(batch.session))) return [];
      activeBatches += 1;
      try {
        return await runBatch(batch);
      } finally {
        activeBatches -= 1;
        lastActiveTime = io.now().getTime();
      }
    },
    runs: () => runs,
    isBusy: () => activeBatches > 0,
    idleFor: () => (activeBatches > 0 ? 0 : io.now().getTime() - lastActiveTime),
  };
}
