import type { FaultSeen, PlannedStep } from "./storyline.ts";

/** A fault that begins. */
export const faultStepOf = (fault: FaultSeen): PlannedStep => ({
  name: nameOf(fault),
  text: faultText(fault),
  from: fault.from,
  until: fault.from + 1,
  messages: [],
  requests: [],
});

const nameOf = ({ name }: FaultSeen): string => name.replaceAll("-", " ");

function faultText({ name, about, words }: FaultSeen): string {
  switch (name) {
    case "crash":
    case "restart":
      return `${about} crashes.`;
    case "zone-outage":
      return `Zone ${about} goes dark: all of its machines are down.`;
    case "pause":
      return `${about} stands still.`;
    case "cut":
      return `The network is cut: nothing passes between ${about.replaceAll(" | ", " and ")}.`;
    default:
      return `${words[0]?.toUpperCase()}${words.slice(1)}.`;
  }
}
