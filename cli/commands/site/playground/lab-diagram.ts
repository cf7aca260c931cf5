/** Renders the lab's cluster and faults. The page fills in the roles at the selected time. */

import { type Markup, type MarkupPart, markup } from "../../../../reports/text/escape.ts";
import type { Assembled } from "../../../../scenarios/engine/runner/prepare/assemble.ts";
import { findListedSystem } from "../../../../scenarios/systems/registry/databases.ts";
import type { ClusterNode } from "./lab-cluster.ts";
import type { ListedFault } from "./lab-faults.ts";
import type { NamedPartition } from "./lab-partitions.ts";
import { shortenNodeName } from "./lab-timeline.ts";

const renderButton = (action: string, label: string, place: string): Markup =>
  markup`<button type="button" data-action="${action}" aria-label="${label} ${place}">${label}</button>`;

const renderMachineButtons = (place: string): Markup =>
  markup`${renderButton("crash", "Crash", place)}${renderButton("pause", "Pause", place)}${renderButton("isolate", "Isolate", place)}${renderButton("heal", "Heal", place)}`;

const renderNode = ({ name }: ClusterNode): Markup =>
  markup`<div class="lab-node" data-place="${name}"><p><span>${name}</span><abbr title="${name}">${shortenNodeName(name)}</abbr> <b class="lab-role"></b></p><ul class="lab-replicas"></ul><p class="lab-actions">${renderMachineButtons(name)}</p></div>`;

function renderArea(noun: string, name: string, hasOthers: boolean, content: MarkupPart): Markup {
  // A zone's name starts with that of its Region, which is shown above it.
  const label = noun === "Zone" ? name.replace(/^\w+_\d+-/, "") : name;
  const place = `${noun === "Zone" ? "zone" : noun} ${name}`;
  return markup`<div class="lab-zone" data-place="${name}"><p class="lab-actions"><span>${noun} ${label}</span>${hasOthers && renderButton("isolate", "Partition", place)}${renderButton("heal", "Heal", place)}</p>${content}</div>`;
}

/** A Region of a database other than DynamoDB is a single zone. */
function renderZones(nodes: readonly ClusterNode[], hasOthers: boolean): readonly Markup[] {
  const zones = [...new Set(nodes.map(({ zone }) => zone))];
  return zones.map((zone) => {
    const own = nodes.filter((node) => node.zone === zone);
    const noun = own[0]!.region === zone ? "Region" : "Zone";
    return renderArea(noun, zone, hasOthers || zones.length > 1, own.map(renderNode));
  });
}

/** These buttons name a role. With several partitions, it is the leader of the busiest one. */
function renderLeaders(
  { placements, system }: Assembled,
  partitions: readonly NamedPartition[],
): Markup | false {
  // Some catalog scenarios have other protocols, which may have a leader that cannot step down.
  const isListed = findListedSystem(system.name) !== undefined;
  if (!placements.some(({ role, setup }) => role.acceptsStepDown?.(setup)))
    return isListed && markup`<p class="soft">This database has no elected leader.</p>`;
  const indexes = [...new Set(partitions.flatMap(({ index }) => index ?? []))];
  const renderRole = (target: string, label: string, place: string) =>
    markup`<div data-place="${target}"><p class="lab-actions"><span>${label}</span>${renderButton("step-down", "Step down", place)}${renderMachineButtons(place)}</p></div>`;
  const indexLeaders = indexes.map((index) =>
    renderRole(
      `index-leader:${index}`,
      `${indexes.length === 1 ? "GSI" : index} leader`,
      `the leader of GSI ${index}`,
    ),
  );
  return markup`<div class="lab-leaders">${renderRole("leader", "Leader", "the leader")}${indexLeaders}</div>`;
}

export function renderCluster(
  assembled: Assembled,
  nodes: readonly ClusterNode[],
  partitions: readonly NamedPartition[],
): Markup {
  if (nodes.length === 0) return markup`<p class="soft">This scenario has no storage nodes.</p>`;
  const regions = [
    ...new Set(nodes.flatMap(({ zone, region = zone }) => (region === zone ? [] : region))),
  ];
  const areas = regions.map((region) => {
    const zones = renderZones(
      nodes.filter((node) => node.region === region),
      true,
    );
    return renderArea(
      "Region",
      region,
      regions.length > 1,
      markup`<div class="lab-zones">${zones}</div>`,
    );
  });
  return markup`${renderLeaders(assembled, partitions)}${regions.length > 0 ? areas : markup`<div class="lab-zones">${renderZones(nodes, false)}</div>`}`;
}

const renderRemoveButton = ({ entry, text }: ListedFault): Markup =>
  markup`<button type="button" data-entry="${entry}" aria-label="Remove: ${text}" title="Remove this fault">✕</button>`;

export const renderFaultList = (faults: readonly ListedFault[], isEditable: boolean): Markup =>
  faults.length === 0 && isEditable
    ? markup`<li class="soft">No faults yet. Click Crash, Pause, Isolate or Partition to start one at the selected time.</li>`
    : markup`${faults.map(
        (fault) =>
          markup`<li class="lab-fault"><span>${fault.text}</span>${isEditable && renderRemoveButton(fault)}</li>`,
      )}`;
