import { randomUUID } from "node:crypto";
import type { Io } from "../../../io.ts";
import { printable } from "../../../terminal/printable.ts";
import { formatVersion, readVersion } from "../../../version.ts";
import type { SharedOptions } from "../plan.ts";
import type { Judges } from "../pool.ts";
import { programMark } from "../program-mark.ts";
import { addressText, type RedisAddress } from "./address.ts";
import { type Batch, type Judged, prefix } from "./batch.ts";
import { connectTo } from "./connect.ts";
import { openExchange } from "./exchange.ts";
import { handOut, type Listener } from "./hand-out.ts";
import { newLedger } from "./ledger.ts";

/**
 * Everybody who works by way of a redis server, with the very same program.
 *
 * The sweep's journal is the only record; the queue only carries batches. What the server does not know is
 * handed in again, so a new batch, one that never arrived and one lost with the server's memory are the same
 * case. The queue is named by a hash of the program: a worker of another version cannot see its runs.
 *
 * @throws UsageError when there is no such server
 */
export async function workersAt(
  io: Io,
  address: RedisAddress,
  manner: SharedOptions,
): Promise<Judges> {
  const client = await connectTo(address, "fail");
  const { Queue } = await import("bullmq");
  const program = programMark(io.scenarios);
  const queue = new Queue<Batch, Judged>(program, {
    connection: client,
    prefix,
    skipVersionCheck: true,
    streams: { events: { maxLen: 100 } },
    defaultJobOptions: { removeOnComplete: { age: keptFor }, removeOnFail: { age: keptFor } },
  });
  // What goes wrong is told to whoever asked for it.
  queue.on("error", () => {});
  const session = randomUUID();
  const version = formatVersion(readVersion());
  const exchange = openExchange(queue, client, { session, program, version });
  let parts = 0;
  return {
    judgeAll(orders, callbacks) {
      parts += 1;
      const ledger = newLedger({ session, part: parts, manner }, orders, callbacks);
      return handOut(exchange, ledger, listenerOn(io, address));
    },
    close: () => exchange.close(),
  };
}

/** s that the server keeps what a killed sweep did not collect. */
const keptFor = 600;

function listenerOn(io: Io, address: RedisAddress): Listener {
  const where = addressText(address);
  const say = (text: string): void => {
    const clear = io.err.isTerminal ? "\r\u001b[K" : "";
    io.err.write(`${clear}quorate: ${printable(text)}\n`);
  };
  return {
    onOutage: (reason) => say(`${where} is away (${reason}); the sweep goes on when it is back`),
    onReturn: () => say(`${where} is back`),
    onSilence: () =>
      say(
        `no worker takes anything yet; one of ${formatVersion(readVersion())} starts with \`quorate work --redis ${where}\``,
      ),
  };
}
