export { Buffer } from "./node.js";
