import type { Workload } from "../../../sim/client/workload/workload.ts";
import type { Scenario } from "../scenario.ts";

/** Changes the workload of a scenario, a case or a fuzz run, and those of its tenants. */
export const mapWorkloads = <Owner extends Pick<Scenario, "workload" | "tenants">>(
  owner: Owner,
  change: (workload: Workload) => Workload,
): Owner => ({
  ...owner,
  ...(owner.workload && { workload: change(owner.workload) }),
  ...(owner.tenants && {
    tenants: owner.tenants.map((tenant) => ({ ...tenant, workload: change(tenant.workload) })),
  }),
});
