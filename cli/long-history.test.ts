/**
 * Stored histories that do not fit in memory give the same check results and exports as those that
 * do.
 */

import test from "ava";
import { checkQuorateHistory } from "../properties/checks/history-files/check-text.ts";
import {
  isLineDelimitedQuorateHistory,
  readQuorateHistory,
} from "../properties/checks/history-files/quorate-history.ts";
import { elle } from "../properties/export/elle.ts";
import { exportHistory } from "../properties/export/exported-lines.ts";
import { historyLines } from "../properties/export/history-lines.ts";
import { jepsenEdn } from "../properties/export/jepsen-edn.ts";
import { porcupine } from "../properties/export/porcupine.ts";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import { scratchInMemory } from "../sim/kernel/scratch.test-helper.ts";

const { recording } = runScenario(leaderCrash, {
  ...{ seed: 7, mode: "fast", record: true },
});
const lines = recording.cases.flatMap(({ result, operations }) => [
  ...historyLines(result.name, operations, result.virtualTime),
]);
const text = lines.join("");
/** Chunk boundaries fall in the middle of lines. */
const pieces = Array.from({ length: Math.ceil(text.length / 5_000) }, (_, place) =>
  text.slice(place * 5_000, (place + 1) * 5_000),
);

test("a history that does not fit in memory gets the same verdict", (t) => {
  t.true(isLineDelimitedQuorateHistory(pieces[0]!));
  const scratch = scratchInMemory(100);
  const found = checkQuorateHistory(pieces, {}, scratch);
  t.deepEqual(found, checkQuorateHistory(text, {}));
  t.is(found[0]?.outcome.verdict, "holds");
  t.true(scratch.taken > 0);
});

test("a stale read is found in a history that does not fit in memory", (t) => {
  const stale = lines.findLastIndex((line) => {
    const { type, f, phase, value } = JSON.parse(line);
    return type === "ok" && f === "get" && phase !== "audit" && value !== null;
  });
  const wrong = lines.with(stale, lines[stale]!.replace(/"value":[^,]+/, '"value":-1'));
  const [found] = checkQuorateHistory(wrong, {}, scratchInMemory(100));
  t.is(found?.outcome.verdict, "broken");
  t.deepEqual(found?.outcome, checkQuorateHistory(wrong.join(""), {})[0]?.outcome);
});

for (const [name, format] of Object.entries({ jepsenEdn, porcupine, elle })) {
  test(`a history that does not fit in memory gives the same export: ${name}`, (t) => {
    const of = (...given: Parameters<typeof readQuorateHistory>) => {
      const { lines: written, ...rest } = exportHistory(
        readQuorateHistory(...given)[0]!.operations,
        format,
      );
      return { ...rest, lines: [...written] };
    };
    const long = of(pieces, scratchInMemory(100));
    t.deepEqual(long, of(text));
    t.true(long.lines.length > 300);
  });
}
