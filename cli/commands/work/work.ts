import { countOf } from "../../../sim/parts/text/number-text.ts";
import { parseJobs } from "../../options/jobs.ts";
import { exitCode } from "../../process/exit-code.ts";
import { formatVersion, readVersion } from "../../process/version.ts";
import { printable } from "../../terminal/printable.ts";
import { type CommandFactory, createCommand } from "../command.ts";
import { formatRedisAddress, parseRedisUrl } from "../sweep/redis/address.ts";
import { connectToRedis } from "../sweep/redis/connect.ts";
import { runRedisWorker } from "../sweep/redis/work.ts";
import { parseRealTime } from "../sweep/sweep-request.ts";

interface Flags {
  readonly redis: string;
  readonly jobs?: string;
  readonly untilIdle?: string;
  readonly quiet?: true;
}

/** `quorate work`: runs a worker for sweeps that are distributed through Redis. */
export const workCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "work",
    "run a worker for `quorate sweep --redis` on this machine until stopped",
  )
    .requiredOption("--redis <url>", "the Redis server that the sweep uses")
    .option("--jobs <n>", "the number of parallel runs; default one per core")
    .option("--until-idle <length>", "exit after being idle for this long, such as 1min")
    .option("--quiet", "print only errors and warnings")
    .addHelpText(
      "after",
      [
        "\nOn SIGINT or SIGTERM, the worker finishes its current runs and leaves the rest to other workers.",
        "\nExamples:",
        "  $ npx quorate work --redis redis://localhost:6379",
        "  $ npx quorate work --redis rediss://queue:6380 --jobs 8 --until-idle 1min",
      ].join("\n"),
    )
    .action(async ({ redis, jobs, untilIdle, quiet }: Flags) => {
      const address = parseRedisUrl(redis, io);
      const jobCount = parseJobs(jobs);
      const maxIdleMs =
        untilIdle === undefined ? undefined : parseRealTime("--until-idle", untilIdle);
      const where = formatRedisAddress(address);
      const notify = (sentence: string): void => io.err.write(`quorate: ${printable(sentence)}\n`);
      const client = await connectToRedis(address, "wait");
      if (!quiet) {
        io.out.write(
          `${formatVersion(readVersion())}, connected to ${where}, running ${jobCount} at a time\n`,
        );
      }
      const runs = await runRedisWorker(
        io,
        { client, jobs: jobCount, idleTimeoutMs: maxIdleMs },
        notify,
      );
      if (!quiet) io.out.write(`completed ${countOf(runs, "run")}\n`);
      done(exitCode.holds);
    });
