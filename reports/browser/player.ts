/**
 * Plays every animation on the page, including those that are inserted later. Without this script,
 * a page shows one picture per step.
 *
 * A player keeps its simulated time, in microseconds, in the `data-time` attribute of its `.film`
 * element.
 */

import { hasOwnView, onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { findEnclosing, selectAll } from "./dom.ts";

const findControl = (section: HTMLElement, name: string): HTMLInputElement =>
  section.querySelector(`.film-${name}`)!;

const listSteps = (section: HTMLElement) => selectAll(".film-strip li", section);

/**
 * Holds the position of one animation, in seconds, and shows the matching frame and caption.
 *
 * @param onStop is called when the animation stops playing
 */
function createPlayback(section: HTMLElement, onStop: () => void) {
  // `data-steps` holds two playback times per step: its start, and the time at which all of its
  // events are visible.
  const boundaries = section.dataset.steps!.split(" ").map(Number);
  const starts = boundaries.filter((_, index) => index % 2 === 0);
  const ends = boundaries.filter((_, index) => index % 2 === 1);
  const length = Number(section.dataset.length);
  const steps = listSteps(section);
  // `data-clock` holds pairs of a playback time and the simulated time that is shown from then on.
  const clockEntries = section.dataset.clock!.split(" ").map((pair) => pair.split(":").map(Number));
  const getTime = (event: HTMLElement): number => Number(event.dataset.at);
  // The Step buttons stop at the start of each step, and at each of its events.
  const stops = steps.flatMap((step, index) => {
    const events = selectAll("[data-at]", step).map(getTime);
    return events.length === 0 ? ends[index]! : [starts[index]! + 0.02, ...events];
  });
  const setText = (name: string, text: string): void => {
    const element = findControl(section, name);
    if (element.textContent !== text) element.textContent = text;
  };
  let seconds = 0;
  /** The animation opens on its key step, but plays from the start. */
  let isAtOpeningFrame = false;
  /** Undefined while paused. */
  let frameRequest: number | undefined;
  let previousFrameTime: number | undefined;

  const findStep = (): number => starts.findLastIndex((start) => start <= seconds);
  const isAtEnd = (): boolean => seconds >= length - 0.02;
  function seek(target: number): void {
    isAtOpeningFrame = false;
    seconds = Math.min(Math.max(target, 0), length - 0.01);
    // A negative delay on a paused CSS animation selects a frame, even while the element is hidden.
    findControl(section, "stage").style.setProperty("--film-delay", `${-seconds}s`);
    section.dataset.time = String(clockEntries.findLast(([second]) => second! <= seconds)![1]);
    findControl(section, "seek").value = String(seconds);
    const current = steps[findStep()]!;
    const event = selectAll("[data-at]", current).findLast((each) => getTime(each) <= seconds);
    setText("caption", current.querySelector("p")!.textContent);
    setText("event", event?.textContent.trim() ?? "");
    setText("clock", `simulated time ${(Number(section.dataset.time) / 1e6).toFixed(6)} s`);
    for (const step of steps) {
      const link = step.querySelector("a")!;
      if (step === current) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
    }
  }
  function pause(): void {
    if (frameRequest !== undefined) cancelAnimationFrame(frameRequest);
    frameRequest = undefined;
    findControl(section, "play").textContent = "▶ Play";
  }
  function onFrame(now: number): void {
    if (previousFrameTime !== undefined)
      seek(
        seconds + ((now - previousFrameTime) / 1000) * Number(findControl(section, "speed").value),
      );
    previousFrameTime = now;
    if (!section.checkVisibility()) pause();
    else if (isAtEnd()) toggle();
    else frameRequest = requestAnimationFrame(onFrame);
  }
  function toggle(): void {
    if (frameRequest !== undefined) {
      pause();
      return onStop();
    }
    if (isAtEnd() || isAtOpeningFrame) seek(0);
    previousFrameTime = undefined;
    findControl(section, "play").textContent = "❚❚ Pause";
    frameRequest = requestAnimationFrame(onFrame);
  }
  /** Shows the end of the step, so that all of its events are visible. */
  function seekToStep(index: number): void {
    pause();
    seek(ends[Math.min(Math.max(index, 0), steps.length - 1)]!);
  }
  function seekToEvent(offset: number): void {
    pause();
    seek(stops[stops.findLastIndex((stop) => stop <= seconds) + offset] ?? seconds);
  }
  function showOpeningFrame(): void {
    seekToStep(Number(section.dataset.key));
    isAtOpeningFrame = true;
  }
  /** Returns the step from 1, and the playback time unless that is the end of the step. */
  const getPosition = () => ({
    film: findStep() + 1,
    frame: seconds === ends[findStep()] ? undefined : Number(seconds.toFixed(4)),
  });
  return { seek, pause, toggle, getPosition, seekToStep, seekToEvent, showOpeningFrame };
}

/** Connects the buttons, the keyboard and the URL to an animation. */
function createPlayer(section: HTMLElement): void {
  section.classList.add("film-plays");
  const { seek, pause, toggle, getPosition, seekToStep, seekToEvent, showOpeningFrame } =
    createPlayback(section, updateUrl);
  const usesUrl = section.id === "film" && hasOwnView();

  function updateUrl(): void {
    if (usesUrl) updateAddress({ ...getPosition(), panel: undefined }, { anchor: "" });
  }
  const move = (seekTo: (target: number) => void, target: number) => (): void => {
    seekTo(target);
    updateUrl();
  };
  const [showPrevious, showNext] = [move(seekToEvent, -1), move(seekToEvent, 1)];
  function followLink(): void {
    const { anchor, values } = parseAddress();
    const [step, frame] = ["film", "frame"].map((key) => Number.parseFloat(values.get(key) ?? ""));
    if (!usesUrl || !Number.isInteger(step)) return showOpeningFrame();
    seekToStep(step! - 1);
    if (Number.isFinite(frame)) seek(frame!);
    if (!anchor) section.scrollIntoView();
  }

  findControl(section, "play").addEventListener("click", toggle);
  findControl(section, "back").addEventListener("click", showPrevious);
  findControl(section, "on").addEventListener("click", showNext);
  const slider = findControl(section, "seek");
  slider.addEventListener("input", () => {
    pause();
    seek(Number(slider.value));
  });
  slider.addEventListener("change", updateUrl);
  for (const [index, step] of listSteps(section).entries()) {
    step.querySelector("a")!.addEventListener("click", (event) => {
      event.preventDefault();
      move(seekToStep, index)();
    });
  }
  section.addEventListener("keydown", (event) => {
    const action = { " ": toggle, ArrowLeft: showPrevious, ArrowRight: showNext }[event.key];
    // The space bar still presses the focused control.
    const isNative = event.key === " " && findEnclosing(event, "select, button, summary");
    if (!action || isNative || event.defaultPrevented || event.altKey || event.metaKey) return;
    event.preventDefault();
    action();
  });
  if (usesUrl) onAddressChange(() => section.isConnected && followLink());
  followLink();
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
