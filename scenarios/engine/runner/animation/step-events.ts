/** Writes a caption for each message and each change to a log in an animation. */

import type { RecordedMessage } from "../../../../properties/recorders/animation-recorder.ts";
import type {
  Animation,
  AnimationStep,
  LogChange,
} from "../../../../properties/results/animation.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import { countOf, lengthText } from "../../../../sim/parts/text/number-text.ts";

export function addEvents(
  step: AnimationStep,
  { roles, logs = [], leases, statuses }: Animation,
): AnimationStep {
  const find = (address: string) => roles.find(({ role }) => role === address);
  const isClient = (role: string): boolean => find(role)?.part === "client";
  const name = (role: string): string => (isClient(role) ? role : (find(role)?.machine ?? role));
  const describe = ({ from, to, kind, fate, action }: RecordedMessage): string => {
    if (fate === "dropped") return `The message from ${name(from)} does not reach ${name(to)}.`;
    if (isClient(from)) return `${from} sends its request to ${name(to)}.`;
    const object = nouns.get(kind) ?? (isClient(to) ? "the response" : `“${kind}”`);
    return `${name(from)} ${(!isClient(to) && action) || `sends ${object} to ${name(to)}`}.`;
  };
  // Two attempts of a request can fail at the same instant, with the same sentence.
  const captions = new Map<number, Set<string>>();
  const add = (at: number, text: string): void => {
    if (text !== "" && at > step.from && at <= step.until)
      captions.set(at, (captions.get(at) ?? new Set<string>()).add(text));
  };
  for (const message of step.messages) add(message.arrivedAt, describe(message));
  // The logs of a group that receives none of the messages change because of other requests.
  const getGroup = (role: string) => statuses.find((each) => each.role === role)?.group;
  const electing = statuses.filter(({ from }) => from === step.from).map(({ role }) => role);
  const groups = new Set([...step.messages.map(({ to }) => to), ...electing].map(getGroup));
  const latest = new Map<string, LogChange>();
  for (const log of logs) {
    const old = latest.get(log.role);
    latest.set(log.role, log);
    const changes = old && groups.has(getGroup(log.role)) ? listLogChanges(old, log) : [];
    if (changes.length > 0)
      add(log.at, `${name(log.role)} ${changes.join(", ").replace(/, (?!.*,)/, " and ")}.`);
  }
  const findLeaseEnd = (role: string, time: number) =>
    leases.findLast((lease) => lease.role === role && lease.at <= time)?.until;
  for (const { role } of roles) {
    const end = findLeaseEnd(role, step.until);
    const isLost = statuses.some(
      (each) =>
        each.role === role &&
        each.look !== "serving" &&
        each.from <= end! + 1_000 &&
        each.until > end!,
    );
    if (isLost) add(end!, `The lease of ${name(role)} expires.`);
  }
  for (const { role, from, look, as } of statuses)
    if (look === "serving" && as !== look) add(from, `${name(role)} starts to serve as ${as}.`);
  const lateResponses = step.messages.flatMap(({ kind, from, sentAt }) => {
    const status = statuses.findLast((each) => each.role === from && each.from <= sentAt);
    return step.isWrong && kind === "done" && status?.look === "underlined"
      ? ` ${name(from)} responds although its lease ended ${lengthText(sentAt - status.from)} earlier.`
      : [];
  });
  return {
    ...step,
    text: step.text + (lateResponses[0] ?? ""),
    messages: step.messages.map(
      ({ action: _, update: __, fault: ___, ...drawn }: RecordedMessage) => drawn,
    ),
    events: [...captions]
      .map(([at, sentences]) => ({ at, text: [...sentences].join(" ") }))
      .sort((one, other) => one.at - other.at),
  };
}

/** Applies to one group that elects its leader by majority, halfway through the request. */
export function describeQuorumLoss(write: Operation, { statuses, cuts }: Animation): string {
  const at = (write.invoked + (write.completed ?? write.invoked)) / 2;
  const isActive = ({ from, until }: { from: number; until: number }) => from <= at && at < until;
  // Ballots and terms are won by a majority. A promotion needs no votes.
  const members = statuses
    .filter(isActive)
    .filter(({ epoch }) => epoch === "ballot" || epoch === "term");
  const separated = cuts
    .filter((cut) => isActive(cut) && cut.groups.flat().includes(write.process))
    .flatMap(({ groups }) => groups.filter((side) => !side.includes(write.process)).flat());
  const running = members.filter(({ look }) => look !== "down" && look !== "paused");
  const near = running.filter(({ role }) => !separated.includes(role));
  const isOneGroup = new Set(members.map(({ group }) => group)).size === 1;
  if (!isOneGroup || near.length === 0 || 2 * near.length > members.length) return "";
  const leader = near.find(({ look }) => look === "serving");
  const side = near.length < running.length ? " on the client's side of the network partition" : "";
  return ` ${leader ? `The ${leader.as} lacks a` : "There is no"} quorum, with only ${near.length} of ${countOf(members.length, "replica")} running${side}.`;
}

const nouns = new Map([
  ...["get", "put", "update", "delete", "ask"].map((kind) => [kind, "the request"] as const),
  ["answer", "the response"],
  ["done", "the response"],
  ["rejected", "the rejection"],
  ["failed", "the error"],
]);

function listLogChanges(old: LogChange, { last, durable, committed }: LogChange): string[] {
  const name = (after: number, until: number): string =>
    until === after + 1 ? `entry ${until}` : `entries ${after + 1} to ${until}`;
  return [
    last < old.last && `discards ${name(last, old.last)}`,
    last > old.last && `appends ${name(old.last, last)} to its log`,
    durable > old.durable && `flushes ${name(old.durable, durable)} to disk`,
    committed > old.committed && `moves its commit point to ${committed}`,
  ].filter((text) => text !== false);
}
