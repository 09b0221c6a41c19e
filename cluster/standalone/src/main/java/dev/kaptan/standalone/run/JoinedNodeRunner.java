package dev.kaptan.standalone.run;

import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.engine.EngineNotices;
import dev.kaptan.standalone.join.JoinException;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.join.NodeJoiner;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.platform.relay.ApiServerRelay;
import dev.kaptan.standalone.run.component.JoinedNodeAgent;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.run.status.StartupReport;
import dev.kaptan.standalone.supervisor.SupervisorHeartbeatSender;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Runs the node agent of a host that has joined a cluster, and renews its certificates. */
public final class JoinedNodeRunner {
    public static final Set<ClusterSetting> SETTINGS =
            Set.of(ClusterSetting.ENGINE, ClusterSetting.MEMORY, ClusterSetting.LOGGING_FORMAT);

    private static final Logger LOG = LoggerFactory.getLogger(JoinedNodeRunner.class);

    /** The interval between checks for expiring certificates. */
    private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofHours(12);

    private static final Duration READY_TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(90));

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private ClusterConfig config = ClusterConfig.DEFAULTS;

    private final StopSignal stop = new StopSignal();

    /** Blocks until the process is signalled to stop. */
    public void run(ClusterFlags flags) throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(flags.directory().toAbsolutePath().normalize());
                var heartbeat = SupervisorHeartbeatSender.start(directory.path())) {
            var member = JoinedNodeConfig.read(directory.path());
            if (member == null) {
                throw new UserException(
                        "this host has not joined a cluster: run kaptan token create on the"
                                + " control plane node to print the join command");
            }
            config = flags.only(SETTINGS).resolve();
            stop.installShutdownHook();
            var files = new NodeCredentials(directory.path(), member.node());
            var servers = ApiServerDiscovery.readSaved(directory.path(), member.server());
            try (var relay = ApiServerRelay.start(servers, PROBE_INTERVAL)) {
                files.writeKubeconfig(relay.address().toString());
                renew(directory.path(), member, relay);
                run(directory.path(), member, files, relay);
            }
        } finally {
            stop.markStopped();
        }
    }

    private static boolean renew(Path directory, JoinedNodeConfig member, ApiServerRelay relay)
            throws IOException, InterruptedException {
        return NodeJoiner.renew(directory, member, relay.address(), Instant.now());
    }

    private void run(
            Path directory, JoinedNodeConfig member, NodeCredentials files, ApiServerRelay relay)
            throws IOException, InterruptedException {
        var settings =
                JoinedNodeSettings.of(directory, member, config.get(ClusterSetting.ENGINE), files);
        new ConfigFile(directory).write(config);
        try (var started =
                ContainerEngineStarter.of(
                        directory,
                        settings.engine(),
                        List.of(member.node()),
                        ClusterConfig.DEFAULTS)) {
            boolean again = true;
            while (again) {
                again = serve(directory, member, files, relay, settings, started);
            }
        }
    }

    /** Runs the node agent. Returns true if it must restart with renewed certificates. */
    private boolean serve(
            Path directory,
            JoinedNodeConfig member,
            NodeCredentials files,
            ApiServerRelay relay,
            JoinedNodeSettings settings,
            ContainerEngineStarter started)
            throws IOException, InterruptedException {
        var start = Instant.now();
        try (var servers = ApiServerDiscovery.poll(directory, relay, files.kubeconfig());
                var node = JoinedNodeAgent.start(settings, files.kubeconfig())) {
            stop.extendTimeout(node.agent().extraShutdownTimeout());
            stop.runUntilStopped(() -> {
                started.await();
                awaitReady(directory, files, member, start)
                        .add(EngineNotices.notice(directory))
                        .announce(directory, false);
            });
            try (var heapShrinker = HeapShrinker.startWithoutPeers()) {
                boolean renewed = awaitRenewal(directory, member, files, relay, node.agent());
                new PodStopAtExit(directory, settings.engine(), stop)
                        .run(node.agent().extraShutdownTimeout());
                return renewed;
            }
        }
    }

    /** Waits for a certificate renewal. Returns false if the process is shutting down. */
    private boolean awaitRenewal(
            Path directory,
            JoinedNodeConfig member,
            NodeCredentials files,
            ApiServerRelay relay,
            NodeAgent agent)
            throws InterruptedException {
        while (!stop.await(CERTIFICATE_CHECK_INTERVAL)) {
            try {
                if (renew(directory, member, relay)) {
                    LOG.info("Node certificates renewed, restarting the node agent");
                    return true;
                }
                recordOverdueRenewals(files, agent);
            } catch (JoinException | IOException e) {
                LOG.warn("Failed to renew the node's certificates: {}", FileErrors.message(e));
                agent.recordRenewalFailure(false);
            }
        }
        return false;
    }

    /**
     * Records a renewal failure in the metrics for each certificate that is overdue for renewal.
     */
    private static void recordOverdueRenewals(NodeCredentials files, NodeAgent agent)
            throws IOException {
        for (var certificateUsage : CertificateUsage.values()) {
            if (!files.isCurrent(certificateUsage, Instant.now())) {
                agent.recordRenewalFailure(certificateUsage == CertificateUsage.SERVING);
            }
        }
    }

    /**
     * Waits for the node to become ready, and returns the report of the start. On timeout, it says
     * why the node is not ready.
     */
    private static StartupReport awaitReady(
            Path directory, NodeCredentials files, JoinedNodeConfig member, Instant start)
            throws InterruptedException {
        var deadline = Deadline.in(READY_TIMEOUT);
        var reason = "it has not reported its status yet";
        try (var client =
                KubernetesClientFactory.open(
                        new Credentials.Kubeconfig(files.kubeconfig()), "node")) {
            do {
                try {
                    var node = client.nodes().withName(member.node()).get();
                    var reports =
                            node == null
                                    ? List.<ClusterReadiness.NodeReport>of()
                                    : ClusterReadiness.since(start, List.of(node)).nodes();
                    if (!reports.isEmpty() && reports.getFirst().ready()) {
                        var all = new ClusterReadiness(reports).withOtherHosts(client);
                        var ready =
                                new StartupReport()
                                        .add(
                                                "Node %s of %s is ready: %s.%n"
                                                                .formatted(
                                                                        member.node(),
                                                                        member.server(),
                                                                        all.count())
                                                        + reports.getFirst().warningLine());
                        if (!reports.getFirst().simulated()) {
                            new PodTrafficProbe(client, directory, member.node())
                                    .awaitResult(start)
                                    .ifPresent(ready::warn);
                        }
                        return ready;
                    }
                    reason = reports.isEmpty() ? reason : reports.getFirst().reason();
                } catch (KubernetesClientException e) {
                    reason = String.valueOf(e.getMessage());
                }
            } while (deadline.pause(POLL_INTERVAL));
        }
        var report = new StartupReport();
        report.fail(ClusterReadiness.NOT_READY + member.node() + " is NotReady: " + reason);
        return report;
    }
}
