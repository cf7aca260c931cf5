/** The playground's web worker. `reports/browser/playground-worker-client.ts` is its client. */

import type { LabRequest, LabState } from "../../../../reports/browser/lab-protocol.ts";
import type { PlanTabRequest } from "../../../../reports/browser/plan-tab-request.ts";
import type { Catalog } from "./lab-catalog.ts";
import { addLabSeed, listFileErrors } from "./lab-file.ts";
import { renderLabReport, runLabRequest, runLabSeeds } from "./lab-request.ts";
import { type Port, serveRequests } from "./serve-requests.ts";

export function serve(
  port: Port,
  catalog: Catalog,
  loadHclParser: (base64: string) => Promise<void>,
): void {
  serveRequests(port, {
    lab: (request: LabRequest, report) => runLabRequest(request, catalog, report),
    check: listFileErrors,
    save: addLabSeed,
    report: (state: LabState) => renderLabReport(state, catalog),
    spread: (state: LabState) => runLabSeeds(state, catalog),
    async plan(request: PlanTabRequest) {
      await loadHclParser(request.terraformParser);
      return (await import("../plan-tab/plan-files.ts")).planFiles(request);
    },
    "read-scenario": async (file: File) =>
      (await import("./lab-open.ts")).readDroppedScenario(file),
  });
}
