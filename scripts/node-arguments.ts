import { fileURLToPath } from "node:url";
import { toCompiledUrl } from "./paths.js";

/** The arguments with which a test starts the command-line program in a new Node process. */
export const cliArguments: readonly string[] = [
  "--enable-source-maps",
  fileURLToPath(toCompiledUrl(new URL("../cli/main.ts", import.meta.url).href)),
];

/** The arguments that let a new Node process import our TypeScript sources. */
export const loaderArguments: readonly string[] = [
  "--import",
  new URL("register.js", import.meta.url).href,
];
