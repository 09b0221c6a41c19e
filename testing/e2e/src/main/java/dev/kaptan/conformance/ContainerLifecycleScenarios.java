package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for container termination, init containers and basic container settings. */
final class ContainerLifecycleScenarios {

    private static final String MESSAGE =
            "[sig-node] Container Runtime blackbox test on terminated container should report ";
    private static final String FAILING =
            "[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should"
                    + " ";
    private static final String INIT = "[sig-node] InitContainer [NodeConformance] should ";

    private ContainerLifecycleScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        MESSAGE + "termination message as empty when pod succeeds",
                        cluster -> message(cluster, "echo DONE", "Succeeded", "")),
                ConformanceScenario.of(
                        MESSAGE + "termination message from file when pod succeeds",
                        cluster ->
                                message(
                                        cluster,
                                        "printf OK > /dev/termination-log",
                                        "Succeeded",
                                        "OK")),
                ConformanceScenario.of(
                        MESSAGE + "termination message from log output",
                        cluster -> message(cluster, "printf DONE; exit 1", "Failed", "DONE")),
                ConformanceScenario.of(
                                MESSAGE + "termination message if TerminationMessagePath is set",
                                ContainerLifecycleScenarios::ownMessage)
                        .isolated(),
                ConformanceScenario.of(
                        "when starting a container that exits should run",
                        ContainerLifecycleScenarios::restarts),
                ConformanceScenario.of(
                        FAILING + "have an terminated reason", ContainerLifecycleScenarios::reason),
                ConformanceScenario.of(
                        FAILING + "be possible to delete", ContainerLifecycleScenarios::deletable),
                ConformanceScenario.of(
                        "busybox command in a pod should print the output",
                        ContainerLifecycleScenarios::prints),
                ConformanceScenario.of(
                        "hostAliases should write entries to /etc/hosts",
                        ContainerLifecycleScenarios::aliases),
                ConformanceScenario.of(
                        "Pods should contain environment variables for",
                        ContainerLifecycleScenarios::services),
                ConformanceScenario.of(
                        INIT + "invoke init containers on a RestartNever pod",
                        cluster -> initialized(cluster, "Never", "exit 0", "Succeeded")),
                ConformanceScenario.of(
                        INIT + "invoke init containers on a RestartAlways pod",
                        cluster -> initialized(cluster, "Always", "sleep 1000", "Running")),
                ConformanceScenario.of(
                        INIT + "not start app containers and fail the pod if init",
                        ContainerLifecycleScenarios::initFails),
                ConformanceScenario.of(
                        INIT
                                + "not start app containers if init containers fail on a"
                                + " RestartAlways",
                        ContainerLifecycleScenarios::initFailsAgain));
    }

    private static JsonNode terminated(JsonNode pod) {
        return pod.at("/status/containerStatuses/0/state/terminated");
    }

    private static void message(
            ClusterFixture cluster, String command, String phase, String expected)
            throws InterruptedException {
        ShortLivedPods.create(
                cluster, "", "terminationMessagePolicy: FallbackToLogsOnError,", command);
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", phase);
        Expect.same(expected, terminated(pod).path("message").asString("").strip(), "the message");
    }

    private static void ownMessage(ClusterFixture cluster) throws InterruptedException {
        String fields =
                "securityContext: {runAsUser: 1000}, terminationMessagePath:"
                        + " /dev/termination-custom,";
        ShortLivedPods.create(cluster, "", fields, "printf DONE > /dev/termination-custom");
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", "Succeeded");
        Expect.same("DONE", terminated(pod).path("message").asString(""), "the message");
    }

    /** Checks that a failed container is restarted unless the restart policy is Never. */
    private static void restarts(ClusterFixture cluster) throws InterruptedException {
        String spec =
                """
                {restartPolicy: %s, terminationGracePeriodSeconds: 0, containers: [{name: main,
                  image: 'nginx:1.27', command: [sh, -c, 'exit %d']}]}
                """;
        PodFixtures.create(cluster, "never", "a", spec.formatted("Never", 1));
        PodFixtures.create(cluster, "success", "a", spec.formatted("OnFailure", 0));
        PodFixtures.create(cluster, "failure", "a", spec.formatted("OnFailure", 1));
        PodFixtures.create(cluster, "always", "a", spec.formatted("Always", 0));
        Expect.same(
                0, restartsOf(PodFixtures.awaitPhase(cluster, "never", "Failed")), "the restarts");
        Expect.same(
                0,
                restartsOf(PodFixtures.awaitPhase(cluster, "success", "Succeeded")),
                "the restarts");
        for (String name : List.of("failure", "always")) {
            PodFixtures.await(cluster, name, "is restarted", pod -> restartsOf(pod) > 0);
        }
    }

    private static int restartsOf(JsonNode pod) {
        return pod.at("/status/containerStatuses/0/restartCount").asInt(0);
    }

    private static void reason(ClusterFixture cluster) throws InterruptedException {
        ShortLivedPods.create(cluster, "", "", "exit 1");
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", "Failed");
        Expect.same("Error", terminated(pod).path("reason").asString(""), "the reason");
        Expect.same(1, terminated(pod).path("exitCode").asInt(), "the exit code");
    }

    private static void deletable(ClusterFixture cluster) throws InterruptedException {
        ShortLivedPods.create(cluster, "", "", "exit 1");
        PodFixtures.awaitPhase(cluster, "pod", "Failed");
        cluster.delete(PodFixtures.path(cluster, "pod")).ok();
        PodFixtures.awaitDeleted(cluster, "pod");
    }

    private static void prints(ClusterFixture cluster) throws InterruptedException {
        ShortLivedPods.contains(
                ShortLivedPods.of(cluster, "", "", "echo \"Hello World\""), "Hello World");
    }

    private static void aliases(ClusterFixture cluster) throws InterruptedException {
        String aliases = "hostAliases: [{ip: 123.45.67.89, hostnames: [foo, bar]}],";
        String output = ShortLivedPods.of(cluster, aliases, "", "cat /etc/hosts");
        Expect.that(
                output.matches("(?s).*123\\.45\\.67\\.89\\s+foo\\s+bar.*"), "the aliases", output);
    }

    private static void services(ClusterFixture cluster) throws InterruptedException {
        String address =
                cluster.create(
                                cluster.core("services"),
                                "{metadata: {name: fooservice}, spec: {selector: {app: a}, ports:"
                                        + " [{port: 8765, targetPort: 8080}]}}")
                        .at("/spec/clusterIP")
                        .asString();
        Thread.sleep(1000);
        String output = ShortLivedPods.of(cluster, "", "", "env");
        // Retry: a busy kubelet may see the Service only after it has started the Pod.
        for (int i = 0; i < 10 && !output.contains("FOOSERVICE_SERVICE_HOST="); i++) {
            cluster.delete(PodFixtures.path(cluster, "pod")).ok();
            PodFixtures.awaitDeleted(cluster, "pod");
            output = ShortLivedPods.of(cluster, "", "", "env");
        }
        ShortLivedPods.contains(
                output,
                "FOOSERVICE_SERVICE_HOST=" + address + "\n",
                "FOOSERVICE_SERVICE_PORT=8765\n",
                "FOOSERVICE_PORT=tcp://" + address + ":8765\n",
                "FOOSERVICE_PORT_8765_TCP=tcp://" + address + ":8765\n",
                "FOOSERVICE_PORT_8765_TCP_PORT=8765\n",
                "FOOSERVICE_PORT_8765_TCP_PROTO=tcp\n",
                "FOOSERVICE_PORT_8765_TCP_ADDR=" + address + "\n");
    }

    private static void create(ClusterFixture cluster, String restart, String second, String main) {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: %s, terminationGracePeriodSeconds: 0,
                 initContainers: [{name: init1, image: 'nginx:1.27', command: ['true']},
                   {name: init2, image: 'nginx:1.27', command: ['%s']}],
                 containers: [{name: main, image: 'nginx:1.27', command: [sh, -c, '%s']}]}
                """
                        .formatted(restart, second, main));
    }

    private static void initialized(
            ClusterFixture cluster, String restart, String main, String phase)
            throws InterruptedException {
        create(cluster, restart, "true", main);
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", phase);
        Expect.that(
                PodFixtures.hasCondition(pod, "Initialized", "True"), "an initialized Pod", pod);
        Expect.same(
                List.of("0", "0"),
                JsonTrees.strings(
                        pod.at("/status/initContainerStatuses"), "/state/terminated/exitCode"),
                "the exit codes");
    }

    private static boolean isWaiting(JsonNode pod) {
        return pod.at("/status/containerStatuses/0/state").has("waiting");
    }

    private static void initFails(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "Never", "false", "exit 0");
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", "Failed");
        Expect.that(
                PodFixtures.hasCondition(pod, "Initialized", "False"), "no initialized Pod", pod);
        Expect.that(isWaiting(pod), "a container that never ran", pod);
    }

    private static void initFailsAgain(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "Always", "false", "exit 0");
        JsonNode pod =
                PodFixtures.await(
                        cluster,
                        "pod",
                        "tries its second step again",
                        found ->
                                found.at("/status/initContainerStatuses/1/restartCount").asInt(0)
                                        > 0);
        Expect.same("Pending", pod.at("/status/phase").asString(), "the phase");
        Expect.that(isWaiting(pod), "a container that never ran", pod);
    }
}
