package dev.kaptan.agent.testing;

import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.agent.spring.AgentConfiguration;
import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** An agent that runs in the test's own JVM against a {@link TestApiServer}. */
public final class AgentUnderTest implements AutoCloseable {
    public static final String NODE = TestPods.NODE;

    private final ConfigurableApplicationContext context;
    private final int port;

    private AgentUnderTest(ConfigurableApplicationContext context, int port) {
        this.context = context;
        this.port = port;
    }

    /**
     * Starts an agent with the test's runtime instead of an engine.
     *
     * @param more arguments that override the defaults
     */
    public static AgentUnderTest start(
            TestApiServer api,
            Path directory,
            TestPki pki,
            ContainerRuntime runtime,
            String... more)
            throws IOException {
        // Keeps the port reserved, so that it is not reassigned before the agent listens on it.
        try (var held = new Socket()) {
            held.setReuseAddress(true);
            held.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return start(api, directory, pki, runtime, held.getLocalPort(), more);
        }
    }

    private static AgentUnderTest start(
            TestApiServer api,
            Path directory,
            TestPki pki,
            ContainerRuntime runtime,
            int port,
            String... more) {
        var application =
                SpringApplicationFactory.application(AgentConfiguration.class, "agent", port);
        application.addInitializers(context ->
                ((GenericApplicationContext) context)
                        .registerBean(
                                "testRuntime",
                                ContainerRuntime.class,
                                () -> runtime,
                                bean -> bean.setPrimary(true)));
        var arguments = arguments(api, directory, pki, port);
        arguments.addAll(List.of(more));
        return new AgentUnderTest(application.run(arguments.toArray(String[]::new)), port);
    }

    private static List<String> arguments(
            TestApiServer api, Path directory, TestPki pki, int port) {
        var args = new ArrayList<String>();
        args.add("--kaptan.client.master=" + api.url());
        args.add("--kaptan.agent.node-name=" + NODE);
        args.add("--kaptan.agent.sync-frequency=0"); // no change may wait for a periodic sync
        args.add("--kaptan.agent.data-dir=" + directory);
        args.add("--kaptan.agent.listen=127.0.0.1:" + port);
        args.add("--kaptan.agent.tls.certificate=" + pki.file("server.crt"));
        args.add("--kaptan.agent.tls.key=" + pki.file("server.key"));
        args.add("--kaptan.agent.tls.client-ca=" + pki.file("ca.crt"));
        args.add("--kaptan.agent.node-pressure.eviction-hard="); // independent of the host's free
        // disk space
        return args;
    }

    /** Returns the agent's Node once it is registered. */
    public static @Nullable Node node(TestApiServer api) {
        return api.client.nodes().withName(NODE).get();
    }

    /** Assigns a Pod CIDR to the agent's Node; returns the Node as it was before. */
    public static Node assignPodCidr(TestApiServer api) throws InterruptedException {
        var registered =
                Polling.await(Duration.ofMinutes(1)).until(() -> node(api), Objects::nonNull);
        api.merge(
                api.client.nodes().withName(NODE),
                "{\"spec\": {\"podCIDR\": \"10.244.7.0/24\", \"podCIDRs\": [\"10.244.7.0/24\"]}}");
        return registered;
    }

    public String url(String path) {
        return "https://127.0.0.1:" + port + path;
    }

    public NodeAgent parts() {
        return bean(NodeAgent.class);
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    @Override
    public void close() {
        context.close();
    }
}
