package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.TestPods;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class InformerDefaultSelectorLookupTest {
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
    void combinesTheSelectorsOfServicesAndTheOwner() throws InterruptedException {
        try (var api = new TestApiServer();
                var informers = new SharedInformers(api.client, SkippedObjectListener.toLog())) {
            List<HasMetadata> created =
                    api.client
                            .load(
                                    new ByteArrayInputStream(
                                            OBJECTS.getBytes(StandardCharsets.UTF_8)))
                            .inNamespace("default")
                            .create();
            var siblings = new InformerDefaultSelectorLookup(informers);
            informers.start();
            assertThat(informers.awaitSync(Duration.ofMinutes(1))).isTrue();

            var served =
                    TestPods.labels(
                            TestPods.pod("x"), Map.of("app", "web", "set", "db", "own", "1"));
            assertThat(siblings.of(served))
                    .extracting(SelectorRequirement::key)
                    .containsExactly("app");
            assertThat(
                            siblings.of(
                                    TestPods.owner(
                                            served, created.getFirst().getMetadata().getUid())))
                    .extracting(SelectorRequirement::key)
                    .containsExactly("app", "set");
            var ofJob =
                    TestPods.owner(
                            TestPods.labels(TestPods.pod("y"), Map.of("job-name", "j")), "job");
            assertThat(siblings.of(ofJob)).isEmpty();
        }
    }
}
