import type {
  DrawnMark,
  DrawnMessage,
  StatusInterval,
  Window,
} from "../../../properties/results/diagram-data.ts";
import { outage } from "./outage-history.ts";
import { createSampleRandom, type SampleRandom } from "./sample-random.ts";
import { createMessage, createSampleStatus } from "./sample-statuses.ts";

/** The statuses of three replicas through a zone outage, an election and the zone's recovery. */
export function createOutageStatuses(end: number): readonly StatusInterval[] {
  const [a, b, c] = ["storage-a", "storage-b", "storage-c"];
  // The leader is replaced when its lease expires, long before its zone comes back.
  const { failedAt, detectedAt, replacedAt, zoneBackAt } = outage;
  return [
    createSampleStatus(a, 0, failedAt, "leader", 1),
    createSampleStatus(a, failedAt, zoneBackAt, "down", 0),
    createSampleStatus(a, zoneBackAt, zoneBackAt + 900_000, "recovering", 2),
    createSampleStatus(a, zoneBackAt + 900_000, end, "follower", 2),
    createSampleStatus(b, 0, detectedAt - 60_000, "follower", 1),
    createSampleStatus(b, detectedAt - 60_000, detectedAt - 4_000, "asking", 1),
    createSampleStatus(b, detectedAt - 4_000, detectedAt, "candidate", 2),
    createSampleStatus(b, detectedAt, replacedAt, "waiting", 2),
    createSampleStatus(b, replacedAt, end, "leader", 2),
    createSampleStatus(c, 0, detectedAt, "follower", 1),
    createSampleStatus(c, detectedAt, end, "follower", 2),
  ];
}

/** Collects the messages and role events (marks) of a sample message diagram. Times are in µs. */
interface WindowRecorder {
  readonly messages: DrawnMessage[];
  readonly marks: DrawnMark[];
  readonly random: SampleRandom;
  /** The number of the last simulated event. */
  event: number;
}

/** Records one message and returns its arrival time. Messages to the failed zone are dropped. */
function send(
  recorder: WindowRecorder,
  sentAt: number,
  from: string,
  to: string,
  text: string,
): number {
  const isLost = to === "storage-a";
  const latency = 300 + recorder.random(500);
  const message = createMessage(sentAt, latency, from, to, text, isLost ? "dropped" : "delivered");
  recorder.event += 1 + recorder.random(9);
  recorder.messages.push({ ...message, event: isLost ? undefined : recorder.event });
  return message.arrivedAt;
}

const mark = (
  recorder: WindowRecorder,
  at: number,
  role: string,
  kind: DrawnMark["kind"],
  text: string,
): number => {
  recorder.marks.push({ at, role, kind, text });
  return at;
};

/** Creates a window from the first suspicion of the leader to the first writes of its successor. */
export function createOutageWindow(seed: number): Window {
  const recorder: WindowRecorder = {
    messages: [],
    marks: [],
    random: createSampleRandom(seed),
    event: 91_200,
  };
  sendToFailedLeader(recorder, outage.detectedAt - 70_000);
  elect(recorder, outage.detectedAt - 60_000);
  for (let beat = outage.detectedAt + 250_000; beat < outage.replacedAt; beat += 250_000)
    heartbeat(recorder, beat);
  rejectRead(recorder, outage.replacedAt - 120_000);
  mark(recorder, outage.replacedAt, "storage-b", "timer", "old-lease");
  mark(recorder, outage.replacedAt, "storage-b", "mark", "lease-waited-out");
  for (let write = 0; write < 6; write++)
    writeOnce(recorder, outage.replacedAt + 1_400 + write * 2_900, write);
  return {
    from: outage.detectedAt - 70_000,
    until: outage.replacedAt + 20_000,
    why: "the election, and the first writes after it",
    roles: [
      "client-b-1",
      "router-b",
      "storage-b",
      "storage-c",
      "storage-a",
      "router-c",
      "client-c-0",
    ],
    messages: [...recorder.messages].sort((one, other) => one.sentAt - other.sentAt),
    marks: [...recorder.marks].sort((one, other) => one.at - other.at),
    hidden: 118,
  };
}

