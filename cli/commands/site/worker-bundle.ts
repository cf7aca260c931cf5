import { existsSync, readFileSync } from "node:fs";

function readBuiltFile(name: string, encoding: BufferEncoding): string | undefined {
  const file = [`../../../${name}`, `../../../dist/${name}`]
    .map((path) => new URL(path, import.meta.url))
    .find(existsSync);
  return file && readFileSync(file, encoding);
}

/** Reads the simulator bundle that `npm run build:playground` creates, if it exists. */
export const readWorkerBundle = () => readBuiltFile("playground.js", "utf8");

/** Reads the compressed bundle of scripts/write-overview-worker.ts in Base64, if it exists. */
export const readOverviewWorker = () => readBuiltFile("bundles/overview-worker.js.gz", "base64");

/** Reads docs/scenario.schema.json, which is beside dist/ in the package. */
export const readScenarioSchema = (): unknown =>
  JSON.parse(readBuiltFile("../docs/scenario.schema.json", "utf8")!);
