package dev.kaptan.differential.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Observation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs scenarios on Kaptan, one at a time, because they move the cluster's clock. No real time
 * passes in a wait.
 */
final class KaptanRunner implements AutoCloseable {
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration BUSY_STEP = Duration.ofSeconds(2);
    private static final Duration TICK = Duration.ofSeconds(1);

    private final KaptanControlPlane kaptan;
    private final ReentrantLock lock = new ReentrantLock(true);

    /** Starts the controllers and the scheduler. */
    KaptanRunner(KubernetesRelease release) {
        kaptan = new KaptanControlPlane(release);
        kaptan.cluster().enableComponents();
    }

    /** Returns the observation after each step. */
    List<Observation> run(Scenario scenario) {
        lock.lock();
        try {
            var run =
                    new ScenarioRun(
                            kaptan.client(), kaptan.cluster().clock(), scenario, this::settle);
            var observations = new ArrayList<Observation>();
            for (var step : scenario.steps()) {
                run.perform(step);
                if (step.options().containsKey("busy")) {
                    kaptan.cluster().fastForwardToIdle(BUSY_STEP);
                } else {
                    pass(step.waitTime());
                }
                var observation = run.observe(observations.size());
                // A step that does nothing on both servers would otherwise pass.
                observations.add(
                        run.wentAsExpected()
                                ? observation
                                : observation.with(
                                        Map.of("step", "did not go as the scenario expects")));
            }
            // Every later change would make the scheduler try them again.
            run.deleteUnscheduledPods();
            return observations;
        } finally {
            lock.unlock();
        }
    }

    private void pass(Duration time) {
        settle();
        for (long tick = 0; tick < time.dividedBy(TICK); tick++) {
            kaptan.cluster().clock().advance(TICK);
            settle();
        }
    }

    private void settle() {
        assertThat(kaptan.cluster().fastForwardToIdle(IDLE_TIMEOUT))
                .as("busy components")
                .isEmpty();
    }

    @Override
    public void close() {
        kaptan.close();
    }
}
