import { mkdir } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { isLoopback } from "../../../aws/http/origin-check.ts";
import { readScript, type ServerScriptStep } from "../../../aws/http/script.ts";
import { serveApi } from "../../../aws/http/serve-api.ts";
import { openServedRegion, type ServedOptions } from "../../../aws/http/served-region.ts";
import { Leniency } from "../../../aws/operations/leniency.ts";
import { describeLateHeal } from "../../../sim/faults/heal.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { parseJson } from "../../files/file-schemas.ts";
import { type Lock, lockFolder } from "../../files/folder-lock.ts";
import { readText } from "../../files/text-file.ts";
import { importTableFiles } from "../../migrations/kept-tables/table-files.ts";
import { calmOption, lagOption, lenientOption } from "../../options/consistency-flags.ts";
import { readFaultFlags } from "../../options/fault-flags.ts";
import { parameterOption, parseParameters } from "../../options/parameter-flag.ts";
import { parsePort } from "../../options/port.ts";
import { chooseSeed } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { exitCode } from "../../process/exit-code.ts";
import { describeSystemError, toUsageError, UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { type CommandFactory, createCommand } from "../command.ts";

interface Flags {
  readonly port: string;
  readonly address: string;
  readonly table?: readonly string[];
  readonly parameter?: readonly string[];
  readonly seed?: string;
  readonly faults?: string;
  readonly lag?: string;
  /** Makes all reads strongly consistent, with no lag or throttling. */
  readonly calm?: true;
  readonly lenient?: true;
  readonly separateRegions?: true;
  /** Delays each response by its simulated latency. */
  readonly asDue?: true;
  readonly script?: string;
  /** The folder in which tables are saved between runs. */
  readonly keep?: string;
}

/** `quorate serve`: a simulated DynamoDB for programs in any language. */
export const serveCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "serve",
    "serve the DynamoDB API from a simulated Region, for clients in any language",
  )
    .option("--port <n>", "the port to listen on; 0 picks a free port", "8000")
    .option("--address <address>", "the address to listen on", "127.0.0.1")
    .option(
      "--table <file>",
      "create tables at startup from describe-table output, a CloudFormation template or a Terraform plan; may be repeated",
      collect,
    )
    .addOption(parameterOption())
    .option("--seed <n>", "the random seed; default $QUORATE_SEED, else random")
    .option(
      "--faults <what>",
      "inject faults: random, random:3 (three times as many), a schedule file or none",
    )
    .addOption(lagOption())
    .addOption(calmOption())
    .addOption(lenientOption())
    .option("--separate-regions", "give each Region its own tables, as on AWS")
    .option(
      "--as-due",
      "delay each response by its simulated latency instead of responding immediately",
    )
    .option(
      "--script <file>",
      "inject faults and advance the clock at the times given in this file",
    )
    .option("--keep <folder>", "save tables in this folder and reload them at startup")
    .addHelpText(
      "after",
      [
        "\nAny Region and credentials are accepted. Use GET and POST under /_quorate to inspect and control\nthe clock and faults.",
        "\nThe flags of DynamoDB Local (-port, -inMemory, -dbPath, -sharedDb) are accepted. They imply --lenient,\nand also --calm unless --lag, --faults or -delayTransientStatuses is given. Without -inMemory or\n-dbPath, they also imply --keep for the working directory.",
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
  const { address, calm = false, asDue: delaysResponses = false } = flags;
  const { seed } = chooseSeed(io, flags.seed);
  const port = parsePort(flags.port);
  if (flags.keep === "") throw new UsageError('invalid --keep "": expected the path of a folder');
  const { weather: faultIntensity, schedule } = readFaultFlags(
    io,
    flags.faults === "none" ? {} : flags,
  );
  const warn = (message: string) => io.err.write(`quorate: ${printable(message)}\n`);
  for (const heal of schedule?.lateHeals ?? []) warn(describeLateHeal(heal));
  const options: ServedOptions = {
    seed,
    startTime: io.now().getTime(),
    tables: await readTableFiles(io, flags),
    ...(faultIntensity === undefined ? {} : { intensity: faultIntensity }),
    faults: schedule?.faults ?? [],
    ...(flags.lag === undefined ? {} : { lag: parseLag(flags.lag) }),
    calm,
    delaysResponses,
    ...(flags.script === undefined ? {} : { script: readScriptFile(io, flags.script) }),
    ...(flags.keep === undefined ? {} : { folder: resolve(io.directory, flags.keep) }),
    leniency: new Leniency(flags.lenient ?? false, warn),
    separatesRegions: flags.separateRegions ?? false,
    warn,
  };
  const { folder, startTime } = options;
  const lock = folder === undefined ? undefined : await lockKeptFolder(folder);
  try {
    if (folder !== undefined) await importTableFiles(folder, startTime, warn);
    await listen(io, options, address, port);
  } catch (error) {
    throw toUsageError(error);
  } finally {
    lock?.release();
  }
}

async function lockKeptFolder(folder: string): Promise<Lock> {
  const lock = await mkdir(folder, { recursive: true })
    .then(() => lockFolder(folder, ".quorate-serve.lock"))
    .catch((error: unknown) => {
      throw new UsageError(
        `cannot save tables in ${folder}: ${describeSystemError(error)}; expected a writable folder`,
      );
    });
  if ("release" in lock) return lock;
  throw new UsageError(
    `another server (process ${lock.pid} on ${lock.host}) is using ${folder}: stop it, or choose another folder for --keep; with DynamoDB Local's flags, -inMemory needs no folder`,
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
    throw new UsageError(
      `cannot listen on ${address}, port ${port}: ${describeSystemError(error)}`,
    );
  });
  if (!isLoopback(address)) {
    io.err.write(
      `quorate: ${address} is reachable from other machines; anyone who can connect can read and modify every table\n`,
    );
  }
  const { port: boundPort } = server.address() as AddressInfo;
  io.out.write(
    `http://${address.includes(":") ? `[${address}]` : address}:${boundPort}, seed ${seed}\n`,
  );
  const clockTimer = setInterval(region.catchUp, 100);
  await Promise.race([io.askedToEnd(), region.saveFailure]);
  clearInterval(clockTimer);
  await region.close().finally(() => {
    server.close();
    server.closeAllConnections();
  });
  io.out.write(`${region.summary()}\n`);
}

async function readTableFiles(io: Io, flags: Flags): Promise<readonly object[]> {
  const parameters = parseParameters(flags);
  if (flags.table === undefined) return [];
  // The readers of templates are a large part of the startup time.
  const { readTableShapes } = await import("../../tables/read-table.ts");
  return flags.table.flatMap((file) => readTableShapes(io, file, { parameters }));
}

function readScriptFile(io: Io, from: string): readonly ServerScriptStep[] {
  try {
    return readScript(parseJson(readText(resolve(io.directory, from)), from));
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const reason = error instanceof RangeError ? error.message : describeSystemError(error);
    throw new UsageError(`cannot use the script ${from}: ${reason}`);
  }
}

function parseLag(text: string): Duration {
  const length = parseDuration(text);
  if (length !== undefined) return length;
  throw new UsageError(`invalid --lag "${text}": expected a duration such as 500ms or 2s`);
}
