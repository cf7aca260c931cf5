import { program, protocol } from "quorate";

export default protocol({ name: "silent", deploy: program("./silent-node.mjs").deploy });
