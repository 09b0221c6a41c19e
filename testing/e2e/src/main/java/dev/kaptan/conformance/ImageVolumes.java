package dev.kaptan.conformance;

import java.util.List;

/** The files of an image as a volume. */
final class ImageVolumes {

    private ImageVolumes() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(
                                "ImageVolume should succeed with pod and pull policy of Always",
                                ImageVolumes::shown)
                        .pulling());
    }

    private static void shown(Cluster cluster) throws InterruptedException {
        cluster.create(
                cluster.core("pods"),
                """
                {metadata: {name: pod}, spec: {terminationGracePeriodSeconds: 0,
                  volumes: [{name: files, image: {reference: 'nginx:1.27', pullPolicy: Always}}],
                  containers: [{name: main, image: 'nginx:1.27', command: [sleep, '1000'],
                    volumeMounts: [{name: files, mountPath: /volume}]}]}}
                """);
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
        String path = "/volume/etc/nginx/nginx.conf";
        String found = Files.read(cluster, path);
        Expect.that(found.contains("worker_processes"), "a file of the image", found);
        Exec.run(cluster, "pod", "sh", "-c", "echo changed > " + path + " || true");
        Expect.same(found, Files.read(cluster, path), "the file after somebody wrote to it");
    }
}
