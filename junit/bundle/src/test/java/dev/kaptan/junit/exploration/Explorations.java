package dev.kaptan.junit.exploration;

import dev.kaptan.junit.Exploration;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.example.Greeting;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;

import org.junit.jupiter.api.DynamicTest;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs explorations of operators for Greetings, and collects their results. */
final class Explorations {

    static final String PASSED = "passed";

    private Explorations() {}

    static Exploration of(SmallOperator.Reconciler reconciler) {
        return Exploration.of(connection ->
                        new SmallOperator(connection.client(KubernetesClient.class), reconciler))
                .manifests("greetings.yaml")
                .requeueDelay(Duration.ZERO);
    }

    /** Creates a Greeting and waits for its status. */
    static Resource<Greeting> greet(Kaptan cluster) {
        var greeting = new Greeting();
        greeting.setMetadata(new ObjectMetaBuilder().withName("ada").build());
        greeting.setSpec(new Greeting.Spec("ada"));
        var ada = cluster.client(KubernetesClient.class).resource(greeting);
        ada.create();
        ada.waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);
        return ada;
    }

    /** Executes the runs, and returns {@link #PASSED} or the stack trace by the name of the run. */
    static Map<String, String> results(Stream<DynamicTest> runs) {
        var results = new LinkedHashMap<String, String>();
        for (var each = runs.iterator(); each.hasNext(); ) { // as JUnit does
            var run = each.next();
            try {
                run.getExecutable().execute();
                results.put(run.getDisplayName(), PASSED);
            } catch (Throwable failure) {
                var trace = new StringWriter();
                failure.printStackTrace(new PrintWriter(trace));
                results.put(run.getDisplayName(), trace.toString());
            }
        }
        return results;
    }
}
