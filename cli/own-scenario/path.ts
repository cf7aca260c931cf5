import { basename, extname } from "node:path";

/** Whether a scenario is named by its file: no scenario of ours has a dot in its name. */
export const isFile = (name: string): boolean => /\.[cm]?[jt]s$/.test(name);

/** A scenario's name as part of a file's or folder's: "mine" for "../lab/mine.mjs". */
export const inFileNames = (name: string): string =>
  (isFile(name) ? basename(name, extname(name)) : name).replace(/^fuzz:/, "fuzz-");
