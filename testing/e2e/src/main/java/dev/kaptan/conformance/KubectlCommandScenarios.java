package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Conformance tests for {@code kubectl} commands that read and write objects. */
final class KubectlCommandScenarios {

    private static final String PREFIX = "[sig-cli] Kubectl client Kubectl ";
    private static final String DEMO = "[sig-cli] Kubectl client Update Demo should ";
    private static final String IMAGE = "nginx:1.27";
    private static final String CONTROLLER =
            "{apiVersion: v1, kind: ReplicationController, metadata: {name: demo}, spec: {replicas:"
                    + " 2, selector: {app: demo}, template: "
                    + PodFixtures.template("demo")
                    + "}}";

    private KubectlCommandScenarios() {}

    /** The body of a test that uses kubectl. */
    @FunctionalInterface
    interface KubectlTestBody {
        void run(ClusterFixture cluster, Kubectl kubectl) throws Exception;
    }

    static List<ConformanceScenario> scenarios() {
        return List.of(
                test(PREFIX + "api-versions should", KubectlCommandScenarios::versions),
                test(PREFIX + "cluster-info should", KubectlCommandScenarios::info),
                test(PREFIX + "version should", KubectlCommandScenarios::version),
                test(PREFIX + "diff should", KubectlCommandScenarios::diff),
                test(PREFIX + "label should", KubectlCommandScenarios::label),
                test(PREFIX + "replace should", KubectlCommandScenarios::replace),
                test(PREFIX + "run pod should", KubectlCommandScenarios::runPod),
                test(PREFIX + "server-side dry-run should", KubectlCommandScenarios::dryRun),
                test(PREFIX + "describe should", KubectlCommandScenarios::describe),
                test(PREFIX + "expose should", KubectlCommandScenarios::expose),
                test(PREFIX + "patch should", KubectlCommandScenarios::patch),
                test(DEMO + "create and stop", KubectlCommandScenarios::createAndStop),
                test(DEMO + "scale", KubectlCommandScenarios::scale));
    }

    static ConformanceScenario test(String nameFragment, KubectlTestBody body) {
        return ConformanceScenario.of(
                nameFragment,
                cluster -> {
                    try (var kubectl = Kubectl.of(cluster)) {
                        body.run(cluster, kubectl);
                    }
                });
    }

    private static void contains(String text, String... parts) {
        for (String part : parts) {
            Expect.that(text.contains(part), part, text);
        }
    }

    private static void versions(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        List<String> versions = kubectl.run("api-versions").lines().toList();
        Expect.that(versions.contains("v1"), "v1", versions);
    }

    private static void info(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        contains(kubectl.run("cluster-info"), "Kubernetes control plane", "is running at");
    }

    private static void version(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        contains(kubectl.run("version"), "Client Version: v", "Server Version: v");
    }

    private static void diff(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        String deployment =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: demo}, spec: {replicas:"
                        + " 0, selector: {matchLabels: {app: demo}}, template: "
                        + PodFixtures.template("demo")
                        + "}}";
        kubectl.runWithInput(deployment, "apply", "-f", "-");
        Kubectl.CommandOutput same = kubectl.attempt(deployment, "diff", "-f", "-");
        Expect.same(0, same.code(), "the exit code without a difference " + same);
        Kubectl.CommandOutput other =
                kubectl.attempt(deployment.replace(IMAGE, "busybox:1.36"), "diff", "-f", "-");
        Expect.same(1, other.code(), "the exit code with a difference " + other);
        contains(other.text(), "image: " + IMAGE, "image: busybox:1.36");
    }

    private static void runPause(Kubectl kubectl) throws Exception {
        kubectl.run("run", "pause", "--image=" + IMAGE, "--labels=app=pause");
    }

    private static void label(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        runPause(kubectl);
        kubectl.run("label", "pods", "pause", "testing-label=testing-value");
        contains(kubectl.run("get", "pod", "pause", "-L", "testing-label"), "testing-value");
        kubectl.run("label", "pods", "pause", "testing-label-");
        String without = kubectl.run("get", "pod", "pause", "-L", "testing-label");
        Expect.that(!without.contains("testing-value"), "no label", without);
    }

    private static String image(ClusterFixture cluster) {
        return cluster.get(PodFixtures.path(cluster, "pause"))
                .ok()
                .at("/spec/containers/0/image")
                .asString();
    }

    private static void replace(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        runPause(kubectl);
        PodFixtures.await(cluster, "pause", "is ready", PodFixtures::isReady);
        JsonNode pod = JsonTrees.tree(kubectl.run("get", "pod", "pause", "-o", "json"));
        ((ObjectNode) pod.path("metadata")).remove("resourceVersion");
        ((ObjectNode) pod.at("/spec/containers/0")).put("image", "busybox:1.36");
        kubectl.runWithInput(pod.toString(), "replace", "-f", "-");
        Expect.same("busybox:1.36", image(cluster), "the image");
    }

