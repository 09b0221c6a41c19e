package dev.kaptan.network.ingress;

import dev.kaptan.network.http.ServiceBackend;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * What routes need besides the Ingresses.
 *
 * @param hasEndpoint whether a backend has a ready Pod
 * @param random returns a random number below its argument
 */
record TrafficState(
        ClientCounters counters, Predicate<ServiceBackend> hasEndpoint, IntUnaryOperator random) {
    static TrafficState of(Predicate<ServiceBackend> hasEndpoint) {
        return new TrafficState(
                new ClientCounters(System::nanoTime),
                hasEndpoint,
                bound -> ThreadLocalRandom.current().nextInt(bound));
    }
}
