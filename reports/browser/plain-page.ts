/** The script of a page without time charts. */

import { parseAddress } from "./address.ts";
import { keepDisclosures } from "./disclosures.ts";

keepDisclosures();
// The browser finds the anchor only if the fragment has nothing else.
document.getElementById(parseAddress().anchor)?.scrollIntoView();
