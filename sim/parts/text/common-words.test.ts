import { fc, testProp } from "@fast-check/ava";
import { separateCommonWords } from "./common-words.ts";

const words = fc.array(fc.constantFrom("a", "ab", "b", "ba"), { maxLength: 5 });

testProp(
  "each text has exactly the common words and its other words, which are not among them",
  [words, fc.array(words, { minLength: 1, maxLength: 3 })],
  (t, start, endings) => {
    const lists = endings.map((ending) => [...start, ...ending]);
    const { prefix, others } = separateCommonWords(lists.map((list) => list.join(" ")));
    const common = new Set(prefix.split(" ").slice(0, -1));
    for (const [index, list] of lists.entries()) {
      t.deepEqual(common.union(new Set(others[index])), new Set(list));
      t.true(common.isDisjointFrom(new Set(others[index])));
    }
  },
);
