/** Plays animations by setting the time of their CSS animations. Without this script, a page shows one picture per step. */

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
  const animations = findControl("stage").getAnimations({ subtree: true });
  for (const animation of animations) animation.pause();
  let seconds = 0;
  /** The pending animation frame, or 0 while paused. */
  let frame = 0;
  let previousFrameTime: number | undefined;

  const findStep = (): number => starts.findLastIndex((start) => start <= seconds);
  const isAtEnd = (): boolean => seconds >= length - 0.02;
  function seek(target: number): void {
    seconds = Math.min(Math.max(target, 0), length - 0.01);
    for (const animation of animations) animation.currentTime = seconds * 1000;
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
    if (isAtEnd()) pause();
    else frame = requestAnimationFrame(onFrame);
  }
  function toggle(): void {
    if (frame) return pause();
    if (isAtEnd()) seek(0);
    previousFrameTime = undefined;
    playButton.textContent = "❚❚ Pause";
    frame = requestAnimationFrame(onFrame);
  }
  /** Shows the end of the step, so that all of its events are visible. */
  function showStep(index: number): void {
    pause();
    const step = Math.min(Math.max(index, 0), steps.length - 1);
    seek(ends[step]!);
    // Put the step in the URL, except in the playground, which keeps its own state there.
    if (!location.hash.includes("scenario=")) history.replaceState(null, "", `#film=${step + 1}`);
  }
  const showPrevious = (): void => showStep(findStep() - 1);
  const showNext = (): void => showStep(findStep() + 1);
  function followLink(): boolean {
    // The playground may have replaced this animation with another one.
    const match = section.isConnected && /^#film=(\d+)$/.exec(decodeURIComponent(location.hash));
    if (!match) return false;
    showStep(Number(match[1]) - 1);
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
  addEventListener("hashchange", followLink);
  if (!followLink()) seek(0);
}

for (const section of selectAll(".film")) createPlayer(section);
