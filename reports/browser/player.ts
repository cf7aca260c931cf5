/**
 * Plays every animation on the page, including those that are inserted later. Without this script,
 * a page shows one picture per step.
 *
 * A player keeps its simulated time, in microseconds, in the `data-time` attribute of its `.film`
 * element.
 */

import { findEnclosing, selectAll } from "./dom.ts";

function createPlayer(section: HTMLElement): void {
  const findControl = (name: string): HTMLInputElement => section.querySelector(`.film-${name}`)!;
  const [slider, playButton, caption] = [
    findControl("seek"),
    findControl("play"),
    findControl("caption"),
  ];
  // `data-steps` holds two playback times per step: its start, and the time at which all of its
  // events are visible.
  const boundaries = section.dataset.steps!.split(" ").map(Number);
  const starts = boundaries.filter((_, index) => index % 2 === 0);
  const ends = boundaries.filter((_, index) => index % 2 === 1);
  const length = Number(section.dataset.length);
  const steps = selectAll(".film-strip li", section);
  section.classList.add("film-plays");
  // `data-clock` holds pairs of a playback time and the simulated time that is shown from then on.
  const clock = section.dataset.clock!.split(" ").map((pair) => pair.split(":").map(Number));
  // Only a page's own animation has an ID, and only that one uses the URL.
  const usesUrl = section.id === "film" && !section.closest("[data-keeps-url]");
  let seconds = 0;
  /** The animation opens on its key step, but plays from the start. */
  let isAtOpeningFrame = false;
  /** The pending animation frame, or 0 while paused. */
  let frame = 0;
  let previousFrameTime: number | undefined;

  const findStep = (): number => starts.findLastIndex((start) => start <= seconds);
  const isAtEnd = (): boolean => seconds >= length - 0.02;
  function seek(target: number): void {
    isAtOpeningFrame = false;
    seconds = Math.min(Math.max(target, 0), length - 0.01);
    // A negative delay on a paused CSS animation selects a frame, even while the element is hidden.
    findControl("stage").style.setProperty("--film-delay", `${-seconds}s`);
    section.dataset.time = String(clock.findLast(([second]) => second! <= seconds)![1]);
    slider.value = String(seconds);
    const current = steps[findStep()]!;
    const text = current.querySelector("p")!.textContent;
    if (caption.textContent !== text) caption.textContent = text;
    for (const step of steps) {
      const link = step.querySelector("a")!;
      if (step === current) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
    }
  }
  function pause(): void {
    cancelAnimationFrame(frame);
    frame = 0;
    playButton.textContent = "▶ Play";
  }
  function onFrame(now: number): void {
    if (previousFrameTime !== undefined)
      seek(seconds + ((now - previousFrameTime) / 1000) * Number(findControl("speed").value));
    previousFrameTime = now;
    if (isAtEnd() || !section.checkVisibility()) pause();
    else frame = requestAnimationFrame(onFrame);
  }
  function toggle(): void {
    if (frame) return pause();
    if (isAtEnd() || isAtOpeningFrame) seek(0);
    previousFrameTime = undefined;
    playButton.textContent = "❚❚ Pause";
    frame = requestAnimationFrame(onFrame);
  }
  /** Shows the end of the step, so that all of its events are visible. */
  function showStep(index: number): void {
    pause();
    const step = Math.min(Math.max(index, 0), steps.length - 1);
    seek(ends[step]!);
    if (usesUrl) history.replaceState(null, "", `#film=${step + 1}`);
  }
  const showPrevious = (): void => showStep(findStep() - 1);
  const showNext = (): void => showStep(findStep() + 1);
  function followLink(): boolean {
    const match = usesUrl && /^#film(?:=|%3D)(\d+)$/i.exec(location.hash);
    if (!match) return false;
    showStep(Number(match[1]) - 1);
    for (let at = section.closest("details"); at; at = at.parentElement!.closest("details"))
      at.open = true;
    section.scrollIntoView();
    return true;
  }

  playButton.addEventListener("click", toggle);
  findControl("back").addEventListener("click", showPrevious);
  findControl("on").addEventListener("click", showNext);
  slider.addEventListener("input", () => {
    pause();
    seek(Number(slider.value));
  });
  for (const [index, step] of steps.entries()) {
    step.querySelector("a")!.addEventListener("click", (event) => {
      event.preventDefault();
      showStep(index);
    });
  }
  section.addEventListener("keydown", (event) => {
    const action = { " ": toggle, ArrowLeft: showPrevious, ArrowRight: showNext }[event.key];
    if (!action || findEnclosing(event, "select, input, button") || event.altKey || event.metaKey)
      return;
    event.preventDefault();
    action();
  });
  if (usesUrl) addEventListener("hashchange", followLink);
  if (followLink()) return;
  seek(ends[Number(section.dataset.key)]!);
  isAtOpeningFrame = true;
}

function startNewPlayers(): void {
  // `.film-end` comes last, so an animation that has it has been parsed completely.
  for (const section of selectAll(".film:not(.film-plays):has(.film-end)")) createPlayer(section);
}

startNewPlayers();
// A page may contain this script more than once.
if (document.documentElement.dataset.filmPlayer === undefined) {
  document.documentElement.dataset.filmPlayer = "";
  const containsAnimation = (node: Node): boolean =>
    node instanceof HTMLElement &&
    (node.matches(".film-end") || node.querySelector(".film-end") !== null);
  new MutationObserver((changes) => {
    if (changes.some(({ addedNodes }) => [...addedNodes].some(containsAnimation)))
      startNewPlayers();
  }).observe(document.documentElement, { childList: true, subtree: true });
}
