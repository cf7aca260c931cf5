import { randomUUID } from "node:crypto";
import { isDataFile } from "../../../catalog/user-scenario/path.ts";
import type { SweepPlan } from "../../../formats/sweep-plan.ts";
import { UsageError } from "../../../process/usage-error.ts";
import { formatVersion, readVersion } from "../../../process/version.ts";
import type { Io } from "../../../terminal/io.ts";
import { printable } from "../../../terminal/printable.ts";
import { getScenarioInputs, hashProgram } from "../program-hash.ts";
import { openLocalWorkers, type SweepWorkers } from "../sweep-workers.ts";
import { formatRedisAddress, type RedisAddress } from "./address.ts";
import { type Batch, type BatchResults, prefix } from "./batch.ts";
import { connectToRedis } from "./connect.ts";
import { type DispatchListener, dispatchBatches } from "./dispatcher.ts";
import { openExchange } from "./exchange.ts";
import { createLedger } from "./ledger.ts";

/**
 * Connects a sweep to the Redis workers that run exactly the same program.
 *
 * The sweep's journal is the only durable record, and the queue only transports batches. Any batch
 * that the server does not have is submitted, so new batches, undelivered batches and batches lost
 * in a restart are all handled the same way. The queue is named after a hash of the program, so
 * workers of another version cannot see its runs.
 *
 * @throws UsageError if the server is unreachable
 */
export async function openRedisWorkers(
  io: Io,
  address: RedisAddress,
  plan: SweepPlan,
): Promise<SweepWorkers> {
  const texts: Record<string, string> = {};
  for (const name of plan.scenarios.filter(isDataFile)) {
    const { text, tables } = await getScenarioInputs(io.directory, name);
    if (tables.length > 0)
      throw new UsageError(
        `${name} refers to a table file, which remote workers cannot read: describe the table in the scenario`,
      );
    texts[name] = text!;
  }
  const inputs = { sharedOptions: plan.manner, texts };
  const client = await connectToRedis(address, "fail");
  const { Queue } = await import("bullmq");
  const program = hashProgram(io.scenarios);
  const queue = new Queue<Batch, BatchResults>(program, {
    connection: client,
    prefix,
    skipVersionCheck: true,
    streams: { events: { maxLen: 100 } },
    defaultJobOptions: {
      removeOnComplete: { age: retentionSeconds },
      removeOnFail: { age: retentionSeconds },
    },
  });
  // Errors also reject the call that caused them, so this event can be ignored.
  queue.on("error", () => {});
  const session = randomUUID();
  const version = formatVersion(readVersion());
  const exchange = openExchange(queue, client, { session, program, version });
  let parts = 0;
  let local: SweepWorkers | undefined;
  return {
    runAll(orders, callbacks, interruption) {
      parts += 1;
      const ledger = createLedger({ session, part: parts, ...inputs }, orders, callbacks);
      return dispatchBatches(exchange, ledger, createListener(io, address), interruption);
    },
    async shrink(order) {
      local ??= await openLocalWorkers(io, inputs, { jobs: 1, isAutomatic: false });
      return local.shrink(order);
    },
    async close() {
      await local?.close();
      await exchange.close();
    },
  };
}

/** How long, in seconds, the server keeps results that a killed sweep did not collect. */
const retentionSeconds = 600;

function createListener(io: Io, address: RedisAddress): DispatchListener {
  const where = formatRedisAddress(address);
  const notify = (text: string): void => {
    const clear = io.err.isTerminal ? "\r\u001b[K" : "";
    io.err.write(`${clear}quorate: ${printable(text)}\n`);
  };
  return {
    onOutage: (reason) =>
      notify(`lost the connection to ${where} (${reason}); the sweep resumes when it is restored`),
    onReconnect: () => notify(`reconnected to ${where}`),
    onNoWorkers: () =>
      notify(
        `waiting for workers; start one with \`quorate work --redis ${where}\`, using ${formatVersion(readVersion())}`,
      ),
  };
}
