package dev.kaptan.junit;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Starts a cluster for a {@code @QuarkusTest} and points the application's Kubernetes client at it.
 * Quarkus decides how many test classes share the cluster. Use it instead of {@link KaptanTest}.
 *
 * <pre>
 * &#64;QuarkusTest
 * &#64;WithTestResource(KaptanQuarkusResource.class)
 * class GreeterTest {
 *     Kaptan cluster; // fields of this type are set
 * }
 * </pre>
 *
 * <p>It takes three optional init arguments: {@code nodes}, and the comma-separated lists {@code
 * disable} and {@code manifests}. They mean the same as in {@link KaptanTest} and {@link
 * Manifests}.
 */
public final class KaptanQuarkusResource implements QuarkusTestResourceLifecycleManager {

    private Map<String, String> arguments = Map.of();
    private @Nullable Kaptan cluster;

    /** Called by Quarkus. */
    public KaptanQuarkusResource() {}

    @Override
    public void init(Map<String, String> initArgs) {
        arguments = Map.copyOf(initArgs);
    }

    @Override
    public Map<String, String> start() {
        var options =
                KaptanOptions.DEFAULT
                        .withNodes(Integer.parseInt(arguments.getOrDefault("nodes", "1")))
                        .disable(list("disable"));
        var started = Kaptan.startAttached(options);
        cluster = started;
        for (var location : list("manifests")) {
            started.apply(location, "default");
        }
        // Quarkus prefers the application's own URL, which may be production's, to fabric8's.
        return Map.of(
                "quarkus.kubernetes-client.api-server-url", started.connect("application").url());
    }

    private String[] list(String argument) {
        return Stream.of(arguments.getOrDefault(argument, "").split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toArray(String[]::new);
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(
                Objects.requireNonNull(cluster), new TestInjector.MatchesType(Kaptan.class));
    }

    @Override
    public void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
