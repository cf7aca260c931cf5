/** Oracles about the items that reads return. They see all cases of a file. */

import type { FileRun } from "./file-run.test-helper.ts";
import { selectWorkload } from "./recount.test-helper.ts";

type Run = Pick<FileRun, "file" | "cases">;

/** Each item that a read returns has crossed the network at least once. */
function* checkTraffic({ file, cases }: Run) {
  const size = `${file.workload.itemBytes ?? 900}`;
  // Short attribute values make an item a little smaller than `itemBytes`.
  const itemBytes = Number.parseFloat(size) * (size.endsWith("KB") ? 1_000 : 1) - 100;
  const minBytes = file.workload.valueBytes ?? itemBytes;
  for (const { name, attempts, measures, loadEnds } of cases) {
    const workload = selectWorkload(attempts);
    const accesses = workload.flatMap((attempt) => attempt.parts ?? attempt);
    // An update can create a smaller item.
    if (accesses.some(({ kind }) => kind === "update")) continue;
    let items = 0;
    for (const { kind, outcome, completed, result, page, range } of workload) {
      if (outcome !== "ok" || completed > loadEnds || range?.index) continue;
      items += page?.items.length ?? Number(kind === "get" && result !== null);
    }
    const reported = (measures.bytesPerOperation?.value ?? 0) * workload.length;
    if (reported < items * minBytes)
      yield `too few bytes: at most ${Math.round(reported)} reported for ${items} items read (${name})`;
  }
}

/** Unless updates set it, an item has one index key in every database and Region. */
function* checkIndexKeys({ file, cases }: Run) {
  if (file.workload.sets !== undefined) return;
  const indexKeys = new Map<string, string>();
  for (const { name, attempts } of cases) {
    for (const { page, range } of selectWorkload(attempts)) {
      for (const { key, of } of page?.items ?? []) {
        if (of === undefined) continue;
        const entry = [range?.index, of.key, of.sort].join(" ");
        const first = indexKeys.get(entry) ?? key;
        indexKeys.set(entry, first);
        if (first === key) continue;
        yield `different index keys: ${entry} has ${first} and ${key} (${name})`;
        return;
      }
    }
  }
}

export const itemOracles: Readonly<Record<string, (run: Run) => Iterable<string>>> = {
  traffic: checkTraffic,
  "index-keys": checkIndexKeys,
};
