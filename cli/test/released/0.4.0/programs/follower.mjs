import { program, protocol } from "quorate";

export default protocol({ name: "follower", deploy: program("./follower-node.mjs").deploy });
