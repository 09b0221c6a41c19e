package dev.kaptan.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Conformance tests for emptyDir volumes, subPath mounts and volumes with several sources. */
final class EmptyDirAndSubPathScenarios {

    private static final String EMPTY = "[sig-storage] EmptyDir volumes ";
    private static final String MEMORY = "medium: Memory";
    private static final String USER = "securityContext: {runAsUser: 1001},";
    private static final String SUBPATH =
            "[sig-storage] Subpath Atomic writer volumes should support subpaths with ";

    private EmptyDirAndSubPathScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.concat(empty().stream(), others().stream()).toList();
    }

    /** Returns the emptyDir tests, for the default medium and tmpfs, as root and non-root. */
    private static List<ConformanceScenario> empty() {
        var all = new ArrayList<ConformanceScenario>();
        all.add(
                ConformanceScenario.of(
                        EMPTY + "volume on default medium should have",
                        cluster -> mode(cluster, "")));
        all.add(
                ConformanceScenario.of(
                                EMPTY + "volume on tmpfs should have",
                                cluster -> mode(cluster, MEMORY))
                        .isolated());
        for (String mode : List.of("644", "666", "777")) {
            String args = EMPTY + "should support (%s,0" + mode + ",%s)";
            all.add(
                    ConformanceScenario.of(
                            args.formatted("root", "default"),
                            cluster -> file(cluster, "", "", mode)));
            all.add(
                    ConformanceScenario.of(
                                    args.formatted("root", "tmpfs"),
                                    cluster -> file(cluster, "", MEMORY, mode))
                            .isolated());
            all.add(
                    ConformanceScenario.of(
                                    args.formatted("non-root", "default"),
                                    cluster -> file(cluster, USER, "", mode))
                            .isolated());
            all.add(
                    ConformanceScenario.of(
                                    args.formatted("non-root", "tmpfs"),
                                    cluster -> file(cluster, USER, MEMORY, mode))
                            .isolated());
        }
        return all;
    }

    private static List<ConformanceScenario> others() {
        return List.of(
                ConformanceScenario.of(
                        EMPTY + "pod should support shared volumes",
                        EmptyDirAndSubPathScenarios::shared),
                ConformanceScenario.of(
                        "EmptyDir wrapper volumes should not conflict",
                        EmptyDirAndSubPathScenarios::together),
                ConformanceScenario.of(
                                "EmptyDir wrapper volumes should not cause race",
                                EmptyDirAndSubPathScenarios::many)
                        .isolated(),
                ConformanceScenario.of(
                        "Projected combined should project all",
                        EmptyDirAndSubPathScenarios::combined),
                ConformanceScenario.of(
                                SUBPATH + "configmap pod with mountPath of existing file",
                                cluster ->
                                        subPath(
                                                cluster,
                                                "configMap: {name: source}",
                                                "/etc/resolv.conf"))
                        .isolated(),
                ConformanceScenario.of(
                        SUBPATH + "configmap pod [Conformance]",
                        cluster -> subPath(cluster, "configMap: {name: source}")),
                ConformanceScenario.of(
                        SUBPATH + "secret pod",
                        cluster -> subPath(cluster, "secret: {secretName: source}")),
                ConformanceScenario.of(
                        SUBPATH + "projected pod",
                        cluster ->
                                subPath(
                                        cluster,
                                        "projected: {sources: [{configMap: {name: source}}]}")),
                ConformanceScenario.of(
                        SUBPATH + "downward pod",
                        cluster ->
                                subPath(
                                        cluster,
                                        "downwardAPI: {items: [{path: key, fieldRef: {fieldPath:"
                                                + " 'metadata.labels[''app'']'}}]}")));
    }

    private static void mode(ClusterFixture cluster, String medium) throws InterruptedException {
        expectOutput(cluster, "", medium, "stat -c %a /test-volume | tail -c 4", "777");
    }

    private static void file(ClusterFixture cluster, String user, String medium, String mode)
            throws InterruptedException {
        String command =
                "echo content > /test-volume/f; chmod %s /test-volume/f; cat /test-volume/f; stat -c %%a /test-volume/f"
                        .formatted(mode);
        expectOutput(cluster, user, medium, command, "content\n" + mode);
    }

    private static void expectOutput(
            ClusterFixture cluster, String user, String medium, String command, String expected)
            throws InterruptedException {
        boolean inMemory = !medium.isEmpty();
        String output =
                ShortLivedPods.of(
                        cluster,
                        "%s volumes: [{name: v, emptyDir: {%s}}],".formatted(user, medium),
                        "volumeMounts: [{name: v, mountPath: /test-volume}],",
                        command + (inMemory ? "; stat -f -c %T /test-volume" : ""));
        Expect.same(expected + (inMemory ? "\ntmpfs" : ""), output.strip(), "the output");
    }

    private static void shared(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {terminationGracePeriodSeconds: 0, volumes: [{name: v, emptyDir: {}}], containers: [
                  {name: main, image: 'nginx:1.27', command: [sleep, '1000'],
                   volumeMounts: [{name: v, mountPath: /data}]},
                  {name: writer, image: 'nginx:1.27', command: [sh, -c, 'echo Hello > /other/f; sleep 1000'],
                   volumeMounts: [{name: v, mountPath: /other}]}]}
                """);
        PodFixtures.awaitPhase(cluster, "pod", "Running");
        ClusterFixture.await(
                "the other container's file",
                () -> PodFileReader.read(cluster, "/data/f").strip().equals("Hello"));
    }

    private static void sources(ClusterFixture cluster) {
        cluster.create(cluster.core("configmaps"), "{metadata: {name: source}, data: {key: pod}}");
        cluster.create(
                cluster.core("secrets"), "{metadata: {name: source}, stringData: {key: pod}}");
    }

    private static void together(ClusterFixture cluster) throws InterruptedException {
        sources(cluster);
        String output =
                ShortLivedPods.of(
                        cluster,
                        "volumes: [{name: m, configMap: {name: source}}, {name: s, secret:"
                                + " {secretName: source}}],",
                        "volumeMounts: [{name: m, mountPath: /etc/map}, {name: s, mountPath:"
                                + " /etc/secret}],",
                        "cat /etc/map/key /etc/secret/key");
        Expect.same("podpod", output.strip(), "the output");
    }

    /** Checks that five Pods on one node can concurrently mount fifty ConfigMaps each. */
    private static void many(ClusterFixture cluster) throws InterruptedException {
        var names = IntStream.range(0, 50).mapToObj(i -> "map-" + i).toList();
        for (String name : names) {
            cluster.create(
                    cluster.core("configmaps"),
                    "{metadata: {name: %1$s}, data: {key: %1$s}}".formatted(name));
        }
        String volumes =
                names.stream()
                        .map("{name: %1$s, configMap: {name: %1$s}}"::formatted)
                        .collect(Collectors.joining(", "));
        String mounts =
                names.stream()
                        .map("{name: %1$s, mountPath: /etc/maps/%1$s}"::formatted)
                        .collect(Collectors.joining(", "));
        cluster.create(
                cluster.core("replicationcontrollers"),
                """
                {metadata: {name: many}, spec: {replicas: 5, selector: {app: many}, template: {
                  metadata: {labels: {app: many}}, spec: {nodeName: '%s', terminationGracePeriodSeconds: 0,
                    volumes: [%s], containers: [{name: main, image: 'nginx:1.27', volumeMounts: [%s]}]}}}}
                """
                        .formatted(ClusterNodes.schedulable(cluster).first(), volumes, mounts));
        PodFixtures.awaitRunning(cluster, "many", 5);
    }

    private static void combined(ClusterFixture cluster) throws InterruptedException {
        sources(cluster);
        String output =
                ShortLivedPods.of(
                        cluster,
                        """
                        volumes: [{name: v, projected: {sources: [
                          {configMap: {name: source, items: [{key: key, path: map}]}},
                          {secret: {name: source, items: [{key: key, path: secret}]}},
                          {downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}]}}],
                        """,
                        "volumeMounts: [{name: v, mountPath: /all}],",
                        "cat /all/map /all/secret /all/name");
        Expect.same("podpodpod", output.strip(), "the output");
    }

    /** Checks that a subPath mount exposes a single file of the volume. */
    private static void subPath(ClusterFixture cluster, String source) throws InterruptedException {
        subPath(cluster, source, "/mounted/file");
    }

    private static void subPath(ClusterFixture cluster, String source, String file)
            throws InterruptedException {
        sources(cluster);
        String output =
                ShortLivedPods.of(
                        cluster,
                        "volumes: [{name: v, %s}],".formatted(source),
                        "volumeMounts: [{name: v, mountPath: %s, subPath: key}],".formatted(file),
                        "cat " + file);
        Expect.same("pod", output.strip(), "the output");
    }
}
