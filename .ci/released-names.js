/** Run in a project that has the packed package. Imports every released path, and writes types.mts for tsc. */

import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { readManifest } from "../scripts/write-stubs.js";

const { resolve } = createRequire(`${process.cwd()}/`);
const typeImports = [];
for (const [path, stub] of readManifest()) {
  const module = await import(pathToFileURL(resolve(`quorate/${path}`)).href);
  for (const entry of Object.values(stub).flatMap((clause) => clause.split(", "))) {
    const name = entry.split(" ").at(-1);
    if (!entry.startsWith("type ") && !(name in module))
      throw new Error(`quorate/${path} lacks ${name}`);
    typeImports.push(`export type { ${name} as T${typeImports.length} } from "quorate/${path}";\n`);
  }
}
writeFileSync("types.mts", typeImports.join(""));
