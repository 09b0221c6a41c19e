package dev.kaptan.agent.metrics;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.runtime.ContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Records container runtime calls as spans in the Pod's trace. */
public final class TracedRuntime {

    /**
     * Maps method names to upstream's span names, which are the names of the equivalent CRI calls.
     */
    private static final Map<String, String> SPAN_NAMES =
            Map.of(
                    "runSandbox", "runtime.v1.RuntimeService/RunPodSandbox",
                    "stopSandbox", "runtime.v1.RuntimeService/StopPodSandbox",
                    "createContainer", "runtime.v1.RuntimeService/CreateContainer",
                    "startContainer", "runtime.v1.RuntimeService/StartContainer",
                    "stopContainer", "runtime.v1.RuntimeService/StopContainer",
                    "pullImage", "runtime.v1.ImageService/PullImage");

    private TracedRuntime() {}

    public static ContainerRuntime of(ContainerRuntime runtime, PodTracer trace) {
        return RuntimeProxyFactory.of(
                runtime,
                (method, call) -> {
                    String name = SPAN_NAMES.get(method);
                    return name == null ? call.run() : traced(trace, name, call);
                });
    }

    private static @Nullable Object traced(
            PodTracer trace, String name, RuntimeProxyFactory.Invocation call) throws Throwable {
        var response = new AtomicReference<@Nullable Object>();
        trace.traceChild(
                name,
                () -> {
                    response.set(call.run());
                    return name;
                });
        return response.get();
    }
}
