package dev.kaptan.gateway.webhook;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/** Submits a review object with a {@code spec} and returns it with its {@code status}. */
@FunctionalInterface
interface ReviewClient {

    /**
     * Sends the review and returns the response.
     *
     * @param timeout the total timeout, including retries
     * @throws IOException if there is no response in time
     */
    ObjectNode review(ObjectNode review, Duration timeout) throws IOException;
}
