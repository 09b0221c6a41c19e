package dev.kaptan.state.grpc;

/**
 * Statistics of the watch streams.
 *
 * @param slowWatches with events that their clients do not take yet
 * @param sentEvents since the start
 */
public record WatchStats(int streams, int slowWatches, long sentEvents) {}
