package dev.kaptan.benchmarks.testing;

import com.sun.management.OperatingSystemMXBean;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Map;

/**
 * Runs a test class several times in this JVM, each time on a cluster of its own, and prints what
 * each took. Its arguments are the class and how often.
 */
final class TestClassTimer {
    /**
     * How lines begin that hold {@link TestClassTimings}.
     */
    static final String RESULT = "result ";

    /** Wall clock and CPU of the whole process at the same moment. */
    private record TimeSample(long nanos, long cpuNanos) {
        static TimeSample now() {
            var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            return new TimeSample(System.nanoTime(), system.getProcessCpuTime());
        }
    }

    /** Nanoseconds of a millisecond, and bytes of a megabyte. */
    private static final double MILLION = 1e6;

    private static volatile TimeSample begun = TimeSample.now();

    private final TimeSample answered;

    private TestClassTimer(TimeSample answered) {
        this.answered = answered;
    }

    public static void main(String... arguments) throws ClassNotFoundException {
        run(JunitWarmup.class);
        for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
            run(Class.forName(arguments[0]));
        }
        // Libraries leave threads behind, which builds end in the same way.
        System.exit(0);
    }

    /** JUnit's own start is not what is measured. */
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
                            public void executionStarted(TestIdentifier started) {
                                if (started.getSource().orElse(null) instanceof ClassSource) {
                                    begun = TimeSample.now();
                                }
                            }
                        });
        if (summary.getSummary().getTestsSucceededCount() != 1) {
            summary.getSummary().printFailuresTo(new PrintWriter(System.out, true));
            System.exit(1);
        }
    }

    /** Asks for something; what came before the answer is the start. */
    static TestClassTimer answered(KubernetesClient client) {
        client.configMaps().list();
        return new TestClassTimer(TimeSample.now());
    }

    /** Three Pods. */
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

    /** Prints the figures of this class, now that its Deployment is as ready as it gets. */
    void ready() {
        var ready = TimeSample.now();
        System.gc();
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        var figures =
                new TestClassTimings(
                        (answered.nanos - begun.nanos) / MILLION,
                        (answered.cpuNanos - begun.cpuNanos) / MILLION,
                        (ready.nanos - answered.nanos) / MILLION,
                        (ready.cpuNanos - answered.cpuNanos) / MILLION,
                        heap / MILLION);
        System.out.println(RESULT + figures.line());
    }
}
