package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.status.ApiException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of an API server's start. They read watch caches with a request's timeout, which a
 * large store or an overloaded host can exceed.
 */
public final class StartupSteps {
    private static final Logger LOG = LoggerFactory.getLogger(StartupSteps.class);
    private static final int GATEWAY_TIMEOUT = 504;

    /** Each attempt waits three seconds. */
    private static final int ATTEMPTS = 20;

    private StartupSteps() {}

    /**
     * Runs the steps in order, and repeats one that times out.
     *
     * @throws ApiException if a step fails in another way, or times out for about a minute
     */
    public static void run(Runnable... steps) {
        for (var step : steps) {
            retry(step);
        }
    }

    private static void retry(Runnable step) {
        for (int attempt = 1; ; attempt++) {
            try {
                step.run();
                return;
            } catch (ApiException e) {
                if (e.code() != GATEWAY_TIMEOUT || attempt == ATTEMPTS) {
                    throw e;
                }
                LOG.info("Still loading the watch caches: {}", e.getMessage());
            }
        }
    }
}
