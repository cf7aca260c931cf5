import { countOf } from "../../../properties/number-text.ts";
import { type CommandFile, command } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import { printable } from "../../terminal/printable.ts";
import { formatVersion, readVersion } from "../../version.ts";
import { addressText, parseRedisUrl } from "../sweep/redis/address.ts";
import { connectTo } from "../sweep/redis/connect.ts";
import { work } from "../sweep/redis/work.ts";
import { parseJobs, parseRealTime } from "../sweep/sweep-request.ts";

interface Flags {
  readonly redis: string;
  readonly jobs?: string;
  readonly untilIdle?: string;
  readonly quiet?: true;
}

/** `quorate work`: a worker for sweeps that were started elsewhere. */
export const workCommand: CommandFile = (io, done) =>
  command(io, "work", "do a share of a `quorate sweep --redis` on this machine, until stopped")
    .requiredOption("--redis <url>", "the server that the sweep names")
    .option("--jobs <n>", "how many runs at a time; default: one for each core")
    .option("--until-idle <length>", "end when there was nothing to do for so long, such as 1min")
    .option("--quiet", "say nothing but what is wrong")
    .addHelpText(
      "after",
      [
        "\nSIGINT and SIGTERM end it after the runs in hand; what it leaves goes to other workers.",
        "\nExamples:",
        "  $ npx quorate work --redis redis://localhost:6379",
        "  $ npx quorate work --redis rediss://queue:6380 --jobs 8 --until-idle 1min",
      ].join("\n"),
    )
    .action(async ({ redis, jobs, untilIdle, quiet }: Flags) => {
      const address = parseRedisUrl(redis, io);
      const slots = parseJobs(jobs);
      const patience =
        untilIdle === undefined ? undefined : parseRealTime("--until-idle", untilIdle);
      const where = addressText(address);
      const say = (sentence: string): void => io.err.write(`quorate: ${printable(sentence)}\n`);
      const client = await connectTo(address, "wait");
      if (!quiet) {
        io.out.write(`${formatVersion(readVersion())}, ${slots} at a time, for ${where}\n`);
      }
      const runs = await work(io, { client, jobs: slots, patience }, say);
      if (!quiet) io.out.write(`judged ${countOf(runs, "run")}\n`);
      done(exitCode.holds);
    });
