import test from "ava";
import { openBrowser, openPage } from "./browser.test-helper.ts";
import { findLabelProblems } from "./label-check.test-helper.ts";

test("the label check finds each kind of unreadable label, and no others [needs chromium]", async (t) => {
  const html = `<meta charset="utf-8"><div id="lead" style="font:14px sans-serif">
<svg width="200" height="100"><text x="0" y="20">first</text><text x="10" y="22">second</text>
<text x="0" y="20" visibility="hidden">hidden</text><text x="180" y="50">past the edge</text>
<text x="0" y="80">book pen…</text></svg>
<svg width="100" viewBox="0 0 200 40"><text y="20">scaled down</text></svg>
<p style="width:20px;overflow:hidden;white-space:nowrap">cut off</p>
<p style="width:20px;overflow:auto;white-space:nowrap">can be scrolled</p><p>fine</p></div>`;
  const { page } = await openPage(t, await openBrowser(t), html);
  t.deepEqual(await findLabelProblems(page), [
    '"past the edge" is clipped',
    '"book pen…" is shortened',
    '"scaled down" is 7.0 px high',
    '"cut off" is clipped',
    '"first" overlaps "second"',
  ]);
});
