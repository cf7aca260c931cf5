import { join, resolve } from "node:path";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { walkFolders } from "../../files/folders.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { isSweepFolder, writeDerivedFiles } from "../sweep/sweep-folder.ts";
import { writeStoreIndex } from "./store-index.ts";

/** `quorate stored`: writes pages for the results of earlier runs and sweeps. */
export const storedCommand: CommandFactory = (io, done) =>
  createCommand(io, "stored", "write a sortable, searchable page of stored runs and sweeps")
    .argument(
      "[folder]",
      "the folder to list; default store. For a sweep's folder, regenerates that sweep's page",
    )
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate sweep leader-election --seeds 1..4 --for 1s --jobs 1",
          output: ["…"],
        },
        { command: "npx quorate stored", output: ["1 sweep", "open store/index.html"] },
      ),
    )
    .action(async (name: string | undefined) => {
      const folder = resolve(io.directory, name ?? "store");
      if (isSweepFolder(folder)) {
        await writeDerivedFiles(io, folder);
        io.out.write(`open ${printable(displayPath(io, join(folder, "sweep.html")))}\n`);
        return done(exitCode.holds);
      }
      const failureReasons = await writeSweepPages(io, folder);
      const entries = writeStoreIndex(io, folder);
      const counts = (["run", "sweep", "comparison"] as const)
        .map((kind) => [entries.filter((entry) => entry.kind === kind).length, kind] as const)
        .filter(([count]) => count > 0)
        .map(([count, kind]) => countOf(count, kind));
      const lines = [
        ...failureReasons.map((reason) => `could not write the page for a sweep: ${reason}`),
        counts.join(", "),
        `open ${displayPath(io, join(folder, "index.html"))}`,
      ];
      io.out.write(lines.map((line) => `${printable(line)}\n`).join(""));
      done(exitCode.holds);
    });

/** Writes the page of each sweep. Returns the reason for each failure. */
async function writeSweepPages(io: Io, folder: string): Promise<readonly string[]> {
  const reasons: string[] = [];
  for (const each of [...walkFolders(folder)].filter(isSweepFolder)) {
    try {
      await writeDerivedFiles(io, each);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      reasons.push(error.message);
    }
  }
  return reasons;
}
