/**
 * Expresses an animation as a CSS style sheet. Browsers play it without a script, and a script can
 * set its time. With reduced motion or no animation support, it shows one still frame.
 */

import { type Markup, round, trusted } from "../text/escape.ts";

export interface AnimationSheet {
  /** Returns a class for an element that is visible between two times, in seconds. */
  createVisibilityClass(from: number, until: number): string;
  /**
   * Returns a class for an element that moves along evenly spaced points and is visible only while it
   * moves.
   */
  createMotionClass(from: number, until: number, path: readonly Point[]): string;
  /** Returns a class for a ring whose drawn length changes from one fraction to another. */
  createRingClass(
    from: number,
    until: number,
    shares: readonly [number, number],
    length: number,
  ): string;
  style(): Markup;
}

export type Point = readonly [x: number, y: number];

const fadeSeconds = { in: 0.05, out: 0.25 };

/**
 * @param id the prefix that distinguishes this sheet's classes from others on the page
 * @param length the duration in seconds, after which the animation repeats
 * @param still the time in seconds of the frame shown when animation is off
 */
export function createAnimationSheet(id: string, length: number, still: number): AnimationSheet {
  const classes = new Map<string, string>();
  const rules: string[] = [];
  const toPercent = (second: number): string =>
    `${Math.round((Math.min(Math.max(second, 0), length) / length) * 100_000) / 1_000}%`;
  const addClass = (base: string, timing: string, frames: string): string => {
    const key = base + frames;
    const existing = classes.get(key);
    if (existing !== undefined) return existing;
    const name = `${id}${classes.size}`;
    classes.set(key, name);
    rules.push(
      `.${name}{${base};animation:${name} ${round(length)}s ${timing} infinite}@keyframes ${name}{${frames}}`,
    );
    return name;
  };
  const isInStillFrame = (from: number, until: number): boolean => from <= still && still < until;
  return {
    createVisibilityClass(from, until) {
      const hidden = "visibility:hidden";
      const frames = [
        from > 0 ? `0%{${hidden}}` : "",
        `${toPercent(from)}{visibility:visible}`,
        until < length ? `${toPercent(until)}{${hidden}}` : "",
      ];
      return addClass(
        isInStillFrame(from, until) ? "visibility:visible" : hidden,
        "step-end",
        frames.join(""),
      );
    },
    createMotionClass(from, arrived, path) {
      const [start, end] = [path[0]!, path.at(-1)!];
      // Two keyframes at the same time would merge, and the element would fade in from the very
      // start.
      const until = Math.max(arrived, from + 2 * fadeSeconds.in);
      const translateTo = ([x, y]: Point): string =>
        `transform:translate(${round(x)}px,${round(y)}px)`;
      const waypointFrames = path
        .slice(1, -1)
        .map(
          (point, index) =>
            `${toPercent(from + ((until - from) * (index + 1)) / (path.length - 1))}{${translateTo(point)}}`,
        );
      const frames = `0%,${toPercent(from)}{opacity:0;${translateTo(start)}}${toPercent(from + fadeSeconds.in)}{opacity:1}${waypointFrames.join("")}${toPercent(until)}{opacity:1;${translateTo(end)}}${toPercent(until + fadeSeconds.out)},to{opacity:0;${translateTo(end)}}`;
      return addClass("opacity:0", "linear", frames);
    },
    createRingClass(from, until, shares, ringLength) {
      const [first, last] = shares.map(
        (share) => `stroke-dasharray:${round(share * ringLength)} ${round(ringLength)}`,
      );
      return addClass(
        `${first}`,
        "linear",
        `0%,${toPercent(from)}{${first}}${toPercent(until)},to{${last}}`,
      );
    },
    style: () => trusted(rules.join("\n")),
  };
}
