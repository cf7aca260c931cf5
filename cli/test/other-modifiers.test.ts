/** The cells of `run` that expectations/false-expectations.test.ts omits. */

import test from "ava";
import {
  checkCells,
  everyModifier,
  subjects,
} from "./expectations/false-expectations.test-helper.ts";

for (const subject of subjects) {
  const others = everyModifier.filter((name) => !subject.checkedModifiers.includes(name));
  if (others.length > 0)
    test.serial(`${subject.name} in ${subject.place} never passes in silence [slow]`, (t) =>
      checkCells(t, subject, (runner) => (runner === "run" ? others : [])),
    );
}