    private static void runPod(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        kubectl.run("run", "pause", "--restart=Never", "--image=" + IMAGE);
        JsonNode spec = cluster.get(PodFixtures.path(cluster, "pause")).ok().path("spec");
        Expect.same("Never", spec.path("restartPolicy").asString(), "the restart policy");
        Expect.same(IMAGE, image(cluster), "the image");
    }

    private static void dryRun(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        runPause(kubectl);
        String patch =
                "{\"spec\": {\"containers\": [{\"name\": \"pause\", \"image\":"
                        + " \"busybox:1.36\"}]}}";
        String response =
                kubectl.run("patch", "pod", "pause", "-p", patch, "--dry-run=server", "-o", "yaml");
        contains(response, "image: busybox:1.36");
        Expect.same(IMAGE, image(cluster), "the image afterwards");
    }

    private static List<JsonNode> createController(ClusterFixture cluster, Kubectl kubectl)
            throws Exception {
        kubectl.runWithInput(CONTROLLER, "create", "-f", "-");
        return PodFixtures.awaitRunning(cluster, "demo", 2);
    }

    private static void describe(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        String pod = PodFixtures.name(createController(cluster, kubectl).getFirst());
        cluster.await(
                cluster.core("replicationcontrollers/demo"),
                "a status of two replicas",
                found -> found.at("/status/replicas").asInt(0) == 2);
        contains(
                kubectl.run("describe", "pod", pod),
                "Name:",
                pod,
                "Namespace:",
                cluster.namespace(),
                "Node:",
                "app=demo",
                "Status:",
                "Running",
                "Controlled By:",
                "ReplicationController/demo",
                "Image:",
                IMAGE);
        contains(
                kubectl.run("describe", "rc", "demo"),
                "Selector:",
                "app=demo",
                "Replicas:",
                "2 current / 2 desired",
                "Pods Status:",
                "2 Running / 0 Waiting / 0 Succeeded / 0 Failed",
                "Pod Template:",
                "Events:");
        contains(kubectl.run("describe", "namespace", cluster.namespace()), "Status:", "Active");
        String node =
                cluster.get(cluster.core("pods")).ok().at("/items/0/spec/nodeName").asString();
        contains(kubectl.run("describe", "node", node), "Conditions:", "Capacity:", "Ready");
    }

    private static void expose(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        createController(cluster, kubectl);
        kubectl.run("expose", "rc", "demo", "--name=first", "--port=1234", "--target-port=6379");
        awaitPort(cluster, "first", 1234);
        kubectl.run(
                "expose", "service", "first", "--name=second", "--port=2345", "--target-port=6379");
        awaitPort(cluster, "second", 2345);
    }

    private static void awaitPort(ClusterFixture cluster, String name, int port)
            throws InterruptedException {
        JsonNode service = cluster.get(cluster.core("services/" + name)).ok();
        Expect.same(port, service.at("/spec/ports/0/port").asInt(), "the port of the Service");
        cluster.await(
                cluster.core("endpoints/" + name),
                "two endpoints with the port 6379",
                endpoints ->
                        endpoints.at("/subsets/0/addresses").size() == 2
                                && endpoints.at("/subsets/0/ports/0/port").asInt() == 6379);
    }

    private static void patch(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        for (JsonNode pod : createController(cluster, kubectl)) {
            kubectl.run(
                    "patch",
                    "pod",
                    PodFixtures.name(pod),
                    "-p",
                    "{\"metadata\": {\"annotations\": {\"x\": \"y\"}}}");
        }
        List<JsonNode> pods = PodFixtures.notTerminating(cluster, "demo");
        Expect.that(
                pods.stream()
                        .allMatch(
                                pod -> pod.at("/metadata/annotations/x").asString("").equals("y")),
                "the annotation of each Pod",
                pods);
    }

    private static void createAndStop(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        createController(cluster, kubectl);
        kubectl.run("delete", "rc", "demo", "--grace-period=0", "--force");
        ClusterFixture.await(
                "no Pod is left", () -> PodFixtures.notTerminating(cluster, "demo").isEmpty());
        Expect.same("", kubectl.run("get", "rc", "-o", "name"), "the controllers left");
    }

    private static void scale(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        createController(cluster, kubectl);
        for (int replicas : new int[] {1, 2}) {
            kubectl.run("scale", "rc", "demo", "--replicas=" + replicas, "--timeout=5m");
            PodFixtures.awaitRunning(cluster, "demo", replicas);
        }
    }
}
