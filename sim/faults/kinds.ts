import { suggestNearest } from "../parts/text/nearest.ts";
import { bridgeKind } from "./bridge.ts";
import { clockDriftKind } from "./clock-drift.ts";
import { clockJumpKind } from "./clock-jump.ts";
import { clockOffsetKind } from "./clock-offset.ts";
import { clogKind } from "./clog.ts";
import { connectionResetKind } from "./connection-reset.ts";
import { crashKind } from "./crash.ts";
import { cutKind } from "./cut.ts";
import { duplicationKind } from "./duplication.ts";
import { FaultError, type FaultLocation } from "./fault-error.ts";
import { killKind } from "./kill.ts";
import { lostUnsyncedWritesKind } from "./lost-unsynced-writes.ts";
import { oneWayCutKind } from "./one-way-cut.ts";
import { packetLossKind } from "./packet-loss.ts";
import { pauseKind } from "./pause.ts";
import { prioritiesKind } from "./priorities.ts";
import { reorderingKind } from "./reordering.ts";
import { restartKind } from "./restart.ts";
import { slowDiskKind } from "./slow-disk.ts";
import { slowLinkKind } from "./slow-link.ts";
import { stepDownKind } from "./step-down.ts";
import { tornWriteKind } from "./torn-write.ts";
import { wipeKind } from "./wipe.ts";
import { zoneOutageKind } from "./zone-outage.ts";

/** Every kind of fault, in the order of the reference. Random draws depend on this order. */
export const faultKinds = {
  crash: crashKind,
  restart: restartKind,
  pause: pauseKind,
  wipe: wipeKind,
  "zone-outage": zoneOutageKind,
  cut: cutKind,
  "one-way-cut": oneWayCutKind,
  bridge: bridgeKind,
  "packet-loss": packetLossKind,
  duplication: duplicationKind,
  reordering: reorderingKind,
  clog: clogKind,
  "slow-link": slowLinkKind,
  priorities: prioritiesKind,
  "slow-disk": slowDiskKind,
  "lost-unsynced-writes": lostUnsyncedWritesKind,
  "torn-write": tornWriteKind,
  "clock-offset": clockOffsetKind,
  "clock-drift": clockDriftKind,
  "clock-jump": clockJumpKind,
  "step-down": stepDownKind,
  kill: killKind,
  "connection-reset": connectionResetKind,
};

export type FaultKindName = keyof typeof faultKinds;

export const faultKindNames = Object.keys(faultKinds) as readonly FaultKindName[];

/**
 * Validates the name of a fault kind.
 *
 * @throws RangeError with the closest match if it is unknown
 */
export function parseFaultKind(name: unknown, where: FaultLocation): FaultKindName {
  const kind = faultKindNames.find((known) => known === name);
  if (kind !== undefined) return kind;
  if (typeof name !== "string") {
    throw new FaultError(
      where,
      `: "kind" is ${JSON.stringify(name) ?? "missing"}; expected one of ${faultKindNames.join(", ")}`,
      ["kind"],
    );
  }
  throw new FaultError(
    where,
    `: there is no kind "${name}"; ${suggestNearest(name, faultKindNames)}`,
    ["kind", name],
  );
}
