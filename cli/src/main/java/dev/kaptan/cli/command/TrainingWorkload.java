package dev.kaptan.cli.command;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.RootCause;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * What a new cluster typically does first, for the AOT cache to record. Every cluster maps the
 * whole cache, so this leaves out what few clusters use.
 *
 * @param withLoad whether to go on until the cache knows which methods are hot (JEP 515)
 */
record TrainingWorkload(KubernetesClient client, boolean withLoad) {

    private static final Logger LOG = LoggerFactory.getLogger(TrainingWorkload.class);

    private static final String NAMESPACE = "training";
    private static final int REPLICAS = 30;
    private static final int CONFIG_MAPS = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration WAIT = Duration.ofSeconds(30);

    /** Enough for the methods that run once for each Pod to be compiled. */
    private static final int LOAD_REPLICAS = 1500;

    private static final int LOAD_NODES = 50;
    private static final Duration LOAD_WAIT = Duration.ofMinutes(2);
    private static final long HEARTBEAT_SECONDS = 10;

    private static final String APPLICATION =
            """
            {"apiVersion":"v1","kind":"List","items":[
             {"apiVersion":"v1","kind":"Secret","metadata":{"name":"web"},"stringData":{"a":"b"}},
             {"apiVersion":"v1","kind":"Service","metadata":{"name":"web"},
              "spec":{"selector":{"app":"web"},"ports":[{"port":80}]}},
             {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{
              "replicas":%d,"selector":{"matchLabels":{"app":"web"}},"template":{
               "metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"web",
                "image":"web","resources":{"requests":{"cpu":"10m","memory":"10Mi"}}}]}}}}]}
            """;
    private static final String CONFIG_MAP =
            """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"a":"b"}}
            """;

    /** Returns the manifest of a Deployment with a Service and a Secret. */
    static String application(int replicas) {
        return APPLICATION.formatted(replicas);
    }

    /**
     * A request without a response only ends the run, because a partial cache is still useful.
     * Requests time out where an image is built for an emulated architecture.
     */
    void run() throws InterruptedException {
        try {
            sendRequests();
        } catch (KubernetesClientException e) {
            if (e.getStatus() != null && e.getCode() != HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
                throw e;
            }
            LOG.warn("Training ends early: {}", RootCause.message(e));
        }
    }

    private void sendRequests() throws InterruptedException {
        client.raw("/openapi/v2");
        client.raw("/apis");
        client.raw("/api/v1/namespaces", "POST", "{\"metadata\":{\"name\":\"" + NAMESPACE + "\"}}");
        editConfigMaps();
        onSimulatedNodes(1, true, this::deployAndDelete);
        if (withLoad) {
            onSimulatedNodes(LOAD_NODES, false, this::scheduleManyPods);
        } else {
            startKubeletServer();
        }
    }

    /** Shortens the wait for the first log or exec. */
    private void startKubeletServer() {
        try {
            client.raw("/api/v1/nodes/node-1/proxy/pods");
        } catch (KubernetesClientException e) {
            LOG.warn("Training continues without the kubelet API: {}", e.getMessage());
        }
    }

    private void editConfigMaps() {
        var configMaps = client.configMaps().inNamespace(NAMESPACE);
        for (int i = 0; i < CONFIG_MAPS; i++) {
            var name = "c" + i;
            client.raw(
                    "/api/v1/namespaces/" + NAMESPACE + "/configmaps",
                    "POST",
                    CONFIG_MAP.formatted(name));
            var unused =
                    configMaps
                            .withName(name)
                            .patch(
                                    PatchContext.of(PatchType.JSON_MERGE),
                                    "{\"data\":{\"a\":\"c\"}}");
        }
        var unused = configMaps.list();
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    /** The cluster's own node has no engine, so the Pods need others. */
    private void onSimulatedNodes(int count, boolean runPods, Step step)
            throws InterruptedException {
        var clock = Clock.systemUTC();
        var timers = DelayScheduler.timerThread("training-node");
        try (var events =
                        new EventRecorder(
                                EventSink.over(client),
                                "kubelet",
                                "",
                                clock,
                                new CompositeMeterRegistry());
                var informers = new SharedInformers(client, events.skips());
                var nodes =
                        new SimulatedNodes(
                                IntStream.range(0, count).mapToObj(i -> "training-" + i).toList(),
                                Map.of(),
                                ClusterIpFamily.IPV4,
                                informers,
                                new SimulationContext(
                                        client,
                                        events,
                                        PodScript.NONE,
                                        clock,
                                        DelayScheduler.over(timers)))) {
            nodes.register(index ->
                    SimulatedNodes.podCidrs(
                            SimulatedNodes.podRange(count + 1), ClusterIpFamily.IPV4, index + 1));
            if (runPods) {
                nodes.runPods();
            } else {
                informers.stop(WatchedResource.of(Pod.class));
            }
            informers.start();
            var unused =
                    timers.scheduleWithFixedDelay(
                            nodes::sendHeartbeats, 0, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
            step.run();
        } finally {
            timers.shutdownNow();
        }
    }

    private void deployAndDelete() throws InterruptedException {
        var unused =
                client.resourceList(application(REPLICAS)).inNamespace(NAMESPACE).serverSideApply();
        var pods = client.pods().inNamespace(NAMESPACE);
        await(
                "the Pods",
                WAIT,
                () ->
                        pods.withField("status.phase", "Running").list().getItems().size()
                                == REPLICAS);
        var deleted = client.apps().deployments().inNamespace(NAMESPACE).withName("web").delete();
        await("their deletion", WAIT, () -> pods.list().getItems().isEmpty());
    }

    private void scheduleManyPods() throws InterruptedException {
        var unused =
                client.resourceList(application(LOAD_REPLICAS))
                        .inNamespace(NAMESPACE)
                        .serverSideApply();
        var deployment = client.apps().deployments().inNamespace(NAMESPACE).withName("web");
        var unbound = client.pods().inNamespace(NAMESPACE).withField("spec.nodeName", "");
        var first = new ListOptionsBuilder().withLimit(1L).build();
        await(
                "the bindings",
                LOAD_WAIT,
                () -> {
                    var status = deployment.get().getStatus();
                    return status != null
                            && Objects.equals(status.getReplicas(), LOAD_REPLICAS)
                            && unbound.list(first).getItems().isEmpty();
                });
    }

    private static void await(String what, Duration timeout, BooleanSupplier condition)
            throws InterruptedException {
        if (!Deadline.in(timeout).await(POLL_INTERVAL, condition)) {
            LOG.warn("Training continues without waiting for {}", what);
        }
    }
}
