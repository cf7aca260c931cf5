import { readdirSync } from "node:fs";

/** Every named scenario, by its file name without the extension. */
export const scenarioNames: readonly string[] = readdirSync(new URL("../", import.meta.url))
  .filter(
    (file) => file.endsWith(".ts") && !/^(run|scenario|claims|topics)\.ts$|\.test\.ts$/.test(file),
  )
  .map((file) => file.replace(".ts", ""));
