import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { eventsBySystem } from "../schema/expect-schema.ts";

const readSource = (folder: string): string =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => /(?<!\.test|-helper)\.ts$/.test(path))
    .map((path) => readFileSync(`${folder}/${path}`, "utf8"))
    .join("\n");

test("each system emits the marks of its events, so that a maximum can fail", (t) => {
  for (const [system, events] of Object.entries(eventsBySystem)) {
    const source = readSource(`sim/systems/${system}`) + readSource("sim/parts");
    // These marks end in a variable.
    const marks = [...events.values()].map((it) => it.replace(/^(split-refused|node)-/, ""));
    t.deepEqual(
      marks.filter((mark) => !source.includes(`"${mark}"`)),
      [],
      system,
    );
  }
});
