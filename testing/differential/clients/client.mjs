// Uses the corners of the official Node client.
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import * as k8s from "@kubernetes/client-node";

const config = new k8s.KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(k8s.CoreV1Api);
const show = async (what, call) => console.log(what, await call().catch((error) => error.code ?? error.message));

const lease = (renewTime) =>
  config
    .makeApiClient(k8s.CoordinationV1Api)
    .createNamespacedLease({ namespace: "default", dryRun: "All", body: { metadata: { name: "node" }, spec: { renewTime } } })
    .then(() => "accepted");

const run = async (command, input) => {
  const output = new PassThrough();
  const status = new Promise((done, failed) =>
    new k8s.Exec(config).exec("default", "box", "box", command, output, null, input, false, done).catch(failed),
  );
  return [await text(output), (await status).status];
};

await show("a Date", () => lease(new Date(Date.UTC(2020, 0, 2))));
await show("a MicroTime", () => lease(new k8s.V1MicroTime(Date.UTC(2020, 0, 2))));
await show("all namespaces", async () => (await core.listNamespacedPod({ namespace: "" })).items.some((pod) => pod.metadata.name === "box"));
await show("log", () => core.readNamespacedPodLog({ namespace: "default", name: "box", limitBytes: 3 }));
await show("exec", () => run(["wc", "-c"], Readable.from([Buffer.alloc(2_000_000)])));
await show("a missing program", () => run(["none"], null));
console.log("node done");
process.exit(0);
