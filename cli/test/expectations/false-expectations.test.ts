import test from "ava";
import { checkCells, everyModifier, subjects } from "./false-expectations.test-helper.ts";

for (const [index, subject] of subjects.entries())
  test.serial(`${subject.name} in ${subject.place} never passes in silence [check]`, (t) =>
    checkCells(t, subject, (runner, accepted, position) => {
      if (runner === "run") return subject.checkedModifiers;
      // Each other runner gets one modifier, which rotates with the subject.
      const rotating = accepted[1 + ((index + position) % (accepted.length - 1))] ?? "none";
      return new Set(["none", rotating]);
    }),
  );

test("the check gives run every modifier with every kind of expectation, and in every place", (t) => {
  for (const key of ["name", "place"] as const)
    for (const [value, group] of Map.groupBy(subjects, (subject) => subject[key])) {
      const checked = new Set(group.flatMap(({ checkedModifiers }) => checkedModifiers));
      t.deepEqual([...new Set(everyModifier).difference(checked)], [], value);
    }
});
