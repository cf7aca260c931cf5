/** Finds labels that a reader cannot read, from their real sizes in Chromium. */

import type { Page } from "playwright-core";

/**
 * Returns a sentence for each visible label inside `selector` that is clipped, ends in an ellipsis,
 * overlaps another label, or is drawn smaller than `minFontSize` pixels. Text that the reader can
 * scroll to is not clipped.
 */
export const findLabelProblems = (
  page: Page,
  selector = "#lead, #film",
  minFontSize = 12,
): Promise<readonly string[]> =>
  page.evaluate(`(${findInPage})(${JSON.stringify(selector)}, ${minFontSize})`);

// This is text because tests are compiled without the DOM's types.
const findInPage = `(selector, minFontSize) => {
  const root = document.querySelector(selector);
  if (root === null) return ["nothing matches " + selector];
  const problems = [];
  const labels = [];
  const isOutside = (box, frame, axis) =>
    axis === "x"
      ? box.left < frame.left - 1 || box.right > frame.right + 1
      : box.top < frame.top - 1 || box.bottom > frame.bottom + 1;
  const isClipped = (box, element, axis) => {
    for (let at = element; at !== null; at = at.parentElement) {
      if (at instanceof SVGElement && !(at instanceof SVGSVGElement)) continue;
      const overflow = getComputedStyle(at)[axis === "x" ? "overflowX" : "overflowY"];
      if (overflow === "auto" || overflow === "scroll") return false;
      // The box of a nested SVG element is that of its content.
      if (overflow !== "visible" && isOutside(box, at.getBoundingClientRect(), axis)) return true;
    }
    return axis === "x" && isOutside(box, document.documentElement.getBoundingClientRect(), axis);
  };
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const element = node.parentElement;
    const text = node.data.trim();
    if (text === "" || element.closest("style, script, title, desc, option")) continue;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    // Text for screen readers is in a box of one pixel.
    if (element.clientWidth === 1 && element.clientHeight === 1) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    // A line's box includes blank space above and below the letters.
    const boxes = [...range.getClientRects()]
      .filter(({ width }) => width > 0)
      .map(({ left, right, top, bottom, width, height }) => {
        const inset = Math.min(height, width * 2) * 0.2;
        return { left, right, top: top + inset, bottom: bottom - inset };
      });
    if (boxes.length === 0) continue;
    const matrix = element.getScreenCTM?.();
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : 1;
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    if (size < minFontSize - 0.1) problems.push('"' + text + '" is ' + size.toFixed(1) + " px high");
    if (/\\S…|…\\S/.test(text)) problems.push('"' + text + '" is shortened');
    if (boxes.some((box) => isClipped(box, element, "x") || isClipped(box, element, "y")))
      problems.push('"' + text + '" is clipped');
    labels.push({ text, boxes });
  }
  const overlap = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
  for (const [index, one] of labels.entries()) {
    for (const other of labels.slice(index + 1)) {
      if (one.boxes.some((box) => other.boxes.some((each) => overlap(box, each))))
        problems.push('"' + one.text + '" overlaps "' + other.text + '"');
    }
  }
  return [...new Set(problems)];
}`;
