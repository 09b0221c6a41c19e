package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** What the selected containers do. A null component selects or changes nothing. */
public record ContainerRule(Selector selector, List<Behavior> behaviors) {

    /**
     * @param labels a label selector for the Pod
     */
    public record Selector(
            @Nullable String image,
            @Nullable String labels,
            @Nullable String namespace,
            @Nullable String container) {}

    public record Behavior(
            @Nullable Exit exit,
            @Nullable Boolean ready,
            @Nullable String pullFailure,
            @Nullable List<String> log,
            @Nullable Function<List<String>, Output> exec) {}

    /**
     * @param after the time until the container exits; null for never
     */
    public record Exit(@Nullable Duration after, int code, boolean outOfMemory) {}

    public record Output(int exitCode, String stdout, String stderr) {}
}
