// package.json cannot list Quorate: it is not on the npm registry, and a relative path would break
// in a copy of this folder. The tests use an installed package, or else the enclosing repository.

import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { resolve } from "node:path";

function isInstalled() {
  try {
    return Boolean(import.meta.resolve("quorate"));
  } catch {
    return false;
  }
}

if (!isInstalled()) {
  const manifest = "../../package.json";
  if (!existsSync(manifest) || JSON.parse(readFileSync(manifest, "utf8")).name !== "quorate") {
    console.error("Quorate is not installed here, and it is not on the npm registry.");
    console.error("Run `npm install /path/to/quorate` with the path of its repository or tarball.");
    process.exit(1);
  }
  mkdirSync("node_modules", { recursive: true });
  // A link is left dangling if the repository has moved.
  rmSync("node_modules/quorate", { force: true });
  symlinkSync(resolve("../.."), "node_modules/quorate", "junction");
}