function sendToFailedLeader(recorder: WindowRecorder, at: number): void {
  const routed = send(recorder, at, "client-b-1", "router-b", "put r9341 k7=v5021");
  send(recorder, routed + 200, "router-b", "storage-a", "put r9341 k7=v5021");
}

function elect(recorder: WindowRecorder, at: number): void {
  mark(recorder, at, "storage-b", "timer", "leader-silent");
  send(recorder, at, "storage-b", "storage-a", "ask-leader-health storage-a");
  const receivedAt = send(recorder, at, "storage-b", "storage-c", "ask-leader-health storage-a");
  send(recorder, receivedAt + 60, "storage-c", "storage-b", "leader-health storage-a silent");
  const electionStart = mark(recorder, at + 56_000, "storage-b", "mark", "stands 2.b");
  mark(recorder, electionStart + 130, "storage-b", "persisted", "ballot 2.b");
  send(recorder, electionStart + 130, "storage-b", "storage-a", "prepare 2.b after 1/5020");
  const prepared = send(
    recorder,
    electionStart + 130,
    "storage-b",
    "storage-c",
    "prepare 2.b after 1/5020",
  );
  mark(recorder, prepared + 140, "storage-c", "persisted", "ballot 2.b");
  const promised = send(
    recorder,
    prepared + 140,
    "storage-c",
    "storage-b",
    "promised 2.b, log to 1/5020",
  );
  mark(recorder, promised, "storage-b", "mark", "election-won");
  heartbeat(recorder, promised + 100);
}

function heartbeat(recorder: WindowRecorder, at: number): void {
  send(recorder, at, "storage-b", "storage-a", "heartbeat 2.b");
  const heartbeat = send(recorder, at, "storage-b", "storage-c", "heartbeat 2.b");
  send(recorder, heartbeat + 40, "storage-c", "storage-b", "heartbeat-ack 2.b");
}

function rejectRead(recorder: WindowRecorder, at: number): void {
  const routed = send(recorder, at, "client-c-0", "router-c", "get r9412 k3");
  const receivedAt = send(recorder, routed + 200, "router-c", "storage-b", "get r9412 k3");
  const rejectedAt = send(
    recorder,
    receivedAt + 20,
    "storage-b",
    "router-c",
    "rejected r9412 no-leader",
  );
  send(recorder, rejectedAt + 60, "router-c", "client-c-0", "rejected r9412 no-leader");
}

function writeOnce(recorder: WindowRecorder, at: number, index: number): void {
  const zone = index % 2 === 0 ? "b" : "c";
  const client = zone === "b" ? "client-b-1" : "client-c-0";
  const [request, record] = [`r${9430 + index}`, `2/${5021 + index}`];
  const routed = send(
    recorder,
    at,
    client,
    `router-${zone}`,
    `put ${request} k${index}=v${record}`,
  );
  const atLeader = send(
    recorder,
    routed + 200,
    `router-${zone}`,
    "storage-b",
    `put ${request} k${index}`,
  );
  send(recorder, atLeader + 20, "storage-b", "storage-a", `append ${record}`);
  const atFollower = send(recorder, atLeader + 20, "storage-b", "storage-c", `append ${record}`);
  mark(recorder, atLeader + 180, "storage-b", "persisted", record);
  mark(recorder, atFollower + 150, "storage-c", "persisted", record);
  const acked = send(recorder, atFollower + 150, "storage-c", "storage-b", `append-ack ${record}`);
  const done = send(recorder, acked + 20, "storage-b", `router-${zone}`, `done ${request}`);
  send(recorder, done + 50, `router-${zone}`, client, `done ${request}`);
}
