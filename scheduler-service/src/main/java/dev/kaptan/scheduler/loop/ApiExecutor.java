package dev.kaptan.scheduler.loop;

import java.util.concurrent.Executor;

/**
 * The executor for the scheduler's API requests.
 *
 * @param maxConcurrency the maximum number of concurrent requests
 */
public record ApiExecutor(Executor executor, int maxConcurrency) {

    public ApiExecutor {
        if (maxConcurrency < 1) {
            throw new IllegalArgumentException(
                    "maxConcurrency must be at least 1, but is " + maxConcurrency);
        }
    }
}
