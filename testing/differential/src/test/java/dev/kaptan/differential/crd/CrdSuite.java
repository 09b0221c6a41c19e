package dev.kaptan.differential.crd;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Independent cases, with the objects that they need. */
interface CrdSuite {

    /** Upstream delays each create by two seconds while its CRD is new, so requests overlap. */
    int PARALLEL_REQUESTS = 8;

    /** Returns the first words of the names of its cases. */
    String name();

    default boolean appliesTo(KubernetesRelease release) {
        return true;
    }

    default void prepare(ApiClient server) {}

    List<CrdCase> cases();

    static List<CrdSuite> all(KubernetesRelease release) {
        return Stream.of(
                        new ValueSuite(),
                        new RatchetingSuite(),
                        new CrdValidationSuite(),
                        new RuleSuite(),
                        new PatchSuite(),
                        new ApplySuite(),
                        new ResponseSuite(),
                        new TextSuite(),
                        new WireSuite(),
                        new X509Suite())
                .filter(suite -> suite.appliesTo(release))
                .toList();
    }

    /** Prepares a server and returns the results of the cases, in their order. */
    default List<JsonNode> run(ApiClient server, List<CrdCase> cases) throws InterruptedException {
        prepare(server);
        try (var threads = Executors.newFixedThreadPool(PARALLEL_REQUESTS)) {
            var requests =
                    cases.stream().<Callable<JsonNode>>map(each -> () -> each.run(server)).toList();
            return threads.invokeAll(requests).stream().map(CrdSuite::result).toList();
        }
    }

    private static JsonNode result(Future<JsonNode> done) {
        if (done.state() == Future.State.FAILED) {
            throw new AssertionError(done.exceptionNow());
        }
        return done.resultNow();
    }

    default List<Difference> compare(
            List<CrdCase> cases, List<JsonNode> upstream, List<JsonNode> kaptan) {
        return IntStream.range(0, cases.size())
                .filter(i -> !upstream.get(i).equals(kaptan.get(i)))
                .mapToObj(i ->
                        Observation.of(upstream.get(i))
                                .compareWith(
                                        Observation.of(kaptan.get(i)),
                                        name() + " " + cases.get(i).name()))
                .flatMap(List::stream)
                .toList();
    }
}
