package dev.kaptan.state.grpc;

/**
 * Watch stream statistics.
 *
 * @param slowWatches watches with events that their clients have not yet read
 * @param sentEvents events sent since startup
 */
public record WatchStats(int streams, int slowWatches, long sentEvents) {}
