import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields, toSimTimes } from "./fault-interval.ts";
import { zoneField } from "./field.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface ZoneOutage {
  readonly kind: "zone-outage";
  readonly zone: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Takes a whole zone down from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const zoneOutage = (options: Omit<ZoneOutage, "kind">): ZoneOutage =>
  parseFaultSpec(zoneOutageKind, options);

/** No message filter is needed, because machines without power neither send nor receive. */
const zoneOutageFault = (spec: ZoneOutage): Fault => ({
  name: spec.kind,
  about: spec.zone,
  ...toSimTimes(spec),
  machines: [],
  zones: [spec.zone],
  affects: "power",
  begin(world) {
    for (const machine of world.machinesIn(spec.zone)) world.crash(machine);
  },
  end(world) {
    for (const machine of world.machinesIn(spec.zone)) world.restart(machine);
  },
});

const describeZoneOutage = (spec: ZoneOutage): string =>
  `outage of zone ${spec.zone} ${formatFaultInterval(spec)}`;

export const zoneOutageKind = defineFaultKind<ZoneOutage>({
  kind: "zone-outage",
  description:
    "Every machine in the zone loses power, including client machines, so no message enters or " +
    "leaves the zone. When the fault ends, they all restart from their disks.",
  source: "FoundationDB killZone; availability of a zone in USENIX ATC '22, §6.1",
  fields: { zone: zoneField("the zone that goes down"), ...intervalFields },
  validate: checkInterval,
  create: zoneOutageFault,
  family: "kill",
  label: "zone outage",
  pluralLabel: "zone outages",
  describe: describeZoneOutage,
  summarize: ({ zone }, name) => `${name(zone)} ${inflect(name, "was", "were")} down`,
});
