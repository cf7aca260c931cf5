import { root, toCompiledUrl } from "./paths.js";

/**
 * Replaces `import()` in compiled modules.
 *
 * @param {string | URL} specifier
 * @param {string} parent the URL of the importing source file
 */
export async function importCompiled(specifier, parent) {
  if (!/^(\.|\/|file:)/.test(String(specifier))) return import(String(specifier));
  const url = toCompiledUrl(new URL(specifier, parent).href);
  // A file that a test wrote may import our sources, or be TypeScript itself.
  if (!url.startsWith(`${root}dist`) && !url.includes("/node_modules/quorate/dist/"))
    await import("./register.js");
  return import(url);
}
