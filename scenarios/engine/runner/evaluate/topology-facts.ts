/** Records where the voters are, which nodes joined or left, and which Regions clients moved to. */

import type { CaseFacts, RegionSwitchFacts } from "../../../../properties/results/case-facts.ts";
import type { RegionSwitched } from "../../../../sim/client/facts.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";
import type { Assembled } from "../prepare/assemble.ts";

export function recordTopologyFacts({ deployment, regions, phases: { loadEnds } }: Assembled) {
  const planned = (deployment.membership ?? []).filter(({ at }) => at < loadEnds);
  const completions = new Map<object, { completedAt: number }>();
  const switches = new Map<string, RegionSwitchFacts>();
  const voters: Record<string, number> = {};
  if (regions || hasVoterOnlyZone(deployment))
    for (const { zone } of listVoters(deployment)) voters[zone] = (voters[zone] ?? 0) + 1;
  const onMark: Observer["onMark"] = (from, name, now) => {
    const change = planned.find(({ machine, mark }) => machine === from && mark === name);
    if (change && now < loadEnds && !completions.has(change))
      completions.set(change, { completedAt: now });
  };
  const observer: Observer = {
    ...(planned.length > 0 && { onMark }),
    onNote(_from, fact, now) {
      if (fact.kind !== "region-switched" || now >= loadEnds) return;
      const { region } = fact as RegionSwitched;
      const { count = 0, first = now } = switches.get(region) ?? {};
      switches.set(region, { region, count: count + 1, first, last: now });
    },
  };
  const membership = () =>
    planned.map((each) => {
      const { mark: _, ...change } = each;
      return { ...change, ...completions.get(each) };
    });
  const facts = (): Partial<CaseFacts> => ({
    ...(Object.keys(voters).length > 0 && { voters }),
    ...(planned.length > 0 && { membership: membership() }),
    ...(switches.size > 0 && { regionSwitches: [...switches.values()] }),
  });
  return { observer, facts };
}

export const listVoters = ({ machines, voters }: Deployment) =>
  machines.filter(({ name }) => voters?.includes(name));

export const hasVoterOnlyZone = (deployment: Deployment): boolean =>
  listVoters(deployment).some(({ zone }) =>
    deployment.machines.every((it) => it.zone !== zone || !it.name.startsWith("storage-")),
  );
