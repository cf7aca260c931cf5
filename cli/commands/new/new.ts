import { writeFileSync } from "node:fs";
import { basename, extname, resolve } from "node:path";
import { didYouMean, oneOf } from "../../../sim/parts/nearest.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { quoted } from "../../run-store/replay-command.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { protocolStart } from "./protocol-template.ts";
import { scenarioStart } from "./scenario-template.ts";

interface Start {
  /** The file's text, for the name that its scenario gets. */
  readonly text: (name: string) => string;
  readonly is: string;
  readonly endings: readonly string[];
  /** Whether it does something as a program, too. */
  readonly isProgram?: true;
}

/** What can be begun. */
const starts: Readonly<Record<string, Start>> = {
  scenario: {
    text: scenarioStart,
    is: "a table, a load and a failure, to make your own scenario of",
    endings: [".mjs", ".js", ".ts", ".mts"],
  },
  protocol: {
    text: protocolStart,
    is: "a store of one copy, to make your own protocol of",
    endings: [".mjs"],
    isProgram: true,
  },
};

/** `quorate new`: writes the start of something of the user's own. */
export const newCommand: CommandFile = (io, done) =>
  command(io, "new", "write the start of a scenario or a protocol of your own")
    .argument("<what>", Object.keys(starts).join(" or "))
    .argument("<file>", "where to write it, such as store.mjs; must not exist")
    .addHelpText(
      "after",
      examples(
        { type: "npx quorate new scenario mine.mjs", get: ["wrote mine.mjs: …", "…"] },
        { type: "npx quorate new protocol store.mjs", get: ["wrote store.mjs: …", "…"] },
        {
          type: "npx quorate new protocol store.mjs",
          get: ["quorate: cannot write store.mjs: something of that name exists already"],
        },
      ),
    )
    .action((what: string, file: string) => {
      const start = Object.hasOwn(starts, what) ? starts[what] : undefined;
      if (start === undefined) {
        throw new UsageError(`new has no "${what}"${didYouMean(what, Object.keys(starts))}`);
      }
      if (!start.endings.includes(extname(file))) {
        throw new UsageError(
          `the file is "${file}": expected a name that ends in ${oneOf(start.endings)}`,
        );
      }
      write(io, file, start.text(basename(file, extname(file))));
      const path = /^[./]/.test(file) ? file : `./${file}`;
      io.out.write(
        [
          `wrote ${file}: ${start.is}`,
          ...(start.isProgram ? [`try it   node ${quoted(file)}`] : []),
          `run it   npx quorate run ${quoted(path)} --seed 1`,
          "",
        ].join("\n"),
      );
      done(exitCode.holds);
    });

function write(io: Io, file: string, text: string): void {
  try {
    writeFileSync(resolve(io.directory, file), text, { flag: "wx" });
  } catch (error) {
    throw new UsageError(`cannot write ${file}: ${systemReason(error)}`);
  }
}
