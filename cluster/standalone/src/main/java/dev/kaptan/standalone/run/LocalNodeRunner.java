package dev.kaptan.standalone.run;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.run.component.JoinedNodeAgent;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** Runs the agent of a node in its network namespace, as a child of the cluster's process. */
public record LocalNodeRunner(
        Path dataDirectory,
        int port,
        int nodes,
        String podCidr,
        String serviceCidr,
        String family,
        List<String> mounts,
        List<String> dockerLogin,
        List<String> properties) {

    /** Blocks until the process is signalled to stop, or its parent exits. */
    public void run(int index) throws IOException, InterruptedException {
        Thread.ofPlatform().daemon().name("parent-watch").start(LocalNodeRunner::haltWithParent);
        var engine =
                new NodeEngine.Embedded(
                        EngineSelector.directory(dataDirectory), IpPrefix.parseIpv4(podCidr));
        var services =
                new ServiceNetwork(IpPrefix.parseIpv4(serviceCidr), ClusterIpFamily.parse(family));
        var options =
                new ClusterOptions(
                        dataDirectory,
                        port,
                        ClusterOptions.DEFAULT_STATE_PORT,
                        1,
                        nodes,
                        engine,
                        services,
                        null,
                        null,
                        null,
                        false,
                        ClusterFeatures.of(
                                ClusterConfig.DEFAULTS
                                        .withList(ClusterSetting.NODE_MOUNT, mounts)
                                        .withList(ClusterSetting.DOCKER_LOGIN, dockerLogin)
                                        .withList(ClusterSetting.SET, properties)));
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        var settings = ServiceSettings.of(options, pki);
        var stop = new StopSignal();
        stop.installShutdownHook();
        try (var node =
                        JoinedNodeAgent.start(
                                new JoinedNodeSettings(
                                        engine,
                                        settings.agent(index, true),
                                        settings.environment()),
                                pki.kubeconfig(
                                        "kubelet-" + options.nodeNames().get(index) + ".conf"));
                var _ = HeapShrinker.startWithoutPeers()) {
            stop.extendTimeout(node.agent().extraShutdownTimeout());
            stop.await();
        } finally {
            stop.markStopped();
        }
    }

    /**
     * Skips the shutdown, because the next process of the cluster may start another agent at once.
     */
    static void haltWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // That also means that the parent is gone.
        }
        Runtime.getRuntime().halt(1);
    }
}
