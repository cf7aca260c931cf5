export { hasChangingLag } from "./lag-lead.ts";
