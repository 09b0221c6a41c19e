package dev.kaptan.scheduler.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.SkipReport;
import dev.kaptan.scheduler.Pods;
import dev.kaptan.scheduler.model.Requirement;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class MirroredSiblingsTest {
    private static final String OBJECTS =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              selector: {matchLabels: {set: db}}
              template:
                metadata: {labels: {set: db}}
                spec: {containers: [{name: c, image: busybox}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {clusterIP: None, selector: {app: web}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: other}
            spec: {clusterIP: None, selector: {app: web, tier: other}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: by-hand}
            spec: {clusterIP: None}
            """;

    @Test
    void siblingsAreWhatThePodsServicesAndItsSetSelect() throws InterruptedException {
        try (var api = new ServedPod(null);
                var informers = new Informers(api.client, SkipReport.toLog())) {
            List<HasMetadata> made =
                    api.client
                            .load(
                                    new ByteArrayInputStream(
                                            OBJECTS.getBytes(StandardCharsets.UTF_8)))
                            .inNamespace("default")
                            .create();
            var siblings = new MirroredSiblings(informers);
            informers.start();
            assertThat(informers.awaitSync(Duration.ofMinutes(1))).isTrue();

            var served = Pods.labels(Pods.pod("x"), Map.of("app", "web", "set", "db", "own", "1"));
            assertThat(siblings.of(served)).extracting(Requirement::key).containsExactly("app");
            assertThat(siblings.of(Pods.owner(served, made.getFirst().getMetadata().getUid())))
                    .extracting(Requirement::key)
                    .containsExactly("app", "set");
            var ofJob = Pods.owner(Pods.labels(Pods.pod("y"), Map.of("job-name", "j")), "job");
            assertThat(siblings.of(ofJob)).isEmpty();
        }
    }
}
