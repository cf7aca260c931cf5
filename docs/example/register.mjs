// Runs one node on each machine, with a disk that flushes in about 0.5 ms.

import { ms, onOff, program, protocol } from "quorate";

const node = program("./register-node.mjs");

export default protocol({
  name: "register",
  deploy: node.deploy,
  timing: { failover: ms(200) },
  settings: {
    writesBack: onOff({ default: true, meaning: "A read stores what it returns.", source: "ABD" }),
  },
});
