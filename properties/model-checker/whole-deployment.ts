import type { SmallGroup } from "../system-checks.ts";
import { clientEnvironment } from "./client-environment.ts";

/** The default of `protocol()`: explore every role, with clients at the deployment's entry addresses. */
export const wholeDeployment: SmallGroup & { readonly isWholeDeployment: true } = {
  isWholeDeployment: true,
  hasMember: () => true,
  environment: clientEnvironment,
};
