/** Draws single messages between the lanes of their roles, on the time axis of a chart. */

import { countOf, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { fitText } from "../drawing/text-fit.ts";
import { markup } from "../text/escape.ts";
import type { Drawing, RowFrame } from "../viewer/chart.ts";
import { describeStep, isMessage } from "./path-text.ts";
import {
  type CaseRequests,
  findRequest,
  type InspectedRequest,
  type PathStep,
  readMessage,
  readRequest,
} from "./request-details.ts";

const limits = { requests: 400, messages: 400, labels: 30, roles: 18 };
const laneHeight = 26;

type Message = PathStep & { readonly op?: number };

const listMessages = (request: InspectedRequest | undefined): Message[] =>
  (request?.attempts ?? []).flatMap(({ steps }) =>
    steps.filter(isMessage).map((step) => ({ ...step, op: request!.id })),
  );

/** A view with too many messages shows only the selected request, or else only elections. */
function selectMessages(data: CaseRequests, { span, op }: RowFrame) {
  const { table, details } = data;
  const isVisible = ({ start, end }: PathStep) =>
    [start, end].some((at) => at >= span.from && at <= span.until);
  const selected = listMessages(findRequest(data, op)).filter(isVisible);
  const listed = details.messages.map((each) => readMessage(details, each)).filter(isVisible);
  const rows = [...table.id.keys()].filter(
    (row) => table.start[row]! <= span.until && table.end[row]! >= span.from,
  );
  const traced =
    rows.length > limits.requests
      ? undefined
      : rows.flatMap((row) => listMessages(readRequest(data, row)));
  const unique = new Map<string, Message>();
  for (const each of [...selected, ...(traced ?? []).filter(isVisible), ...listed]) {
    const key = [each.from, each.to, each.label, each.start, each.end].join();
    if (!unique.has(key)) unique.set(key, each);
  }
  const isComplete = traced !== undefined && unique.size <= limits.messages;
  const elections = listed.filter(({ group }) => group === "membership").slice(0, limits.messages);
  const messages: Message[] = isComplete
    ? [...unique.values()]
    : selected.length > 0
      ? selected
      : elections;
  return { messages, isComplete, selectedId: selected[0]?.op };
}

export function drawMessageRow(data: CaseRequests, frame: RowFrame): Drawing {
  const { span, left, right, top, x } = frame;
  const { messages, isComplete, selectedId } = selectMessages(data, frame);
  const roles = [...new Set(messages.flatMap(({ from, to }) => [from, to]))].slice(0, limits.roles);
  // Roles of one type stay together, in the order in which a request reaches them.
  const types = roles.map((role) => role.split("-")[0]);
  const rank = (role: string): number => types.indexOf(role.split("-")[0]);
  roles.sort((one, other) => rank(one) - rank(other) || (one < other ? -1 : 1));
  const drawn = messages.filter(({ from, to }) => roles.includes(from) && roles.includes(to));
  const y = (role: string): number => top + 16 + (roles.indexOf(role) + 1) * laneHeight;
  const labelEnds = new Map<number, number>();
  const arrows = drawn
    .toSorted((one, other) => one.end - other.end)
    .map((message) => {
      const { kind, from, to, start, end, label, group = "request", op, fault } = message;
      // A message that leaves the view keeps its slope.
      const yAt = (time: number) => y(from) + ((y(to) - y(from)) * (time - start)) / (end - start);
      const [y1, y2] = [
        start < span.from ? yAt(span.from) : y(from),
        end > span.until ? yAt(span.until) : y(to),
      ];
      const head =
        end <= span.until &&
        (kind === "dropped" ? "m-4-4l8 8m0-8l-8 8" : "m-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0");
      const isDimmed = selectedId !== undefined && op !== selectedId;
      const hasLabel =
        !isDimmed &&
        (selectedId !== undefined || drawn.length <= limits.labels) &&
        x(end) > (labelEnds.get(y2) ?? 0);
      if (hasLabel) labelEnds.set(y2, x(end) + 7 * label.length + 6);
      const tip = [
        describeStep(data.details, message),
        data.details.faults[fault ?? -1]?.text,
        `${instantText(start, 6)}, ${lengthText(end - start)}`,
        op !== undefined && `r${op}`,
      ];
      return markup`<path class="hop${isDimmed && " dimmed"}" d="M${x(start)} ${y1}L${x(end)} ${y2}${head}" stroke="var(--${kind === "dropped" ? "unknown" : group})" data-tip="${tip.filter(Boolean).join("\n")}"${op !== undefined && markup` data-op="${op}"`}/>${hasLabel && markup`<text x="${x(end) + 5}" y="${y2 + 12}">${fitText(label, right - x(end))}</text>`}`;
    });
  const lanes = roles.map(
    (role) =>
      markup`<path d="M0 ${y(role)}H${right}" stroke="var(--hair)"/><text x="0" y="${y(role) - 3}">${role}</text>`,
  );
  const count = countOf(drawn.length, "recorded message");
  const note =
    isComplete && drawn.length === messages.length
      ? count
      : drawn.length === 0
        ? "Zoom in to see single messages"
        : `${count}; zoom in to see more`;
  return {
    body: markup`<text x="${left}" y="${top + 14}">${note}</text>${lanes}${arrows}`,
    intervals: drawn.map((each) => ({
      ...each,
      from: each.start,
      until: each.end,
      label: describeStep(data.details, each),
      tone: "ink",
    })),
    height: 32 + roles.length * laneHeight,
  };
}
