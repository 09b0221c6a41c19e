package dev.kaptan.conformance;

import java.util.List;

/** Parts of volumes whose names come from environment variables. */
final class SubPaths {

    private static final String PREFIX = "[sig-node] Variable Expansion should ";

    private SubPaths() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(
                                PREFIX
                                        + "fail substituting values in a volume subpath with"
                                        + " backticks",
                                cluster -> refused(cluster, ".."))
                        .isolated(),
                Scenario.of(
                                PREFIX
                                        + "fail substituting values in a volume subpath with"
                                        + " absolute",
                                cluster -> refused(cluster, "/tmp"))
                        .isolated(),
                Scenario.of(PREFIX + "verify that a failing subpath", SubPaths::repaired)
                        .isolated(),
                Scenario.of(PREFIX + "succeed in writing subpaths", SubPaths::written).isolated());
    }

    /**
     * @param source of the variable PART, which names the mounted part of the volume
     */
    private static void create(Cluster cluster, String annotations, String source) {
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

    private static void awaitRefusal(Cluster cluster) throws InterruptedException {
        Pods.await(
                cluster,
                "pod",
                "cannot be configured",
                pod ->
                        pod.at("/status/containerStatuses/0/state/waiting/reason")
                                .asString("")
                                .equals("CreateContainerConfigError"));
    }

    private static void refused(Cluster cluster, String part) throws InterruptedException {
        create(cluster, "", "value: '%s'".formatted(part));
        awaitRefusal(cluster);
    }

    private static final String ANNOTATION =
            "valueFrom: {fieldRef: {fieldPath: 'metadata.annotations[''part'']'}}";

    private static void annotate(Cluster cluster, String part) {
        cluster.patch(
                        Pods.path(cluster, "pod"),
                        "{\"metadata\": {\"annotations\": {\"part\": \"%s\"}}}".formatted(part))
                .ok();
    }

    /** Without the annotation the path would begin with a slash. */
    private static void repaired(Cluster cluster) throws InterruptedException {
        create(cluster, "", ANNOTATION);
        awaitRefusal(cluster);
        annotate(cluster, "mine");
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
    }

    private static void written(Cluster cluster) throws InterruptedException {
        create(cluster, "part: mine", ANNOTATION);
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
        Exec.run(cluster, "pod", "sh", "-c", "echo text > /whole/mine/foo/file");
        Expect.same("text", Files.read(cluster, "/part/file").strip(), "the file in the part");
        annotate(cluster, "other");
        Pods.await(cluster, "pod", "is still ready", Pods::isReady);
        cluster.delete(Pods.path(cluster, "pod")).ok();
        Pods.awaitGone(cluster, "pod");
    }
}
