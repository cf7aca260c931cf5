import { createHash } from "node:crypto";
import test from "ava";
import {
  listScript,
  playerScript,
  playgroundScript,
  reportScript,
  searchScript,
  sweepScript,
  zoomScript,
} from "./page-scripts.generated.ts";

for (const [name, { text, digest }, maxLength] of [
  ["report", reportScript, 10_000],
  ["zoom", zoomScript, 10_000],
  ["player", playerScript, 6_000],
  ["list", listScript, 6_000],
  ["search", searchScript, 30_000],
  ["sweep", sweepScript, 6_000],
  ["playground", playgroundScript, 12_000],
] as const) {
  test(`the digest of the ${name} script matches its text`, (t) => {
    t.is(digest, `sha256-${createHash("sha256").update(text).digest("base64")}`);
  });

  test(`the ${name} script is small and cannot close its own element`, (t) => {
    t.true(text.length < maxLength, `it has ${text.length} characters`);
    t.notRegex(text, /<\/|<!--/);
  });

  test(`the ${name} script uses no network, storage or clock`, (t) => {
    t.notRegex(
      // MiniSearch has a map with a method "fetch", and timers for indexing that we do not use.
      name === "search" ? text.replaceAll(/(_index\.|\})fetch\(\w,|setTimeout/g, "") : text,
      /fetch|XMLHttp|import|WebSocket|Storage|cookie|Date|performance|setTimeout|setInterval|eval|https?:/,
    );
    if (name !== "playground") t.notRegex(text, /innerHTML/);
  });
}
