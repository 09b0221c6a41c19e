package dev.kaptan.agent.assembly;

import dev.kaptan.agent.api.ApiConfigMapAndSecretSource;
import dev.kaptan.agent.api.ApiRuntimeClassResolver;
import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.api.PodApiClient;
import dev.kaptan.agent.api.PodEventRecorder;
import dev.kaptan.agent.api.StaticPodAwareApiClient;
import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.agent.metrics.InstrumentedRuntime;
import dev.kaptan.agent.metrics.TracedRuntime;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.RuntimeClassResolver;
import dev.kaptan.agent.simulated.ContainerSimulator;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedPodRewriter;
import dev.kaptan.agent.staticpod.StaticPodSource;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.Cleanups;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Wires what the other parts of an agent build on: its Pods, its Node and its container runtime.
 */
final class RuntimeParts {

    final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("agent-", 0).factory());
    final DelayScheduler timers;
    final StaticPodSource statics;
    final NodePodSource pods;
    final StaticPodAwareApiClient api;
    final InformerNodeSource node;
    final ConfigMapAndSecretSource configSource;
    final PodEventSink events;
    final ContainerSimulator simulator;
    final ContainerRuntime runtime;
    final RuntimeClassResolver classes;
    final ContainerPauser pauser;

    /**
     * @param isInRuntime whether the runtime still holds anything of a Pod, by UID
     */
    RuntimeParts(AgentContext context, Predicate<String> isInRuntime, Cleanups cleanups) {
        cleanups.add(threads::shutdownNow);
        var timerThread = DelayScheduler.timerThread("agent-timers");
        cleanups.add(timerThread::shutdownNow);
        timers = DelayScheduler.over(timerThread);
        var properties = context.properties();
        var client = context.client();
        var directory = properties.staticPodPath();
        statics =
                new StaticPodSource(
                        directory == null ? properties.dataDir().resolve("manifests") : directory,
                        properties.nodeName(),
                        isInRuntime);
        pods =
                new NodePodSource(
                        context.informers().of(context.boundPods()),
                        statics,
                        properties.simulated()
                                ? SimulatedPodRewriter::of
                                : UnaryOperator.identity());
        api = new StaticPodAwareApiClient(client, new PodApiClient(client), pods);
        node = new InformerNodeSource(context);
        configSource = new ApiConfigMapAndSecretSource(client);
        events = new PodEventRecorder(context.events());
        simulator = new ContainerSimulator(pods::pod, PodScript.NONE);
        runtime =
                Objects.requireNonNullElseGet(
                        context.runtime(), () -> connect(context, simulator, cleanups));
        classes = new ApiRuntimeClassResolver(client);
        pauser =
                new ContainerPauser(
                        List.of(properties.dataDir()),
                        context.runtime() == null
                                ? ContainerRuntimeFactory.freezer(properties)
                                : ContainerFreezer.NONE);
    }

    private static ContainerRuntime connect(
            AgentContext context, ContainerSimulator simulator, Cleanups cleanups) {
        var runtime =
                InstrumentedRuntime.of(
                        ContainerRuntimeFactory.of(context.properties(), simulator),
                        context.meters());
        cleanups.add(runtime);
        return context.tracer() == PodTracer.OFF
                ? runtime
                : TracedRuntime.of(runtime, context.tracer());
    }
}
