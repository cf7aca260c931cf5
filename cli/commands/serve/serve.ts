import { mkdir } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { Option } from "commander";
import { isLoopback } from "../../../aws/http/allowed.ts";
import { readScript, type Step } from "../../../aws/http/script.ts";
import { serveApi } from "../../../aws/http/serve-api.ts";
import { openServedRegion, type ServedOptions } from "../../../aws/http/served-region.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/duration-text.ts";
import { type CommandFile, command } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { chosenFaults } from "../../options/chosen-faults.ts";
import { chooseSeed } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { readTableShapes } from "../../reading/read-table.ts";
import { parseJson } from "../../reading/stored-parts.ts";
import { readText } from "../../reading/text-file.ts";
import { printable } from "../../terminal/printable.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { type Lock, lockFolder } from "../sweep/folder-lock.ts";

interface Flags {
  readonly port: string;
  readonly address: string;
  readonly table?: readonly string[];
  readonly seed?: string;
  readonly faults?: string;
  readonly lag?: string;
  readonly calm?: true;
  readonly asDue?: true;
  readonly script?: string;
  readonly keep?: string;
}

/** `quorate serve`: a simulated DynamoDB for programs in any language. */
export const serveCommand: CommandFile = (io, done) =>
  command(
    io,
    "serve",
    "answer DynamoDB's API from a simulated Region, for programs in any language",
  )
    .option("--port <n>", "where to listen; 0 takes any that is free", "8000")
    .option("--address <address>", "another address than this machine's own", "127.0.0.1")
    .option(
      "--table <file>",
      "tables that are there at once: describe-table's output, a template or a plan; may be repeated",
      collect,
    )
    .option("--seed <n>", "what all randomness comes from; default $QUORATE_SEED, else random")
    .option("--faults <what>", "random, random:3 (three times as many), or a schedule in a file")
    .option("--lag <length>", "how far replicas and indexes are behind, such as 2s")
    .addOption(
      new Option(
        "--calm",
        "all reads strong, indexes and streams at once, nothing throttled",
      ).conflicts("lag"),
    )
    .option("--as-due", "answers take as long as the simulation says, not as long as it computes")
    .option("--script <file>", "faults and leaps of the clock at times that the file says")
    .option("--keep <folder>", "keep tables there, and find them again")
    .addHelpText(
      "after",
      [
        "\nAny region and credentials will do. GET and POST under /_quorate show and steer clock and faults.",
        "\nExamples:",
        "  $ npx quorate serve --lag 2s --faults random",
        "  $ aws dynamodb list-tables --endpoint-url http://localhost:8000",
      ].join("\n"),
    )
    .action(async (flags: Flags) => {
      await serve(io, flags);
      done(exitCode.holds);
    });

async function serve(io: Io, flags: Flags): Promise<void> {
  const { address, calm = false, asDue = false } = flags;
  const { seed } = chooseSeed(io, flags.seed);
  const port = portOf(flags.port);
  const { weather, schedule } = chosenFaults(io, flags);
  const options: ServedOptions = {
    seed,
    began: io.now().getTime(),
    tables: (flags.table ?? []).flatMap((file) => readTableShapes(io, file)),
    ...(weather === undefined ? {} : { intensity: weather }),
    faults: schedule?.faults ?? [],
    ...(flags.lag === undefined ? {} : { lag: lengthOf(flags.lag) }),
    calm,
    asDue,
    ...(flags.script === undefined ? {} : { script: scriptIn(io, flags.script) }),
    ...(flags.keep === undefined ? {} : { folder: resolve(io.directory, flags.keep) }),
    warn: (message) => io.err.write(`quorate: ${printable(message)}\n`),
  };
  const lock = options.folder === undefined ? undefined : await lockKeptFolder(options.folder);
  try {
    await listen(io, options, address, port);
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  } finally {
    lock?.release();
  }
}

async function lockKeptFolder(folder: string): Promise<Lock> {
  const lock = await mkdir(folder, { recursive: true })
    .then(() => lockFolder(folder, ".quorate-serve.lock"))
    .catch((error: unknown) => {
      throw new UsageError(
        `cannot keep tables in ${folder}: ${systemReason(error)}; expected a writable folder`,
      );
    });
  if ("release" in lock) return lock;
  throw new UsageError(
    `another server (process ${lock.pid} on ${lock.host}) is using ${folder}: stop it, or choose another folder for --keep`,
  );
}

async function listen(
  io: Io,
  options: ServedOptions,
  address: string,
  port: number,
): Promise<void> {
  const { seed, warn } = options;
  const region = await openServedRegion(options);
  const onError = (error: unknown): void =>
    warn?.(error instanceof Error ? (error.stack ?? "") : String(error));
  const server = await serveApi({ ...region, onError }, port, address).catch((error: unknown) => {
    throw new UsageError(`cannot listen on ${address}, port ${port}: ${systemReason(error)}`);
  });
  if (!isLoopback(address)) {
    io.err.write(
      `quorate: ${address} can be reached from other machines: whoever reaches it can read and change every table here\n`,
    );
  }
  const { port: own } = server.address() as AddressInfo;
  io.out.write(`http://${address.includes(":") ? `[${address}]` : address}:${own}, seed ${seed}\n`);
  const ticking = setInterval(region.keepUp, 100);
  const keeping = setInterval(
    () => void region.keep().catch((error: Error) => warn?.(error.message)),
    5_000,
  );
  await io.askedToEnd();
  clearInterval(ticking);
  clearInterval(keeping);
  await region.keep().finally(() => {
    server.close();
    server.closeAllConnections();
  });
  io.out.write(`${region.summary()}\n`);
}

function scriptIn(io: Io, from: string): readonly Step[] {
  try {
    return readScript(parseJson(readText(resolve(io.directory, from)), from));
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const reason = error instanceof RangeError ? error.message : systemReason(error);
    throw new UsageError(`cannot use the script ${from}: ${reason}`);
  }
}

function portOf(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new UsageError(`--port is "${text}": expected a number from 0 to 65535`);
}

function lengthOf(text: string): Duration {
  const length = parseDuration(text);
  if (length !== undefined) return length;
  throw new UsageError(`--lag is "${text}": expected a length of time such as 500ms or 2s`);
}
