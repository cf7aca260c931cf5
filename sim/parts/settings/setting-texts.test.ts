import test from "ava";
import { seconds } from "../../kernel/time.ts";
import { duration } from "./setting.ts";
import { settingTexts } from "./setting-texts.ts";

const nativeTexts = settingTexts<{ bugs: string[] }>(
  {
    gcGrace: duration({
      default: seconds(1),
      native: "gc_grace_seconds",
      bareUnit: "s",
      meaning: "",
      source: "",
    }),
  },
  {},
);

test("a native name sets the same value, and a plain number is in its unit", (t) => {
  for (const value of ["60", "1min"]) {
    const changes = nativeTexts.changed({ bugs: [] }, { gc_grace_seconds: value });
    t.deepEqual(changes as unknown, { gcGrace: seconds(60) });
  }
  t.throws(() => nativeTexts.changed({ bugs: [] }, { gcGrace: "60" }), { message: /a duration/ });
  t.throws(() => nativeTexts.changed({ bugs: [] }, { gc_grace_second: "1" }), {
    message: /gc_grace_seconds/,
  });
  t.throws(() => nativeTexts.changed({ bugs: [] }, { gcGrace: "1s", gc_grace_seconds: "2" }), {
    message: /given twice/,
  });
});
