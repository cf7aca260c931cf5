/** The setup that `quorate/aws/register` performs before application modules load. */

import { captureClients } from "./capture-clients.ts";
import { markRegistered } from "./package-copy.ts";
import { listRealms } from "./realm.ts";
import { installVirtualGlobals } from "./virtual-globals.ts";

/** Can be called again, such as for each Jest sandbox. */
export function register(): void {
  markRegistered();
  installVirtualGlobals();
  for (const realm of listRealms()) captureClients(realm);
}
