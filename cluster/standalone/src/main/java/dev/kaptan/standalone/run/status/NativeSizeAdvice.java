package dev.kaptan.standalone.run.status;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Optional;

/** Says when a cluster has outgrown the native executable's only garbage collector (ADR 94). */
final class NativeSizeAdvice {

    /** See docs/reference/performance.md. */
    static final int MAX_PODS = 5_000;

    private NativeSizeAdvice() {}

    /**
     * @param process the cluster's, which may be of another form than this command
     */
    static Optional<String> of(KubernetesClient client, @Nullable ProcessHandle process) {
        if (process == null || process.info().command().orElse("/java").endsWith("/java")) {
            return Optional.empty();
        }
        var first =
                client.pods().inAnyNamespace().list(new ListOptionsBuilder().withLimit(1L).build());
        return forPods(
                first.getItems().size()
                        + Objects.requireNonNullElse(
                                first.getMetadata().getRemainingItemCount(), 0L));
    }

    static Optional<String> forPods(long pods) {
        return pods <= MAX_PODS
                ? Optional.empty()
                : Optional.of(
                        ("this cluster has %d Pods, and above %d it pauses less on the JVM: run"
                                        + " kaptan restart from the Java archive")
                                .formatted(pods, MAX_PODS));
    }
}
