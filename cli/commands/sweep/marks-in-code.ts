import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { codeIn } from "./program-mark.ts";

const oneMark = /\.mark\(\s*(?:"([^"]+)"|[^;"]*(?:"[^"]+"[^;"]*)?\? "([^"]+)" : "([^"]+)")/g;

/**
 * Marks that protocol code may leave and `left` does not have: of those folders of which it has some, as
 * a run that never came to a folder says nothing about it. Marks whose names are put together while the
 * program runs are not among them.
 */
export function marksNeverLeft(left: ReadonlySet<string>): readonly string[] {
  const protocols = fileURLToPath(new URL("../../../sim/", import.meta.url));
  const folders = new Map<string, string[]>();
  for (const file of codeIn(protocols)) {
    const marks = [...readFileSync(join(protocols, file), "utf8").matchAll(oneMark)];
    const names = marks.flatMap(([, ...found]) => found.filter((name) => name !== undefined));
    folders.set(dirname(file), [...(folders.get(dirname(file)) ?? []), ...names]);
  }
  const reached = [...folders.values()].filter((marks) => marks.some((mark) => left.has(mark)));
  return [...new Set(reached.flat())].filter((mark) => !left.has(mark)).sort();
}
