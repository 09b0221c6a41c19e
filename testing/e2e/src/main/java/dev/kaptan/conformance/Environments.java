package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Environment variables of containers, and texts that name them. */
final class Environments {

    private static final String DOWNWARD = "[sig-node] Downward API should provide ";
    private static final String EXPANSION = "[sig-node] Variable Expansion should ";

    private Environments() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(
                        "ConfigMap should be consumable via environment variable",
                        c -> key(c, true)),
                Scenario.of(
                        "ConfigMap should be consumable via the environment", c -> all(c, true)),
                Scenario.of(
                        "Secrets should be consumable from pods in env vars", c -> key(c, false)),
                Scenario.of("Secrets should be consumable via the environment", c -> all(c, false)),
                Scenario.of("ConfigMap should be consumable as environment", c -> named(c, true)),
                Scenario.of("Secrets should be consumable as environment", c -> named(c, false)),
                Scenario.of(DOWNWARD + "pod name, namespace and IP", Environments::names),
                Scenario.of(DOWNWARD + "pod UID", Environments::uid),
                Scenario.of(
                        DOWNWARD + "host IP as",
                        c -> address(c, "status.hostIP", "/status/hostIP")),
                Scenario.of(
                        DOWNWARD + "hostIPs",
                        c -> address(c, "status.hostIPs", "/status/hostIPs/0/ip")),
                Scenario.of(DOWNWARD + "container's limits.cpu", Environments::resources),
                Scenario.of(DOWNWARD + "default limits.cpu", Environments::defaults),
                Scenario.of(EXPANSION + "allow composing env vars", Environments::composed),
                Scenario.of(
                        EXPANSION + "allow substituting values in a container's command",
                        c -> substituted(c, "command: [sh, -c, 'echo $(TEST)']")),
                Scenario.of(
                        EXPANSION + "allow substituting values in a container's args",
                        c -> substituted(c, "command: [sh, -c], args: ['echo $(TEST)']")),
                Scenario.of(
                        EXPANSION + "allow substituting values in a volume subpath",
                        Environments::subPath));
    }

    /** A ConfigMap or a Secret {@code source} with one entry. */
    private static void source(Cluster cluster, boolean map, String key, String value) {
        String text = map ? value : Base64.getEncoder().encodeToString(value.getBytes(UTF_8));
        cluster.create(
                cluster.core(map ? "configmaps" : "secrets"),
                "{metadata: {name: source}, data: {%s: '%s'}}".formatted(key, text));
    }

    private static void key(Cluster cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data-1", "value-1");
        String env =
                "env: [{name: DATA, valueFrom: {%s: {name: source, key: data-1}}}],"
                        .formatted(map ? "configMapKeyRef" : "secretKeyRef");
        Outputs.contains(Outputs.of(cluster, "", env, "env"), "DATA=value-1\n");
    }

    private static void all(Cluster cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data_1", "value-1");
        String reference = map ? "configMapRef" : "secretRef";
        String env =
                "envFrom: [{%1$s: {name: source}}, {prefix: p_, %1$s: {name: source}}],"
                        .formatted(reference);
        Outputs.contains(
                Outputs.of(cluster, "", env, "env"), "data_1=value-1\n", "p_data_1=value-1\n");
    }

    /** Names may have any printable character but the equals sign; a shell would drop most. */
    private static void named(Cluster cluster, boolean map) throws InterruptedException {
        source(cluster, map, "data-1", "value-1");
        List<String> prefixes = List.of("1-", "$_-", "#@!", "p.q/", "a b~");
        String sources =
                prefixes.stream()
                        .map(prefix ->
                                "{prefix: '%s', %s: {name: source}}"
                                        .formatted(prefix, map ? "configMapRef" : "secretRef"))
                        .collect(Collectors.joining(", "));
        Pods.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27', command: [env],
                  envFrom: [%s]}]}
                """
                        .formatted(sources));
        Pods.awaitPhase(cluster, "pod", "Succeeded");
        for (String prefix : prefixes) {
            Outputs.contains(Outputs.log(cluster), prefix + "data-1=value-1\n");
        }
    }

    private static String field(String name, String path) {
        return "{name: %s, valueFrom: {fieldRef: {fieldPath: %s}}}".formatted(name, path);
    }

    private static void names(Cluster cluster) throws InterruptedException {
        String env =
                "env: [%s, %s, %s],"
                        .formatted(
                                field("NAME", "metadata.name"),
                                field("SPACE", "metadata.namespace"),
                                field("IP", "status.podIP"));
        String output = Outputs.of(cluster, "", env, "env");
        Outputs.contains(output, "NAME=pod\n", "SPACE=" + cluster.namespace() + "\n");
        Expect.that(output.matches("(?s).*IP=[0-9a-f.:]+\n.*"), "an address", output);
    }

    private static void uid(Cluster cluster) throws InterruptedException {
        String output =
                Outputs.of(cluster, "", "env: [%s],".formatted(field("ID", "metadata.uid")), "env");
        String uid = Pods.uid(cluster.get(Pods.path(cluster, "pod")).ok());
        Outputs.contains(output, "ID=" + uid + "\n");
    }

    private static void address(Cluster cluster, String field, String path)
            throws InterruptedException {
        String output =
                Outputs.of(cluster, "", "env: [%s],".formatted(field("HOST", field)), "env");
        String address = cluster.get(Pods.path(cluster, "pod")).ok().at(path).asString();
        Expect.that(!address.isEmpty(), "an address", output);
        Outputs.contains(output, "HOST=" + address);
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

    private static void resources(Cluster cluster) throws InterruptedException {
        String limits =
                "resources: {requests: {cpu: 250m, memory: 32Mi}, limits: {cpu: 1250m, memory:"
                        + " 64Mi}},";
        Outputs.contains(
                Outputs.of(cluster, "", ALL_RESOURCES + limits, "env"),
                "CPU_LIMIT=2\n",
                "MEMORY_LIMIT=67108864\n",
                "CPU_REQUEST=1\n",
                "MEMORY_REQUEST=33554432\n");
    }

    /** What the node can give stands for limits that are missing. */
    private static void defaults(Cluster cluster) throws InterruptedException {
        String output = Outputs.of(cluster, "", ALL_RESOURCES, "env");
        Expect.that(output.matches("(?s).*CPU_LIMIT=[1-9][0-9]*\n.*"), "CPUs", output);
        Expect.that(output.matches("(?s).*MEMORY_LIMIT=[1-9][0-9]*\n.*"), "memory", output);
    }

    private static void composed(Cluster cluster) throws InterruptedException {
        String env =
                "env: [{name: FOO, value: foo}, {name: BAR, value: bar}, {name: BOTH, value:"
                        + " '$(FOO);;$(BAR)'}],";
        Outputs.contains(Outputs.of(cluster, "", env, "env"), "BOTH=foo;;bar\n");
    }

    private static void substituted(Cluster cluster, String command) throws InterruptedException {
        Pods.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27',
                  env: [{name: TEST, value: test-value}], %s}]}
                """
                        .formatted(command));
        Pods.awaitPhase(cluster, "pod", "Succeeded");
        Outputs.contains(Outputs.log(cluster), "test-value");
    }

    private static void subPath(Cluster cluster) throws InterruptedException {
        String mounts =
                """
                env: [%s], volumeMounts: [{name: work, mountPath: /logs, subPathExpr: '$(NAME)'},
                  {name: work, mountPath: /whole}],
                """
                        .formatted(field("NAME", "metadata.name"));
        String output =
                Outputs.of(
                        cluster,
                        "volumes: [{name: work, emptyDir: {}}],",
                        mounts,
                        "echo found > /logs/file; cat /whole/pod/file");
        Outputs.contains(output, "found");
    }
}
