export default { files: ["*.ava.js"], timeout: "5m" };
