package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogOptions;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The parameters of a log request to the engine.
 *
 * @param tail the number of messages from the end, or null for all; Docker splits a long line into
 *     several messages
 */
record DockerLogQuery(
        boolean follow, boolean timestamps, @Nullable Instant since, @Nullable Long tail) {

    /** The largest {@code tailLines} value passed to Docker. Larger values read the whole log. */
    private static final long MAX_LINES = 1L << 30;

    static DockerLogQuery of(LogOptions options) {
        Long tail = options.tailLines();
        return new DockerLogQuery(
                options.follow(),
                options.timestamps(),
                options.since(),
                tail == null || tail > MAX_LINES ? null : tail);
    }

    DockerLogQuery from(@Nullable Instant instant) {
        return new DockerLogQuery(follow, timestamps, instant, null);
    }

    DockerLogQuery last(long messages) {
        return new DockerLogQuery(follow, timestamps, since, messages);
    }

    /** Returns a copy that prefixes each message with its timestamp. */
    DockerLogQuery withTimestamps() {
        return new DockerLogQuery(follow, true, since, tail);
    }

    DockerLogQuery withoutFollowing() {
        return new DockerLogQuery(false, timestamps, since, tail);
    }

    String target(String containerId) {
        return "/containers/%s/logs?stdout=1&stderr=1&follow=%b&timestamps=%b&tail=%s&since=%s"
                .formatted(
                        containerId,
                        follow,
                        timestamps,
                        tail == null ? "all" : tail,
                        since == null ? "0" : seconds(since));
    }

    /** Formats seconds with nine decimal places, which the engine parses exactly. */
    private static String seconds(Instant since) {
        return "%d.%09d".formatted(since.getEpochSecond(), since.getNano());
    }
}
