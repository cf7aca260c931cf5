import type { History } from "../../../sim/client/history.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
} from "../../contracts/property.ts";
import { describeUnavailableZones, nameClients } from "../../facts/place-names.ts";
import { listFaultPeriods, measureZones } from "../../facts/zones.ts";
import type { Period } from "../../history-analysis/periods.ts";

export const recoversBeforeRepair = defineHistoryCheck({
  name: "recovers-before-repair",
  label: "recovers before the repair",
  aspect: "availability",
  violation: "no recovery before the repair",
  statement:
    "The last third of each fault has no read or write outage, and no recurring throttling or failures, except for clients that the fault cuts off or stops.",
  source: "ATC '22, §6 (availability)",

  check(history) {
    const findings = listFaultPeriods(history.scopes).map((each) => checkPeriod(history, each));
    return (
      findings.find(({ verdict }) => verdict === "broken") ??
      findings.find(({ verdict }) => verdict === "unknown") ??
      findings[0] ??
      createUnknownFinding("the run has no fault that lasts")
    );
  },
});

function checkPeriod(history: History, period: Period): Finding {
  const zones = measureZones(history, period);
  const running = zones.filter(({ state }) => state !== "clients-down");
  const connected = running.filter(({ isCutOff }) => !isCutOff);
  const checked = connected.length;
  if (checked === 0) return createUnknownFinding("no client sent requests during the fault");
  const reason = describeUnavailableZones(connected, running);
  if (reason) return { verdict: "broken", checked, reason, at: period.until as SimTime };
  const undecided = connected.filter(({ state }) => state === "unknown");
  if (undecided.length === 0)
    return { verdict: "holds", checked, reason: "the connected clients were served again" };
  return {
    verdict: "unknown",
    checked,
    reason: `too few requests were served to show a recovery${nameClients(undecided, running)}: raise the rate`,
  };
}
