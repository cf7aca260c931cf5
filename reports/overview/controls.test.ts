import { testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import { createRun } from "../../properties/outcome/cases.test-helper.ts";
import { renderControls } from "./controls.ts";
import { listMatches } from "./recordings.test-helper.ts";

testRule(
  "a control marks its default and checks its value, even one that it does not offer",
  (value: string) =>
    listMatches(
      renderControls(
        createRun([], {
          controls: [{ name: "w", label: "Quorum", value, default: "1", values: ["1", "2"] }],
        }),
        "s-",
      ).markup,
      /name="s-w" data-name="w" value=(.*?)>/g,
    ),
  [
    ["1", ['"1" data-default checked', '"2"']],
    ["5", ['"1" data-default', '"2"', '"5" checked']],
  ],
);

testRule(
  "a note follows the last control that has it",
  (notes: readonly string[]) => {
    const control = { value: "1", default: "1", values: ["1"] };
    const controls = notes.map((note, at) => ({
      ...control,
      name: `c${at}`,
      label: `c${at}`,
      note,
    }));
    return listMatches(
      renderControls(createRun([], { controls }), "s-").markup,
      /<(?:legend|p [^>]*)>(.*?)</g,
    );
  },
  [
    [
      ["<b>", ""],
      ["c0", "&lt;b&gt;", "c1"],
    ],
    [
      ["Same.", "Same."],
      ["c0", "c1", "Same."],
    ],
  ],
);
