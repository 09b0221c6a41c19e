package dev.kaptan.standalone;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.service.HeapKeeper;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.Setting;
import dev.kaptan.standalone.join.JoinFailure;
import dev.kaptan.standalone.join.Joining;
import dev.kaptan.standalone.join.Membership;
import dev.kaptan.standalone.pki.NodeFiles;
import dev.kaptan.standalone.pki.NodeFiles.Purpose;
import dev.kaptan.standalone.relay.ServerRelay;
import dev.kaptan.standalone.supervisor.Heartbeat;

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
final class NodeCommand implements Callable<Integer> {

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
            var member = Membership.read(directory.path());
            if (member == null) {
                throw new IllegalArgumentException(
                        "this machine has not joined a cluster: ./kaptan token create on the"
                                + " cluster's machine prints the command");
            }
            config =
                    ConfigFlags.resolve(
                            spec,
                            directory.path(),
                            Set.of(Setting.ENGINE, Setting.MEMORY, Setting.LOGGING_FORMAT));
            stop.sendAtExit();
            var files = new NodeFiles(directory.path(), member.node());
            var servers = ApiServers.remembered(directory.path(), member.server());
            try (var relay = ServerRelay.start(servers, PROBES)) {
                files.writeKubeconfig(relay.address().toString());
                var renewed = renew(directory.path(), member, relay);
                run(directory.path(), member, files, relay);
            }
        } finally {
            stop.stopped();
        }
        return 0;
    }

    private static boolean renew(Path directory, Membership member, ServerRelay relay)
            throws IOException, InterruptedException {
        return Joining.renew(directory, member, relay.address(), Instant.now());
    }

    private void run(Path directory, Membership member, NodeFiles files, ServerRelay relay)
            throws IOException, InterruptedException {
        var arguments = NodeArguments.of(directory, member, config.get(Setting.ENGINE), files);
        new ConfigFile(directory).write(config);
        try (var started = EngineStart.of(directory, arguments.engine(), List.of(member.node()))) {
            boolean again = true;
            while (again) {
                again = serve(directory, member, files, relay, arguments, started);
            }
        }
    }

    /** Returns true when the agent has to start again, as it has new certificates. */
    private boolean serve(
            Path directory,
            Membership member,
            NodeFiles files,
            ServerRelay relay,
            NodeArguments arguments,
            EngineStart started)
            throws IOException, InterruptedException {
        var start = Instant.now();
        try (var servers = ApiServers.follow(directory, relay, files.kubeconfig());
                var agent = AgentApplication.start(arguments.toArray())) {
            stop.allow(AgentApplication.stopTime(agent));
            stop.orUntil(() -> {
                started.await();
                RunCommand.announce(
                        directory,
                        awaitReady(files, member, start) + EngineCommand.notice(directory));
            });
            try (var keeper = HeapKeeper.startWithoutPeers()) {
                return awaitRenewal(directory, member, files, relay, agent);
            }
        }
    }

    /** Returns false when the process is to end. */
    private boolean awaitRenewal(
            Path directory,
            Membership member,
            NodeFiles files,
            ServerRelay relay,
            ApplicationContext agent)
            throws InterruptedException {
        while (!stop.await(LOOKS)) {
            try {
                if (renew(directory, member, relay)) {
                    LOG.info("the node has new certificates, and its agent starts again with them");
                    return true;
                }
                countOld(files, agent);
            } catch (JoinFailure | IOException e) {
                LOG.warn("the node's certificates are not renewed: {}", e.getMessage());
                AgentApplication.notRenewed(agent, false);
            }
        }
        return false;
    }

    /** Those that should have been renewed by now, and are still good for a while. */
    private static void countOld(NodeFiles files, ApplicationContext agent) throws IOException {
        for (var purpose : Purpose.values()) {
            if (!files.isCurrent(purpose, Instant.now())) {
                AgentApplication.notRenewed(agent, purpose == Purpose.SERVING);
            }
        }
    }

    /** What the launcher prints; a node that is not ready after a while says why. */
    private static String awaitReady(NodeFiles files, Membership member, Instant start)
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
                                    ? List.<Readiness.NodeReport>of()
                                    : Readiness.since(start, List.of(node)).nodes();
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
