import { readFileSync } from "node:fs";
import { type ResolveHookSync, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";

/** CommonJS files can also import and export types. */
const moduleSyntax = /^(?:import|export)\s+(?!type\b|interface\b|declare\b)[\w{*"']/m;

/** `npm init` writes `"type": "commonjs"`, with which Node.js rejects `import` in a `.ts` file. */
const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
  const resolved = nextResolve(specifier, context);
  const url = new URL(resolved.url);
  const isModule =
    url.protocol === "file:" &&
    url.pathname.endsWith(".ts") &&
    resolved.format !== "module-typescript" &&
    moduleSyntax.test(readFileSync(url, "utf8"));
  return isModule ? { ...resolved, format: "module-typescript" } : resolved;
};

/** Imports a user's file. TypeScript with `import` or `export` is an ES module in any project. */
export async function importFile(file: string): Promise<object> {
  const hooks = registerHooks({ resolve });
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    hooks.deregister();
  }
}
