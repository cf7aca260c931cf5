/** Draws the decisive step of a recorded animation as a small still picture. */

import type {
  Animation,
  AnimationRole,
  AnimationStep,
} from "../../properties/results/animation.ts";
import type { DrawnMessage } from "../../properties/results/diagram-data.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import { instantText } from "../../sim/parts/text/number-text.ts";
import { isReplica, listRolePeriods } from "../animation/animation-labels.ts";
import { layOutStill } from "../animation/animation-layout.ts";
import { drawAnimationStill } from "../animation/animation-stage.ts";
import { findKeyStep, isWait } from "../animation/animation-times.ts";
import type { LeadInput } from "../lead/lead-picture.ts";
import { type Markup, markup } from "../text/escape.ts";

/** In pixels. */
export const clusterWidth = 400;

/** More nodes would not be legible. */
const maxReplicas = 9;

/** Draws the first case that has a suitable animation. */
export function renderCluster(
  { result, leadCases }: LeadInput,
  showsSides: boolean,
): Markup | undefined {
  for (const { recording } of leadCases) {
    const still = chooseStill(recording, showsSides);
    const label = result.cases.length > 1 ? `${getCaseLabel(result, recording.result)}, at` : "At";
    if (still) return renderStill(still, label);
  }
  return undefined;
}

/** @param showsSides prefers a request during a network partition to the case's main animation */
function chooseStill({ film, films = {}, result }: CaseRecording, showsSides: boolean) {
  const animations = [film ?? [], Object.values(films)]
    .flat()
    // An invariant that a setting gives up says less than its effect on clients.
    .filter(({ about }) => about !== "violation" || result.verdict !== "holds")
    .filter(({ roles }) => roles.some(isReplica) && roles.filter(isReplica).length <= maxReplicas);
  const stills = animations.map((each) => reduceToStep(each, each.steps[findKeyStep(each)]!));
  if (!showsSides) return stills[0];
  const others = animations.flatMap((each) => each.steps.map((step) => reduceToStep(each, step)));
  return [...stills, ...others].find(hasSides) ?? stills[0];
}

/** A request that a router never passed on would have no arrow. */
const hasSides = ({ cuts, steps: [step] }: Animation): boolean =>
  cuts.length > 0 && step!.requests.length > 0 && step!.messages.length > 0;

function renderStill(still: Animation, label: string): Markup {
  const [step, replicas] = [still.steps[0]!, still.roles.filter(isReplica)];
  // Later sentences are details, unless they say what is wrong or how long a fault goes unnoticed.
  const isWhole = step.isWrong || (still.about === "fail-over" && step.requests.length > 0);
  const text = isWhole ? step.text : step.text.replace(/(?<=\.) .*/s, "");
  const caption = describeMissingNodes(still, replicas) + text;
  const states = replicas.map((role) => {
    const { title, note } = getPeriod(role, still);
    return `${role.machine} in zone ${role.zone}: ${[title, note].filter(Boolean).join(", ")}.`;
  });
  const described = { ...still, steps: [{ ...step, text: states.join(" ") }] };
  return markup`<figure class="cluster">${drawAnimationStill(described, 0, layOutStill(still, clusterWidth))}<figcaption><b>${label} ${instantText(step.from, 2)}:</b> ${caption}</figcaption></figure>`;
}

/** Keeps the replicas and the client of one step. Logs and routers are left to the report. */
function reduceToStep({ logs: _, ...animation }: Animation, step: AnimationStep): Animation {
  const isRelay = (name: string) =>
    animation.roles.some(({ role, part }) => role === name && part === "between");
  const origins = new Map<string, string>();
  const messages = step.messages.flatMap((message): DrawnMessage[] => {
    const from = origins.get(message.from) ?? message.from;
    if (!isRelay(message.to)) return from === message.to ? [] : [{ ...message, from }];
    origins.set(message.to, from);
    return [];
  });
  const active = [step.client, ...step.messages.flatMap(({ from, to }) => [from, to])];
  // An update is drawn as it arrives, with the values that the replicas had when it was sent.
  const isUpdate = step.propagatedWrite !== undefined;
  const hasValues = isUpdate || step.requests.length > 0 || step.isWrong;
  const from = isWait(step) ? step.from : (step.at ?? step.from);
  return {
    ...animation,
    steps: [{ ...step, from, messages: isUpdate ? messages.slice(-1) : messages }],
    roles: animation.roles.filter(
      (each) => isReplica(each) || (each.part === "client" && active.includes(each.role)),
    ),
    copies: animation.copies.filter(({ at }) => hasValues && (!isUpdate || at <= step.from)),
    cuts: animation.cuts.filter((cut) => cut.from <= step.until && cut.until > from),
  };
}

const getPeriod = (role: AnimationRole, still: Animation, step: AnimationStep = still.steps[0]!) =>
  listRolePeriods(role, still, step).at(isWait(step) ? 0 : -1)!;

/** Starts the sentence about a request with the nodes that could not take part in it. */
function describeMissingNodes(still: Animation, replicas: readonly AnimationRole[]): string {
  const client = still.roles.find(({ part }) => part === "client")?.role;
  if (client === undefined || !still.steps[0]!.text.startsWith(client)) return "";
  const isCutOff = ({ role }: AnimationRole) =>
    still.cuts.some(({ groups }) => {
      const [own, other] = [client, role].map((name) => groups.find((each) => each.includes(name)));
      return own && other && own !== other;
    });
  const isDown = (role: AnimationRole) => getPeriod(role, still).status?.look === "down";
  const missing = replicas.filter((role) => isDown(role) || isCutOff(role));
  if (missing.length === 0 || replicas.length === 1) return "";
  const hasOthers = replicas.some((role) => role.label || getPeriod(role, still).title === "node");
  return `With ${missing.length} of these ${replicas.length} ${hasOthers ? "nodes" : "replicas"} ${missing.every(isDown) ? "down" : "unreachable"}, `;
}
