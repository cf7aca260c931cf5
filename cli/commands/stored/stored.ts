import { join, resolve } from "node:path";
import { countOf } from "../../../properties/number-text.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { shown } from "../../run-store/store.ts";
import { printable } from "../../terminal/printable.ts";
import { UsageError } from "../../usage-error.ts";
import { isSweepFolder, keepPage } from "../sweep/sweep-folder.ts";
import { foldersBelow } from "./folders.ts";
import { writeList } from "./keep-list.ts";

/** `quorate stored`: what earlier runs and sweeps have left, as pages. */
export const storedCommand: CommandFile = (io, done) =>
  command(io, "stored", "list stored runs and sweeps in a page that sorts and searches")
    .argument("[folder]", "where they are; default store. Of one sweep: draws its page again")
    .addHelpText(
      "after",
      examples(
        { type: "npx quorate sweep leader-crash --seeds 1..4 --for 1s --jobs 1", get: ["…"] },
        { type: "npx quorate stored", get: ["1 sweep", "open store/index.html"] },
      ),
    )
    .action((name: string | undefined) => {
      const folder = resolve(io.directory, name ?? "store");
      if (isSweepFolder(folder)) {
        keepPage(io, folder);
        io.out.write(`open ${printable(shown(io, join(folder, "sweep.html")))}\n`);
        return done(exitCode.holds);
      }
      const leftOut = drawSweeps(io, folder);
      const entries = writeList(io, folder);
      const counts = (["run", "sweep", "comparison"] as const)
        .map((kind) => [entries.filter((entry) => entry.kind === kind).length, kind] as const)
        .filter(([count]) => count > 0)
        .map(([count, kind]) => countOf(count, kind));
      const lines = [
        ...leftOut.map((reason) => `no page for a sweep: ${reason}`),
        counts.join(", "),
        `open ${shown(io, join(folder, "index.html"))}`,
      ];
      io.out.write(lines.map((line) => `${printable(line)}\n`).join(""));
      done(exitCode.holds);
    });

/** Draws the page of each sweep, those of earlier versions too; says why where it cannot. */
function drawSweeps(io: Io, folder: string): readonly string[] {
  const reasons: string[] = [];
  for (const each of [...foldersBelow(folder)].filter(isSweepFolder)) {
    try {
      keepPage(io, each);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      reasons.push(error.message);
    }
  }
  return reasons;
}
