import { bundlePages } from "./bundle-pages.js";
import { compileCatalog } from "./compile-catalog.js";
import { compileSchema } from "./compile-schema.js";

/** Updates the *.generated.ts files, which tests need even if nothing has been built. */
export async function generateSources() {
  compileSchema();
  await Promise.all([bundlePages(), compileCatalog()]);
}

if (import.meta.main) await generateSources();
