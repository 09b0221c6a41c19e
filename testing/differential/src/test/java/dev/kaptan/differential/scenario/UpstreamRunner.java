package dev.kaptan.differential.scenario;

import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.UpstreamControlPlane;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs scenarios on upstream's control plane, any number at once.
 *
 * <p>Upstream cannot tell when it is idle. A step ends when the state has matched Kaptan's for a
 * quiet period, or has differed from it without a change for much longer. A slow host therefore
 * costs time, but causes no differences.
 */
final class UpstreamRunner implements AutoCloseable {
    private static final Duration QUIET = Duration.ofMillis(300);
    private static final Duration QUIET_AT_THE_END = Duration.ofSeconds(2);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

    private final UpstreamControlPlane upstream;
    private final Duration timeout;

    /**
     * @param timeout how long a state may differ without a change, beyond the wait of its step
     */
    UpstreamRunner(Path directory, Duration timeout) throws IOException, GeneralSecurityException {
        this.timeout = timeout;
        upstream = UpstreamControlPlane.start(directory);
        upstream.startComponent("kube-scheduler");
        upstream.startComponent(
                "kube-controller-manager",
                // An in-process Kaptan has no CA to publish.
                "--controllers=*,tokencleaner,-root-ca-certificate-publisher-controller",
                "--service-account-private-key-file=sa.key",
                "--allocate-node-cidrs",
                "--cluster-cidr=10.244.0.0/16",
                "--node-monitor-period=1s",
                "--node-monitor-grace-period=1h",
                "--node-startup-grace-period=1h",
                "--pvclaimbinder-sync-period=5s",
                "--horizontal-pod-autoscaler-sync-period=5s");
    }

    /** Returns the observation after each step, given Kaptan's. */
    List<Observation> run(Scenario scenario, List<Observation> kaptan) throws InterruptedException {
        var run = new ScenarioRun(upstream.client(), InstantSource.system(), scenario, () -> {});
        var observations = new ArrayList<Observation>();
        var reported = new HashSet<String>();
        for (var step : scenario.steps()) {
            int index = observations.size();
            Function<Observation, List<String>> differences =
                    seen ->
                            scenario
                                    .compare(
                                            UpstreamControlPlane.release(),
                                            index,
                                            seen,
                                            kaptan.get(index))
                                    .stream()
                                    .map(Difference::summary)
                                    .toList();
            run.perform(step);
            var settled =
                    awaitSettled(
                            () -> run.observe(index),
                            seen ->
                                    !reported.containsAll(differences.apply(seen))
                                            ? timeout.plus(step.waitTime())
                                            : index == kaptan.size() - 1
                                                    ? QUIET_AT_THE_END
                                                    : QUIET);
            reported.addAll(differences.apply(settled));
            observations.add(settled);
        }
        return observations;
    }

    /** Polls until an observation has lasted as long as {@code required} says for it. */
    private static Observation awaitSettled(
            Supplier<Observation> observer, Function<Observation, Duration> required)
            throws InterruptedException {
        var start = Instant.now();
        Thread.sleep(QUIET);
        var last = observer.get();
        var since = Instant.now();
        var needed = required.apply(last);
        while (Instant.now().isBefore(since.plus(needed))
                && Instant.now().isBefore(start.plus(STEP_TIMEOUT))) {
            var elapsed = Duration.between(since, Instant.now());
            Thread.sleep(
                    Math.clamp(elapsed.toMillis(), QUIET.toMillis(), MAX_POLL_INTERVAL.toMillis()));
            var current = observer.get();
            if (!current.equals(last)) {
                last = current;
                since = Instant.now();
                needed = required.apply(last);
            }
        }
        return last;
    }

    @Override
    public void close() {
        upstream.close();
    }
}
