package dev.kaptan.gateway.webhook;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/** Answers reviews: objects with a {@code spec} that come back with a {@code status}. */
@FunctionalInterface
interface ReviewClient {

    /**
     * @param timeout of the whole question, with its repetitions
     * @throws IOException where there is no answer in time
     */
    ObjectNode review(ObjectNode review, Duration timeout) throws IOException;
}
