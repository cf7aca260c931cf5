import type { DescribedFault, PlannedStep } from "./storyline.ts";

/** Creates the animation step for the start of a fault. */
export const createFaultStep = (fault: DescribedFault): PlannedStep => ({
  name: formatFaultName(fault),
  text: describeFaultStart(fault),
  from: fault.from,
  until: fault.from + 1,
  messages: [],
  requests: [],
});

const formatFaultName = ({ name }: DescribedFault): string => name.replaceAll("-", " ");

/**
 * Returns a sentence about the start of a fault. `about` is the fault's target, and `words` is its
 * full description.
 */
function describeFaultStart({ name, about, words }: DescribedFault): string {
  switch (name) {
    case "crash":
    case "restart":
      return `${about} crashes.`;
    case "zone-outage":
      return `Zone ${about} has an outage: all of its machines are down.`;
    case "pause":
      return `${about} is paused.`;
    case "cut":
      return `A network partition separates ${about.replaceAll(" | ", " and ")}.`;
    default:
      return `${words[0]?.toUpperCase()}${words.slice(1)}.`;
  }
}
