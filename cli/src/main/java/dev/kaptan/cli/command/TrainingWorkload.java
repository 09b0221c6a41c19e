package dev.kaptan.cli.command;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.service.RootCause;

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
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * What a new cluster typically does first, for the AOT cache to record. Every cluster maps the
 * whole cache, so this leaves out what few clusters use.
 */
record TrainingWorkload(KubernetesClient client) {

    private static final Logger LOG = LoggerFactory.getLogger(TrainingWorkload.class);

    private static final String NAMESPACE = "training";
    private static final int REPLICAS = 30;
    private static final int CONFIG_MAPS = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int MAX_POLLS = 150;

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
        onSimulatedNode();
        startKubeletServer();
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

    /** The cluster's own node has no engine, so the Pods need another one. */
    private void onSimulatedNode() throws InterruptedException {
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
                                List.of("training"),
                                Map.of(),
                                ClusterIpFamily.IPV4,
                                informers,
                                new SimulationContext(
                                        client,
                                        events,
                                        PodScript.NONE,
                                        clock,
                                        DelayScheduler.over(timers)))) {
            nodes.register(_ ->
                    SimulatedNodes.podCidrs(SimulatedNodes.podRange(1), ClusterIpFamily.IPV4, 1));
            nodes.runPods();
            informers.start();
            deployAndDelete();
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
                () ->
                        pods.withField("status.phase", "Running").list().getItems().size()
                                == REPLICAS);
        var deleted = client.apps().deployments().inNamespace(NAMESPACE).withName("web").delete();
        await("their deletion", () -> pods.list().getItems().isEmpty());
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; i < MAX_POLLS; i++) {
            if (condition.getAsBoolean()) {
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        LOG.warn("Training continues without waiting for {}", what);
    }
}
