import test from "ava";
import { matchesGoldenStyle } from "../golden-picture.test-helper.ts";
import * as sheets from "./sheets.generated.ts";

const listNames = (css: string, pattern: RegExp) =>
  new Set([...css.matchAll(pattern)].map(([, name]) => name));

test("the golden charts use the same style sheet as the report [golden]", (t) => {
  matchesGoldenStyle(t);
});

test("every color has a light and a dark value", (t) => {
  const [light, dark] = sheets.themeStyle.split("@media");
  t.true(listNames(light!, /--([\w-]+):/g).has("paper"));
  t.deepEqual(listNames(dark!, /--([\w-]+):/g), listNames(light!, /--([\w-]+):/g));
});

test("every variable that a style sheet uses is defined", (t) => {
  const css = Object.values(sheets).join("");
  const setInMarkup = new Set(
    "cell chart-gap cluster-width columns film-delay gap series".split(" "),
  );
  const undefinedNames = listNames(css, /var\(--([\w-]+)\)/g)
    .difference(listNames(css, /--([\w-]+):/g))
    .difference(setInMarkup);
  t.deepEqual([...undefinedNames], []);
});
