/** Builds the steps in which acknowledged writes travel to an index or another Region. */

import type {
  AnimationRecorder,
  RecordedMessage,
} from "../../../../properties/recorders/animation-recorder.ts";
import type { AnimationStep } from "../../../../properties/results/animation.ts";
import { toRegionId } from "../../../../properties/results/display-names.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import { describeLaterWrites, formatValue } from "./request-step.ts";
import { type ObservedRun, type Propagation, targetsItem } from "./storyline.ts";

/** The destination's replicas are shown for this long after an update arrives, in µs. */
export const applyTime = 5_000;

const maxCommitTime = 100_000;

/** @param getStore returns "table" or the kind of index for a replica, and otherwise undefined */
export function buildPropagationSteps(
  { writes, destination = "", isKey }: Propagation,
  { carried, copies }: Pick<AnimationRecorder, "carried" | "copies">,
  run: ObservedRun,
  getStore: (role: string) => string | undefined,
): readonly AnimationStep[] {
  const isInRegion = (table: string, name: string) => table.startsWith(`${toRegionId(name)}:`);
  // A global table's GSI is named as in "by-state in us-east-1".
  const [index = "", region] = destination.split(" in ");
  const isDestination = (table: string): boolean =>
    region === undefined
      ? table.endsWith(destination) || isInRegion(table, destination)
      : table.endsWith(index) && isInRegion(table, region);
  const arrivals = writes.flatMap((write): AnimationStep[] => {
    const rival = writes.find((other) => other !== write);
    const outgoing = carried.filter(({ sentAt, update }) => {
      const { table = destination } = update!;
      const isWanted = rival ? table === rival.item?.table : isDestination(table);
      return isWanted && sentAt > write.invoked && table !== write.item?.table;
    });
    const all = selectUpdate(outgoing, write, run);
    const last = all.findLast(({ to, fate }) => fate !== "dropped" && getStore(to) !== undefined);
    const show = ({ update }: RecordedMessage, after: number, among = all) => {
      const sent = among.filter((each) => each.update!.attempt === update!.attempt);
      // A router may try the same replicas dozens of times during an election.
      const messages = sent.filter(
        (each) =>
          each ===
          sent.findLast(
            ({ from, to, fate }) => from === each.from && to === each.to && fate === each.fate,
          ),
      );
      const ends = messages.map((each) => (each.fate === "dropped" ? each.sentAt : each.arrivedAt));
      return {
        from: messages[0]!.sentAt,
        until: Math.max(...ends) + after,
        messages,
        requests: [],
        propagatedWrite: write.request,
      };
    };
    const steps: AnimationStep[] = [];
    const lost = all
      .filter(({ fate }) => fate === "dropped")
      .sort((one, other) => one.sentAt - other.sentAt);
    if (lost[0] !== undefined && rival === undefined) {
      const text = `The update cannot reach ${run.getMachine(lost[0].to)}${explainFault(lost[0], run)}, so it must be sent again.`;
      steps.push({ name: "update is blocked", text, ...show(lost[0], 500) });
    }
    // A replicator does not send a write if another Region's write follows it in the same batch.
    const incoming = carried.filter(
      ({ update, arrivedAt }) =>
        getRegion(update!.table) !== "" &&
        update!.table === write.item?.table &&
        arrivedAt > (write.completed ?? write.invoked),
    );
    const replacement =
      all.length === 0 && !rival && incoming.find((each) => isApplied(each, copies));
    if (replacement) {
      const text = `${run.getMachine(replacement.to)} receives a later write from another Region, which replaces the item before this write has been sent${destination && ` to ${destination}`}.`;
      const shown = { ...show(replacement, applyTime, incoming), at: replacement.arrivedAt };
      return [{ name: "write is replaced", text, ...shown, ...(isKey && { isKey }) }];
    }
    if (last === undefined) return steps;
    const shown = { ...show(last, applyTime), at: last.arrivedAt, ...(isKey && { isKey }) };
    const receiver = run.getMachine(last.to);
    const delay = lengthText(last.arrivedAt - write.invoked);
    if (rival === undefined) {
      const target = getStore(last.to) === "table" ? "another Region" : `the ${getStore(last.to)}`;
      const subject =
        isDeletion(last) && write.kind !== "delete"
          ? "item no longer exists, so its deletion"
          : "write";
      const text = `The ${subject} propagates to ${target}, where ${receiver} receives it ${delay} after the client sent ${subject === "write" ? "it" : "the write"}.${last.update!.version === undefined ? describeLaterWrites(write, last.sentAt, run) : ""}`;
      const held = shown.messages.find(
        ({ fault, fate, sentAt, arrivedAt }) =>
          fault && fate !== "dropped" && 2 * (arrivedAt - sentAt) > last.arrivedAt - write.invoked,
      );
      const reason = held ? ` The update was held up${explainFault(held, run)}.` : "";
      return [...steps, { name: `write reaches ${target}`, text: text + reason, ...shown }];
    }
    const value = String(last.update!.value ?? "nothing");
    const before = copies.findLast(
      ({ role, at }) => role === last.to && at <= last.arrivedAt,
    )?.text;
    const wins = isApplied(last, copies);
    const [name, result] =
      before === value
        ? [
            "equal values meet",
            "It already has this value from its own Region. Only the later write counts, because changes are not merged",
          ]
        : wins
          ? [
              "later write wins",
              `It replaces ${formatValue(before)}, because the later timestamp wins`,
            ]
          : ["earlier write loses", `It keeps ${formatValue(before)}, which has a later timestamp`];
    const text = `${receiver} receives the other Region's value, ${formatValue(value)}, ${delay} after ${write.process} wrote. ${result}.${describeLaterWrites(write, shown.until, run)}`;
    return [{ name, text, ...shown, ...(wins && before !== value && { isWrong: true }) }];
  });
  // An update that is sent after one Region has lost is no longer part of the conflict.
  arrivals.sort((one, other) => one.from - other.from);
  const decision = arrivals.find(({ isWrong }) => isWrong);
  return arrivals.filter(({ from }) => decision === undefined || from <= decision.until);
}

