package dev.kaptan.standalone.run.component;

import dev.kaptan.cluster.component.Component;
import dev.kaptan.linux.NodeNamespace;
import dev.kaptan.linux.ProcessDefaults;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Runs the agent of a node as a child process in the node's network namespace, and restarts it if
 * it exits. The child exits when its standard input closes, so it never outlives this process.
 */
final class NodeAgentProcess implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAgentProcess.class);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_HEAP_BYTES = 1L << 30;
    private static final Pattern LOG_LINE =
            Pattern.compile("\\S+ (INFO|WARN|ERROR) +(\\S+) - (.*)");

    private final ClusterOptions options;
    private final int index;
    private final String node;
    private final Supplier<Duration> podShutdownTime;

    NodeAgentProcess(ClusterOptions options, int index, Supplier<Duration> podShutdownTime) {
        this.options = options;
        this.index = index;
        this.node = options.nodeNames().get(index);
        this.podShutdownTime = podShutdownTime;
    }

    @Override
    public String name() {
        return "node-agent " + node;
    }

    @Override
    public Status start(Cleanups stop) throws IOException {
        var builder = new ProcessBuilder(command()).redirectErrorStream(true);
        // The agent connects only to the cluster, and this process formats its log.
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("(?i)(https?|all)_proxy|KAPTAN_LOGGING_FORMAT"));
        var supervisor =
                Thread.ofVirtual().name("supervise-" + node).start(() -> supervise(builder));
        stop.add(() -> {
            supervisor.interrupt();
            supervisor.join();
        });
        return Status.READY;
    }

    private List<String> command() throws IOException {
        var network = options.nodeNetwork();
        var lines = Installation.current().commandLines();
        var settings =
                new ArrayList<>(
                        lines.heapOptions(
                                Math.min(MAX_HEAP_BYTES, Runtime.getRuntime().maxMemory()), 0));
        settings.add("-D" + NodeNamespace.PROPERTY + "=" + network.sysfs(node));
        var command = new ArrayList<>(lines.cluster(settings));
        command.addAll(
                List.of(
                        "run-local-node",
                        "--data-dir",
                        options.dataDirectory().toString(),
                        "--port=" + options.port(),
                        "--nodes=" + options.nodes(),
                        "--index=" + index,
                        "--pod-cidr=" + options.engine().podRange(),
                        "--service-cidr=" + options.services().services(),
                        "--ip-family=" + options.services().family()));
        var config = options.features().config();
        config.list(ClusterSetting.NODE_MOUNT, node)
                .forEach(each -> command.add("--node-mount=" + each));
        config.list(ClusterSetting.DOCKER_LOGIN)
                .forEach(each -> command.add("--docker-login=" + each));
        config.list(ClusterSetting.SET).stream()
                .filter(each -> each.startsWith("kaptan.agent."))
                .forEach(each -> command.add("--set=" + each));
        return network.inNamespace(node, command);
    }

    private void supervise(ProcessBuilder builder) {
        try {
            while (true) {
                try {
                    int code = run(builder.directory(ProcessDefaults.workingDirectory()).start());
                    LOG.warn("The agent of {} exited with code {}: restarting it", node, code);
                } catch (IOException e) {
                    LOG.warn("The agent of {} cannot be started: {}", node, e.getMessage());
                }
                Thread.sleep(RESTART_DELAY);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private int run(Process agent) throws InterruptedException {
        Thread.ofPlatform().daemon().name("log-" + node).start(() -> copyLog(agent));
        try {
            return agent.waitFor();
        } finally {
            agent.toHandle().destroy(); // unlike the Process, its handle keeps the input open
            if (!agent.waitFor(STOP_TIMEOUT.plus(podShutdownTime.get()))) {
                agent.destroyForcibly().waitFor();
            }
        }
    }

    private void copyLog(Process agent) {
        try (var output = agent.inputReader(StandardCharsets.UTF_8)) {
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                var parts = LOG_LINE.matcher(line);
                if (parts.matches()) {
                    LoggerFactory.getLogger(parts.group(2))
                            .atLevel(Level.valueOf(parts.group(1)))
                            .log("{}: {}", node, parts.group(3));
                } else {
                    LOG.warn("{}: {}", node, line);
                }
            }
        } catch (IOException e) {
            LOG.debug("The output of {} has ended", node, e);
        }
    }
}
