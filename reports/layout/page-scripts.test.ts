import { createHash } from "node:crypto";
import test from "ava";
import * as scripts from "./page-scripts.generated.ts";

/** The type check fails if a script is missing here. */
const maxLengths: Readonly<Record<keyof typeof scripts, number>> = {
  reportScript: 90_000,
  playerScript: 6_000,
  plainPageScript: 6_000,
  listScript: 6_000,
  searchScript: 30_000,
  sweepScript: 6_000,
  studyScript: 330_000,
  playgroundScript: 105_000,
  playgroundEditorScript: 440_000,
  planTabScript: 6_000,
  overviewScript: 6_000,
};

for (const [key, { text, digest }] of Object.entries(scripts)) {
  const name = key.replace(/Script$/, "");
  const maxLength = maxLengths[key as keyof typeof scripts];

  test(`the digest of the ${name} script matches its text`, (t) => {
    t.is(digest, `sha256-${createHash("sha256").update(text).digest("base64")}`);
  });

  test(`the ${name} script is small and cannot close its own element`, (t) => {
    t.true(text.length < maxLength, `it has ${text.length} characters`);
    t.notRegex(text, /<\/?script|<!--/i);
  });

  // Observable Plot and CodeMirror have clocks and XML namespaces, so they get the tests below.
  if (name === "study" || name === "playgroundEditor") continue;

  test(`the ${name} script uses no network, storage or clock`, (t) => {
    t.notRegex(
      // MiniSearch has a map with a method "fetch", and timers for indexing that we do not use.
      name === "search" ? text.replaceAll(/(_index\.|\})fetch\(\w,|setTimeout/g, "") : text,
      /fetch|XMLHttp|import|WebSocket|Storage|cookie|Date|performance|setTimeout|setInterval|eval|https?:/,
    );
    // These scripts show text that the `markup` template has escaped.
    if (!["report", "playground", "planTab", "overview"].includes(name))
      t.notRegex(text, /innerHTML/);
  });
}

test("the study script has its libraries' licenses, and uses no network or storage", (t) => {
  const { text } = scripts.studyScript;
  t.regex(text, /@observablehq\/plot\nCopyright/);
  t.regex(text, /d3-scale\nCopyright/);
  t.notRegex(text, /fetch|XMLHttp|import\(|WebSocket|Storage|cookie|eval\(/);
});

test("only the editor's script has CodeMirror, and it uses no network or lasting storage", (t) => {
  const withEditor = Object.entries(scripts).filter(([, { text }]) => text.includes("cm-content"));
  t.deepEqual(
    withEditor.map(([name]) => name),
    ["playgroundEditorScript"],
  );
  const { text } = scripts.playgroundEditorScript;
  t.regex(text, /@codemirror\/view\nMIT License/);
  t.notRegex(text, /fetch|XMLHttp|import\(|WebSocket|localStorage|indexedDB|cookie|\beval\(/);
});
