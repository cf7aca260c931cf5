import test from "ava";
import { markup } from "../text/escape.ts";
import { embedFragment } from "./excerpts.ts";

test("an embedded picture gets its own IDs, and links to the rest of its report", (t) => {
  const text = ' id="a" href="#a"';
  const picture = markup`<svg id="a" aria-labelledby="a b"><clipPath id="b"/><g clip-path="url(#b)" fill="url(#dots)"/><a href="#b"/><a href="#op=3">${text}</a></svg>`;
  t.is(
    embedFragment(picture, "x-", "x.html").markup,
    markup`<svg id="x-a" aria-labelledby="x-a x-b"><clipPath id="x-b"/><g clip-path="url(#x-b)" fill="url(#dots)"/><a href="#x-b"/><a href="x.html#op=3">${text}</a></svg>`
      .markup,
  );
});
