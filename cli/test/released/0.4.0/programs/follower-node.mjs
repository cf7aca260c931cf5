export default ({ self }) => ({
  async onRequest() {
    await new Promise(setImmediate);
    return self === "node-b" ? { value: undefined } : { rejected: "no-leader" };
  },
});
