export default { files: ["dist/*.ava.js"], timeout: "5m" };