function explainFault({ fault }: RecordedMessage, { faults }: ObservedRun): string {
  const band = faults.find(
    ({ name, about, from }) => name === fault?.name && about === fault.about && from === fault.from,
  );
  return band ? ` because ${band.summary}` : "";
}

const isApplied = (
  { to, arrivedAt, update }: RecordedMessage,
  copies: AnimationRecorder["copies"],
): boolean =>
  copies.some(
    ({ role, at, text }) =>
      role === to &&
      at > arrivedAt &&
      at <= arrivedAt + maxCommitTime &&
      text === String(update!.value ?? "nothing"),
  );

const getRegion = (table = ""): string => table.slice(0, table.indexOf(":") + 1);

const isDeletion = ({ update }: RecordedMessage): boolean =>
  update!.table !== undefined && (update!.version ?? update!.value ?? undefined) === undefined;

/** Returns the messages of the write's update, or of a later update into which it was merged. */
function selectUpdate(
  messages: readonly RecordedMessage[],
  write: Operation,
  { load }: ObservedRun,
) {
  const isSameItem = targetsItem(write.item);
  const later = load
    .filter(({ invoked }) => invoked >= write.invoked)
    .flatMap((each) => each.parts?.map((part) => ({ ...each, ...part }) as Operation) ?? each)
    .filter((each) => isWrite(each) && isSameItem(each));
  const first = messages
    .toSorted((one, other) => one.sentAt - other.sentAt)
    .find(({ update, sentAt }) => {
      const { table, version, value } = update!;
      // Each Region numbers an item's versions itself.
      if (version !== undefined && getRegion(table) === getRegion(write.item?.table))
        return version === write.version;
      const wrote = (each: Operation) =>
        (each.kind === "put" ? each.argument : each.result) === value;
      return table === undefined || later.some((each) => each.invoked < sentAt && wrote(each));
    });
  // No client writes the deletion of an item that expired before it was sent.
  const chosen = first ?? messages.findLast(isDeletion);
  return messages.filter(({ update }) => update!.id === chosen?.update?.id);
}
