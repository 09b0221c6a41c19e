package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Conformance tests for container environment variables and variable expansion. */
final class EnvironmentVariableScenarios {

    private static final String DOWNWARD = "[sig-node] Downward API should provide ";
    private static final String EXPANSION = "[sig-node] Variable Expansion should ";

    private EnvironmentVariableScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "ConfigMap should be consumable via environment variable",
                        c -> key(c, true)),
                ConformanceScenario.of(
                        "ConfigMap should be consumable via the environment", c -> all(c, true)),
                ConformanceScenario.of(
                        "Secrets should be consumable from pods in env vars", c -> key(c, false)),
                ConformanceScenario.of(
                        "Secrets should be consumable via the environment", c -> all(c, false)),
                ConformanceScenario.of(
                        "ConfigMap should be consumable as environment", c -> named(c, true)),
                ConformanceScenario.of(
                        "Secrets should be consumable as environment", c -> named(c, false)),
                ConformanceScenario.of(
                        DOWNWARD + "pod name, namespace and IP",
                        EnvironmentVariableScenarios::names),
                ConformanceScenario.of(DOWNWARD + "pod UID", EnvironmentVariableScenarios::uid),
                ConformanceScenario.of(
                        DOWNWARD + "host IP as",
                        c -> address(c, "status.hostIP", "/status/hostIP")),
                ConformanceScenario.of(
                        DOWNWARD + "hostIPs",
                        c -> address(c, "status.hostIPs", "/status/hostIPs/0/ip")),
                ConformanceScenario.of(
                        DOWNWARD + "container's limits.cpu",
                        EnvironmentVariableScenarios::resources),
                ConformanceScenario.of(
                        DOWNWARD + "default limits.cpu", EnvironmentVariableScenarios::defaults),
                ConformanceScenario.of(
                        EXPANSION + "allow composing env vars",
                        EnvironmentVariableScenarios::composed),
                ConformanceScenario.of(
                        EXPANSION + "allow substituting values in a container's command",
                        c -> substituted(c, "command: [sh, -c, 'echo $(TEST)']")),
                ConformanceScenario.of(
                        EXPANSION + "allow substituting values in a container's args",
                        c -> substituted(c, "command: [sh, -c], args: ['echo $(TEST)']")),
                ConformanceScenario.of(
                        EXPANSION + "allow substituting values in a volume subpath",
                        EnvironmentVariableScenarios::subPath));
    }

    /**
     * Creates a ConfigMap (if {@code map} is true) or a Secret named {@code source}, with one
     * entry.
     */
    private static void source(ClusterFixture cluster, boolean map, String key, String value) {
        String text = map ? value : Base64.getEncoder().encodeToString(value.getBytes(UTF_8));
        cluster.create(
                cluster.core(map ? "configmaps" : "secrets"),
                "{metadata: {name: source}, data: {%s: '%s'}}".formatted(key, text));
    }

    private static void key(ClusterFixture cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data-1", "value-1");
        String env =
                "env: [{name: DATA, valueFrom: {%s: {name: source, key: data-1}}}],"
                        .formatted(map ? "configMapKeyRef" : "secretKeyRef");
        ShortLivedPods.contains(ShortLivedPods.of(cluster, "", env, "env"), "DATA=value-1\n");
    }

    private static void all(ClusterFixture cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data_1", "value-1");
        String reference = map ? "configMapRef" : "secretRef";
        String env =
                "envFrom: [{%1$s: {name: source}}, {prefix: p_, %1$s: {name: source}}],"
                        .formatted(reference);
        ShortLivedPods.contains(
                ShortLivedPods.of(cluster, "", env, "env"),
                "data_1=value-1\n",
                "p_data_1=value-1\n");
    }

    /**
     * Checks that variable names may contain any printable character except "=". Runs without a
     * shell, which would drop such variables.
     */
    private static void named(ClusterFixture cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data-1", "value-1");
        List<String> prefixes = List.of("1-", "$_-", "#@!", "p.q/", "a b~");
        String sources =
                prefixes.stream()
                        .map(prefix ->
                                "{prefix: '%s', %s: {name: source}}"
                                        .formatted(prefix, map ? "configMapRef" : "secretRef"))
                        .collect(Collectors.joining(", "));
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27', command: [env],
                  envFrom: [%s]}]}
                """
                        .formatted(sources));
        PodFixtures.awaitPhase(cluster, "pod", "Succeeded");
        for (String prefix : prefixes) {
            ShortLivedPods.contains(ShortLivedPods.log(cluster), prefix + "data-1=value-1\n");
        }
    }

    private static String field(String name, String path) {
        return "{name: %s, valueFrom: {fieldRef: {fieldPath: %s}}}".formatted(name, path);
    }

    private static void names(ClusterFixture cluster) throws InterruptedException {
        String env =
                "env: [%s, %s, %s],"
                        .formatted(
                                field("NAME", "metadata.name"),
                                field("SPACE", "metadata.namespace"),
                                field("IP", "status.podIP"));
        String output = ShortLivedPods.of(cluster, "", env, "env");
        ShortLivedPods.contains(output, "NAME=pod\n", "SPACE=" + cluster.namespace() + "\n");
        Expect.that(output.matches("(?s).*IP=[0-9a-f.:]+\n.*"), "an address", output);
    }

    private static void uid(ClusterFixture cluster) throws InterruptedException {
        String output =
                ShortLivedPods.of(
                        cluster, "", "env: [%s],".formatted(field("ID", "metadata.uid")), "env");
        String uid = PodFixtures.uid(cluster.get(PodFixtures.path(cluster, "pod")).ok());
        ShortLivedPods.contains(output, "ID=" + uid + "\n");
    }

    private static void address(ClusterFixture cluster, String field, String path)
            throws InterruptedException {
        String output =
                ShortLivedPods.of(cluster, "", "env: [%s],".formatted(field("HOST", field)), "env");
        String address = cluster.get(PodFixtures.path(cluster, "pod")).ok().at(path).asString();
        Expect.that(!address.isEmpty(), "an address", output);
        ShortLivedPods.contains(output, "HOST=" + address);
    }

    private static String resource(String name, String resource) {
        return "{name: %s, valueFrom: {resourceFieldRef: {resource: %s}}}"
                .formatted(name, resource);
    }

    private static final String ALL_RESOURCES =
            "env: [%s, %s, %s, %s],"
                    .formatted(
                            resource("CPU_LIMIT", "limits.cpu"),
                            resource("MEMORY_LIMIT", "limits.memory"),
                            resource("CPU_REQUEST", "requests.cpu"),
                            resource("MEMORY_REQUEST", "requests.memory"));

    private static void resources(ClusterFixture cluster) throws InterruptedException {
        String limits =
                "resources: {requests: {cpu: 250m, memory: 32Mi}, limits: {cpu: 1250m, memory:"
                        + " 64Mi}},";
        ShortLivedPods.contains(
                ShortLivedPods.of(cluster, "", ALL_RESOURCES + limits, "env"),
                "CPU_LIMIT=2\n",
                "MEMORY_LIMIT=67108864\n",
                "CPU_REQUEST=1\n",
                "MEMORY_REQUEST=33554432\n");
    }

    /**
     * Checks that {@code resourceFieldRef} reports node allocatable if a container has no limits.
     */
    private static void defaults(ClusterFixture cluster) throws InterruptedException {
        String output = ShortLivedPods.of(cluster, "", ALL_RESOURCES, "env");
        Expect.that(output.matches("(?s).*CPU_LIMIT=[1-9][0-9]*\n.*"), "CPUs", output);
        Expect.that(output.matches("(?s).*MEMORY_LIMIT=[1-9][0-9]*\n.*"), "memory", output);
    }

    private static void composed(ClusterFixture cluster) throws InterruptedException {
        String env =
                "env: [{name: FOO, value: foo}, {name: BAR, value: bar}, {name: BOTH, value:"
                        + " '$(FOO);;$(BAR)'}],";
        ShortLivedPods.contains(ShortLivedPods.of(cluster, "", env, "env"), "BOTH=foo;;bar\n");
    }

    private static void substituted(ClusterFixture cluster, String command)
            throws InterruptedException {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27',
                  env: [{name: TEST, value: test-value}], %s}]}
                """
                        .formatted(command));
        PodFixtures.awaitPhase(cluster, "pod", "Succeeded");
        ShortLivedPods.contains(ShortLivedPods.log(cluster), "test-value");
    }

    private static void subPath(ClusterFixture cluster) throws InterruptedException {
        String mounts =
                """
                env: [%s], volumeMounts: [{name: work, mountPath: /logs, subPathExpr: '$(NAME)'},
                  {name: work, mountPath: /whole}],
                """
                        .formatted(field("NAME", "metadata.name"));
        String output =
                ShortLivedPods.of(
                        cluster,
                        "volumes: [{name: work, emptyDir: {}}],",
                        mounts,
                        "echo found > /logs/file; cat /whole/pod/file");
        ShortLivedPods.contains(output, "found");
    }
}
