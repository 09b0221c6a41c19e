package dev.kaptan.agent.boot.metrics;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.runtime.ContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Notes what an engine does for a Pod in the Pod's trace. */
public final class TracedRuntime {

    /**
     * Methods by the call of the CRI that does the same, after which upstream's spans are named.
     */
    private static final Map<String, String> NAMES =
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
                    String name = NAMES.get(method);
                    return name == null ? call.run() : noted(trace, name, call);
                });
    }

    private static @Nullable Object noted(PodTracer trace, String name, RuntimeProxyFactory.Invocation call)
            throws Throwable {
        var answer = new AtomicReference<@Nullable Object>();
        trace.part(
                name,
                () -> {
                    answer.set(call.run());
                    return name;
                });
        return answer.get();
    }
}
