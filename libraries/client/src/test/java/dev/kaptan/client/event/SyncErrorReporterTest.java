package dev.kaptan.client.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

class SyncErrorReporterTest {

    private final List<String> events = new ArrayList<>();
    private final SyncErrorReporter<String, Pod> errors =
            new SyncErrorReporter<>(
                    (pod, message) -> events.add(message), pod -> events.add("handled"));

    @Test
    void aBugIsReportedUntilASyncSucceeds() {
        errors.failed(
                "a", Pod::new, new IllegalStateException(new NoClassDefFoundError("Device[]")));
        errors.failed("a", Pod::new, new NullPointerException("spec"));
        errors.succeeded("b");
        errors.succeeded("a");
        errors.succeeded("a");

        assertThat(events)
                .containsExactly(
                        "Its sync failed unexpectedly and is retried:"
                                + " java.lang.NoClassDefFoundError: Device[]",
                        "Its sync failed unexpectedly and is retried:"
                                + " java.lang.NullPointerException: spec",
                        "handled");
    }

    @Test
    void aFailureOfAnotherSystemIsNotReported() {
        errors.failed("a", Pod::new, new KubernetesClientException("conflict"));
        errors.failed("a", Pod::new, new UncheckedIOException(new IOException("refused")));
        errors.failed("a", Pod::new, new RuntimeException(new InterruptedException()));
        errors.succeeded("a");

        assertThat(events).isEmpty();
    }
}
