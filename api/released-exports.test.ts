/** `released-exports.json` lists each entry point's names. `UPDATE_RELEASE=1` adds the new ones. */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";

/** An entry point only re-exports, so its clauses list all names. Types have the prefix "type". */
function listExportedNames(file: URL): string[] {
  const clauses = readFileSync(file, "utf8").matchAll(
    /^export (type )?(?:\*|\{([^}]*)\}) from "(.*)"/gm,
  );
  return [...clauses].flatMap(([, type = "", entries, source]) =>
    entries === undefined
      ? listExportedNames(new URL(source!, file))
      : entries
          .replaceAll(/\/\*.*?\*\/|\w+ as /gs, "")
          .match(/(type )?\w+/g)!
          .map((name) => type + name),
  );
}

test("every name that a release exported from an entry point is still exported", (t) => {
  const path = new URL("released-exports.json", import.meta.url);
  const released: Record<string, string[]> = JSON.parse(readFileSync(path, "utf8"));
  for (const [entryPoint, names] of Object.entries(released)) {
    const current = listExportedNames(new URL(entryPoint, import.meta.url));
    const missing = names.filter((name) => !current.includes(name));
    t.deepEqual(missing, [], entryPoint);
    released[entryPoint] = current.sort();
  }
  if (process.env.UPDATE_RELEASE === "1")
    writeFileSync(path, `${JSON.stringify(released, undefined, 2)}\n`);
});
