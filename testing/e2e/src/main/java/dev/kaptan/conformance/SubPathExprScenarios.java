package dev.kaptan.conformance;

import java.util.List;

/**
 * Conformance tests for {@code subPathExpr}, which builds a volume subpath from environment
 * variables.
 */
final class SubPathExprScenarios {

    private static final String PREFIX = "[sig-node] Variable Expansion should ";

    private SubPathExprScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                                PREFIX
                                        + "fail substituting values in a volume subpath with"
                                        + " backticks",
                                cluster -> expectRejected(cluster, ".."))
                        .isolated(),
                ConformanceScenario.of(
                                PREFIX
                                        + "fail substituting values in a volume subpath with"
                                        + " absolute",
                                cluster -> expectRejected(cluster, "/tmp"))
                        .isolated(),
                ConformanceScenario.of(
                                PREFIX + "verify that a failing subpath",
                                SubPathExprScenarios::repaired)
                        .isolated(),
                ConformanceScenario.of(
                                PREFIX + "succeed in writing subpaths",
                                SubPathExprScenarios::written)
                        .isolated());
    }

    /**
     * Creates a Pod that mounts the subpath {@code $(PART)/foo}. {@code source} is the YAML that
     * gives the variable PART its value.
     */
    private static void create(ClusterFixture cluster, String annotations, String source) {
        cluster.create(
                cluster.core("pods"),
                """
                {metadata: {name: pod, annotations: {%s}}, spec: {terminationGracePeriodSeconds: 0,
                  volumes: [{name: work, emptyDir: {}}], containers: [{name: main, image: 'nginx:1.27',
                    command: [sleep, '1000'], env: [{name: PART, %s}], volumeMounts: [
                      {name: work, mountPath: /part, subPathExpr: '$(PART)/foo'},
                      {name: work, mountPath: /whole}]}]}}
                """
                        .formatted(annotations, source));
    }

    private static void awaitRejection(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.await(
                cluster,
                "pod",
                "cannot be configured",
                pod ->
                        pod.at("/status/containerStatuses/0/state/waiting/reason")
                                .asString("")
                                .equals("CreateContainerConfigError"));
    }

    private static void expectRejected(ClusterFixture cluster, String part)
            throws InterruptedException {
        create(cluster, "", "value: '%s'".formatted(part));
        awaitRejection(cluster);
    }

    private static final String ANNOTATION =
            "valueFrom: {fieldRef: {fieldPath: 'metadata.annotations[''part'']'}}";

    private static void annotate(ClusterFixture cluster, String part) {
        cluster.patch(
                        PodFixtures.path(cluster, "pod"),
                        "{\"metadata\": {\"annotations\": {\"part\": \"%s\"}}}".formatted(part))
                .ok();
    }

    /**
     * Checks that a Pod cannot start while its subPathExpr expands to an absolute path, and starts
     * once the annotation that the expression uses is set.
     */
    private static void repaired(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "", ANNOTATION);
        awaitRejection(cluster);
        annotate(cluster, "mine");
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
    }

    private static void written(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "part: mine", ANNOTATION);
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        PodExec.run(cluster, "pod", "sh", "-c", "echo text > /whole/mine/foo/file");
        Expect.same(
                "text", PodFileReader.read(cluster, "/part/file").strip(), "the file in the part");
        annotate(cluster, "other");
        PodFixtures.await(cluster, "pod", "is still ready", PodFixtures::isReady);
        cluster.delete(PodFixtures.path(cluster, "pod")).ok();
        PodFixtures.awaitDeleted(cluster, "pod");
    }
}
