package dev.kaptan.conformance;

import java.util.List;

/** Conformance test for mounting an image as a volume. */
final class ImageVolumeScenarios {

    private ImageVolumeScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                                "ImageVolume should succeed with pod and pull policy of Always",
                                ImageVolumeScenarios::mountsImage)
                        .pulling());
    }

    private static void mountsImage(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("pods"),
                """
                {metadata: {name: pod}, spec: {terminationGracePeriodSeconds: 0,
                  volumes: [{name: files, image: {reference: 'nginx:1.27', pullPolicy: Always}}],
                  containers: [{name: main, image: 'nginx:1.27', command: [sleep, '1000'],
                    volumeMounts: [{name: files, mountPath: /volume}]}]}}
                """);
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        String path = "/volume/etc/nginx/nginx.conf";
        String found = PodFileReader.read(cluster, path);
        Expect.that(found.contains("worker_processes"), "a file of the image", found);
        PodExec.run(cluster, "pod", "sh", "-c", "echo changed > " + path + " || true");
        Expect.same(
                found, PodFileReader.read(cluster, path), "the file after somebody wrote to it");
    }
}
