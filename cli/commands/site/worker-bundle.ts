import { existsSync, readFileSync } from "node:fs";

/** Reads the simulator bundle that `npm run build:playground` creates, if it exists. */
export function readWorkerBundle(): string | undefined {
  const file = ["../../../playground.js", "../../../dist/playground.js"]
    .map((path) => new URL(path, import.meta.url))
    .find(existsSync);
  return file && readFileSync(file, "utf8");
}
