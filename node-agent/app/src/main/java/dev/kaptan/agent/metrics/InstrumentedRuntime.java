package dev.kaptan.agent.metrics;

import dev.kaptan.runtime.ContainerRuntime;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts and times container runtime calls as the kubelet's {@code kubelet_runtime_operations_*}.
 */
public final class InstrumentedRuntime {

    private static final String METER = "kubelet.runtime.operations";

    /** Maps method names to the kubelet's {@code operation_type} label. */
    private static final Map<String, String> TYPES =
            Map.ofEntries(
                    Map.entry("info", "status"),
                    Map.entry("updatePodCidr", "update_runtime_config"),
                    Map.entry("sandboxes", "list_podsandbox"),
                    Map.entry("containers", "list_containers"),
                    Map.entry("runSandbox", "run_podsandbox"),
                    Map.entry("stopSandbox", "stop_podsandbox"),
                    Map.entry("removeSandbox", "remove_podsandbox"),
                    Map.entry("createContainer", "create_container"),
                    Map.entry("startContainer", "start_container"),
                    Map.entry("stopContainer", "stop_container"),
                    Map.entry("updateResources", "update_container"),
                    Map.entry("removeContainer", "remove_container"),
                    Map.entry("container", "container_status"),
                    Map.entry("images", "list_images"),
                    Map.entry("image", "image_status"),
                    Map.entry("pullImage", "pull_image"),
                    Map.entry("removeImage", "remove_image"),
                    Map.entry("exec", "exec_sync"),
                    Map.entry("openExec", "exec"),
                    Map.entry("openAttach", "attach"),
                    Map.entry("openPort", "port_forward"),
                    Map.entry("usage", "container_stats"));

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(31),
        Duration.ofMillis(195),
        Duration.ofMillis(1221),
        Duration.ofMillis(7629),
        Duration.ofMillis(47684)
    };

    private InstrumentedRuntime() {}

    public static ContainerRuntime of(ContainerRuntime runtime, MeterRegistry registry) {
        return RuntimeProxyFactory.of(
                runtime,
                (method, call) -> {
                    String type = TYPES.get(method);
                    return type == null ? call.run() : timed(registry, type, call);
                });
    }

    private static @Nullable Object timed(
            MeterRegistry registry, String type, RuntimeProxyFactory.Invocation call)
            throws Throwable {
        long start = System.nanoTime();
        registry.counter(METER, "operation_type", type).increment();
        var errors = registry.counter(METER + ".errors", "operation_type", type);
        try {
            return call.run();
        } catch (Throwable e) {
            errors.increment();
            throw e;
        } finally {
            Timer.builder(METER + ".duration")
                    .tag("operation_type", type)
                    .serviceLevelObjectives(BUCKETS)
                    .register(registry)
                    .record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        }
    }
}
