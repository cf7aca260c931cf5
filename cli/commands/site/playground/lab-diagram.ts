/** Renders the lab's cluster, timeline and faults. The page fills in the roles at the selected time. */

import { scaleLinear } from "d3-scale";
import { type Markup, markup } from "../../../../reports/escape.ts";
import type { ClusterNode, ListedFault } from "./lab-cluster.ts";

const renderButton = (action: string, label: string, place: string): Markup =>
  markup`<button type="button" data-action="${action}" aria-label="${label} ${place}">${label}</button>`;

const renderNode = ({ name }: ClusterNode): Markup =>
  markup`<div class="lab-node" data-place="${name}"><p>${name}</p><p class="lab-role"></p><p class="lab-actions">${renderButton("crash", "Crash", name)}${renderButton("pause", "Pause", name)}${renderButton("isolate", "Isolate", name)}${renderButton("heal", "Heal", name)}</p></div>`;

export function renderCluster(nodes: readonly ClusterNode[]): Markup {
  if (nodes.length === 0) return markup`<p class="soft">This scenario has no storage nodes.</p>`;
  const zones = [...new Set(nodes.map(({ zone }) => zone))];
  return markup`${zones.map(
    (zone) =>
      markup`<div class="lab-zone" data-place="${zone}"><p class="lab-actions"><span>Zone ${zone}</span>${zones.length > 1 && renderButton("isolate", "Partition", `zone ${zone}`)}${renderButton("heal", "Heal", `zone ${zone}`)}</p>${nodes.filter((node) => node.zone === zone).map(renderNode)}</div>`,
  )}`;
}

const maxLanes = 15;

/** Renders one lane of roles for each node, with its network partitions above it. */
export function renderLanes(
  nodes: readonly ClusterNode[],
  faults: readonly ListedFault[],
  duration: number,
): Markup {
  const percent = (time: number) => `${((100 * time) / duration).toFixed(2)}%`;
  const place = (from: number, until: number) =>
    `left:${percent(from)};width:${percent(until - from)}`;
  const busiest = [...nodes]
    .sort((one, other) => other.statuses.length - one.statuses.length)
    .slice(0, maxLanes);
  const shown = nodes.filter((node) => busiest.includes(node));
  const lanes = shown.map(({ name, zone, statuses }) => {
    const segments = statuses.map(({ from, text, look }, index) => {
      const until = statuses[index + 1]?.from ?? duration;
      const fits = (until - from) / duration > (text.length + 1) * 0.02;
      return markup`<span data-look="${look}" style="${place(from, until)}" title="${text}">${fits && text}</span>`;
    });
    const partitions = faults
      .filter(({ condition }) => condition === "partitioned")
      .filter(({ places }) => places.includes(name) || places.includes(zone))
      .map(
        ({ from, until, text }) => markup`<i style="${place(from, until)}" title="${text}"></i>`,
      );
    return markup`<span>${name}</span><div class="lab-lane">${segments}${partitions}</div>`;
  });
  const ticks = scaleLinear([0, duration / 1e6], [0, 1])
    .ticks(4)
    .filter((seconds) => seconds * 1e6 < duration * 0.95)
    .map((seconds) => markup`<span style="left:${percent(seconds * 1e6)}">${seconds} s</span>`);
  return markup`${lanes}<span>${shown.length < nodes.length && `${shown.length} of ${nodes.length}`}</span><div class="lab-axis">${ticks}</div>`;
}

export const renderFaultList = (faults: readonly ListedFault[]): Markup =>
  faults.length === 0
    ? markup`<li class="soft">No faults yet. Click Crash, Pause, Isolate or Partition to start one at the selected time.</li>`
    : markup`${faults.map(
        ({ entry, text }) =>
          markup`<li class="lab-fault">${text}<button type="button" data-entry="${entry}" aria-label="Remove: ${text}" title="Remove this fault">✕</button></li>`,
      )}`;
