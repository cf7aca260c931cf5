/**
 * Step-script commands that control messages: `deliver`, `drop`, `copy` and `release`.
 * `stage.flying` holds the messages in flight, oldest first, and `stage.copies` holds the
 * duplicates that have not been released.
 */

import { describeMessage as inWords } from "../runner/record/trace-printer.ts";
import {
  findActor,
  findRunningActor,
  splitTrailingCount,
} from "./command-arguments.test-helper.ts";
import {
  dispatchEvent,
  type InFlightMessage,
  printLine,
  type Stage,
} from "./manual-kernel.test-helper.ts";

/**
 * `deliver b`, `deliver a b` or `deliver a b 1` delivers messages to b, or from a to b, oldest
 * first.
 */
export function deliver(stage: Stage, args: readonly string[]): void {
  for (const inFlight of takeMessages(stage, args)) deliverMessage(stage, inFlight);
}

function deliverMessage(stage: Stage, inFlight: InFlightMessage): void {
  const { from, to, message } = inFlight;
  printLine(stage, formatMessage(stage, inFlight));
  dispatchEvent(stage, findRunningActor(stage, to), { kind: "message", from, message });
}

/** `drop a b` drops the messages that `deliver a b` would deliver. */
export function drop(stage: Stage, args: readonly string[]): void {
  for (const inFlight of takeMessages(stage, args))
    printLine(stage, `${formatMessage(stage, inFlight)}: lost`);
}

/** `copy a b 1` duplicates the selected messages. The duplicates are held until `release`. */
export function copy(stage: Stage, args: readonly string[]): void {
  for (const inFlight of selectMessages(stage, args)) {
    stage.copies.push(inFlight);
    printLine(stage, `${formatMessage(stage, inFlight)}: doubled`);
  }
}

/** `release` delivers all duplicates. */
export function release(stage: Stage): void {
  const { copies } = stage;
  stage.copies = [];
  for (const inFlight of copies) deliverMessage(stage, inFlight);
}

/** Drops all messages in flight to a machine, because a crash closes its connections. */
export function dropMessagesTo(stage: Stage, address: string): void {
  for (const inFlight of stage.flying) {
    if (inFlight.to === address) printLine(stage, `${formatMessage(stage, inFlight)}: lost`);
  }
  stage.flying = stage.flying.filter(({ to }) => to !== address);
  stage.copies = stage.copies.filter(({ to }) => to !== address);
}

function takeMessages(stage: Stage, args: readonly string[]): readonly InFlightMessage[] {
  const taken = selectMessages(stage, args);
  stage.flying = stage.flying.filter((inFlight) => !taken.includes(inFlight));
  return taken;
}

function selectMessages(stage: Stage, args: readonly string[]): readonly InFlightMessage[] {
  const { names, count } = splitTrailingCount(args);
  for (const name of names) findActor(stage, name);
  if (names.length === 0 || names.length > 2) {
    throw new RangeError(
      `expected one replica name (receiver) or two (sender and receiver), got "${args.join(" ")}"`,
    );
  }
  const [to, from] = names.toReversed();
  const matching = stage.flying.filter(
    (inFlight) => inFlight.to === to && (from === undefined || inFlight.from === from),
  );
  const source = from === undefined ? "" : ` from ${from}`;
  if (matching.length === 0) printLine(stage, `no message to ${to}${source}`);
  return matching.slice(0, count);
}

const formatMessage = ({ role }: Stage, { from, to, message }: InFlightMessage): string =>
  `${from} -> ${to}  ${inWords(message, role)}`;
