package dev.kaptan.benchmarks.testing;

import com.sun.management.OperatingSystemMXBean;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Map;

/**
 * Runs a test class several times in this JVM, each time on its own cluster, and prints the
 * timings. The arguments are the class name and the number of runs.
 */
final class TestClassTimer {
    /** The prefix of output lines that contain {@link TestClassTimings}. */
    static final String RESULT = "result ";

    /** The wall-clock time and the process CPU time at one instant. */
    private record TimeSample(long nanos, long cpuNanos) {
        static TimeSample now() {
            var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            return new TimeSample(System.nanoTime(), system.getProcessCpuTime());
        }
    }

    /** Converts nanoseconds to milliseconds, and bytes to megabytes. */
    private static final double MILLION = 1e6;

    private static volatile TimeSample begun = TimeSample.now();

    private final TimeSample responded;

    private TestClassTimer(TimeSample responded) {
        this.responded = responded;
    }

    public static void main(String... arguments) throws ClassNotFoundException {
        run(JunitWarmup.class);
        for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
            run(Class.forName(arguments[0]));
        }
        // Libraries leave threads running, so exit explicitly, as build tools do.
        System.exit(0);
    }

    /** An empty test that runs first, so that JUnit's own startup is not measured. */
    static final class JunitWarmup {
        @Test
        void starts() {}
    }

    private static void run(Class<?> tests) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .build(),
                        summary,
                        new TestExecutionListener() {
                            @Override
                            public void testPlanExecutionStarted(TestPlan plan) {
                                begun = TimeSample.now();
                            }
                        });
        if (summary.getSummary().getTestsSucceededCount() != 1) {
            summary.getSummary().printFailuresTo(new PrintWriter(System.out, true));
            System.exit(1);
        }
    }

    /** Sends the first API request and records when it is answered, which ends the startup time. */
    static TestClassTimer awaitFirstResponse(KubernetesClient client) {
        client.configMaps().list();
        return new TestClassTimer(TimeSample.now());
    }

    /** Returns a Deployment with three replicas. */
    static Deployment deployment() {
        var app = Map.of("app", "web");
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withReplicas(3)
                .withNewSelector()
                .withMatchLabels(app)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(app)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage("nginx")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    /**
     * Prints the test class's timings. Call this once the Deployment is ready or, on a mock,
     * created.
     */
    void printTimings() {
        var ready = TimeSample.now();
        System.gc();
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        var classTimings =
                new TestClassTimings(
                        (responded.nanos - begun.nanos) / MILLION,
                        (responded.cpuNanos - begun.cpuNanos) / MILLION,
                        (ready.nanos - responded.nanos) / MILLION,
                        (ready.cpuNanos - responded.cpuNanos) / MILLION,
                        heap / MILLION);
        System.out.println(RESULT + classTimings.line());
    }
}
