package dev.kaptan.cli.command;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.cli.cluster.ApiServerDiscovery;
import dev.kaptan.cli.cluster.ClusterReadiness;
import dev.kaptan.cli.cluster.EngineStarter;
import dev.kaptan.cli.config.ConfigFlags;
import dev.kaptan.cli.config.JoinedNodeArguments;
import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;
import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.join.JoinException;
import dev.kaptan.cli.join.JoinedNodeConfig;
import dev.kaptan.cli.join.NodeJoiner;
import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.cli.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.cli.relay.ApiServerRelay;
import dev.kaptan.cli.startup.StopSignal;
import dev.kaptan.cli.supervisor.Heartbeat;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.service.HeapShrinker;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** Runs the agent of a machine that has joined a cluster. */
@Command(
        name = "node",
        description = "Runs the agent of a joined machine until TERM or INT",
        modelTransformer = ConfigFlags.class)
public final class NodeCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

    /** Between two looks whether certificates end soon. */
    private static final Duration LOOKS = Duration.ofHours(12);

    private static final Duration LONGEST = Duration.ofSeconds(90);
    private static final Duration PROBES = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    private ClusterConfig config = ClusterConfig.DEFAULTS;
    private final StopSignal stop = new StopSignal();

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(dataDirectory.toAbsolutePath().normalize());
                var heartbeat = Heartbeat.start()) {
            var member = JoinedNodeConfig.read(directory.path());
            if (member == null) {
                throw new IllegalArgumentException(
                        "this machine has not joined a cluster: ./kaptan token create on the"
                                + " cluster's machine prints the command");
            }
            config =
                    ConfigFlags.resolve(
                            spec,
                            directory.path(),
                            Set.of(ClusterSetting.ENGINE, ClusterSetting.MEMORY, ClusterSetting.LOGGING_FORMAT));
            stop.sendAtExit();
            var files = new NodeCredentials(directory.path(), member.node());
            var servers = ApiServerDiscovery.remembered(directory.path(), member.server());
            try (var relay = ApiServerRelay.start(servers, PROBES)) {
                files.writeKubeconfig(relay.address().toString());
                var renewed = renew(directory.path(), member, relay);
                run(directory.path(), member, files, relay);
            }
        } finally {
            stop.stopped();
        }
        return 0;
    }

    private static boolean renew(Path directory, JoinedNodeConfig member, ApiServerRelay relay)
            throws IOException, InterruptedException {
        return NodeJoiner.renew(directory, member, relay.address(), Instant.now());
    }

    private void run(Path directory, JoinedNodeConfig member, NodeCredentials files, ApiServerRelay relay)
            throws IOException, InterruptedException {
        var arguments = JoinedNodeArguments.of(directory, member, config.get(ClusterSetting.ENGINE), files);
        new ConfigFile(directory).write(config);
        try (var started = EngineStarter.of(directory, arguments.engine(), List.of(member.node()))) {
            boolean again = true;
            while (again) {
                again = serve(directory, member, files, relay, arguments, started);
            }
        }
    }

    /** Returns true when the agent has to start again, as it has new certificates. */
    private boolean serve(
            Path directory,
            JoinedNodeConfig member,
            NodeCredentials files,
            ApiServerRelay relay,
            JoinedNodeArguments arguments,
            EngineStarter started)
            throws IOException, InterruptedException {
        var start = Instant.now();
        try (var servers = ApiServerDiscovery.follow(directory, relay, files.kubeconfig());
                var agent = AgentApplication.start(arguments.toArray())) {
            stop.allow(AgentApplication.stopTime(agent));
            stop.orUntil(() -> {
                started.await();
                RunCommand.announce(
                        directory,
                        awaitReady(files, member, start) + EngineCommand.notice(directory));
            });
            try (var keeper = HeapShrinker.startWithoutPeers()) {
                return awaitRenewal(directory, member, files, relay, agent);
            }
        }
    }

    /** Returns false when the process is to end. */
    private boolean awaitRenewal(
            Path directory,
            JoinedNodeConfig member,
            NodeCredentials files,
            ApiServerRelay relay,
            ApplicationContext agent)
            throws InterruptedException {
        while (!stop.await(LOOKS)) {
            try {
                if (renew(directory, member, relay)) {
                    LOG.info("the node has new certificates, and its agent starts again with them");
                    return true;
                }
                countOld(files, agent);
            } catch (JoinException | IOException e) {
                LOG.warn("the node's certificates are not renewed: {}", e.getMessage());
                AgentApplication.notRenewed(agent, false);
            }
        }
        return false;
    }

    /** Those that should have been renewed by now, and are still good for a while. */
    private static void countOld(NodeCredentials files, ApplicationContext agent) throws IOException {
        for (var purpose : CertificateUsage.values()) {
            if (!files.isCurrent(purpose, Instant.now())) {
                AgentApplication.notRenewed(agent, purpose == CertificateUsage.SERVING);
            }
        }
    }

    /** What the launcher prints; a node that is not ready after a while says why. */
    private static String awaitReady(NodeCredentials files, JoinedNodeConfig member, Instant start)
            throws InterruptedException {
        long end = System.nanoTime() + LONGEST.toNanos();
        var reason = "it has not reported yet";
        try (var client =
                ApiConnection.open(new Credentials.Kubeconfig(files.kubeconfig()), "node")) {
            while (System.nanoTime() < end) {
                try {
                    var node = client.nodes().withName(member.node()).get();
                    var reports =
                            node == null
                                    ? List.<ClusterReadiness.NodeReport>of()
                                    : ClusterReadiness.since(start, List.of(node)).nodes();
                    if (!reports.isEmpty() && reports.getFirst().ready()) {
                        return "Node %s of %s is ready.%n".formatted(member.node(), member.server())
                                + reports.getFirst().warningLine();
                    }
                    reason = reports.isEmpty() ? reason : reports.getFirst().reason();
                } catch (KubernetesClientException e) {
                    reason = String.valueOf(e.getMessage());
                }
                Thread.sleep(PAUSE);
            }
        }
        return "Node %s of %s runs, but is not ready: %s%n"
                .formatted(member.node(), member.server(), reason);
    }
}
