package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.portforward.PortForwarder;
import dev.kaptan.agent.portforward.SpdyPortForwarder;
import dev.kaptan.agent.portforward.WebSocketPortForwarder;
import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.agent.remotecommand.RemoteCommandSession;
import dev.kaptan.agent.server.WebSocketConnection.Streams;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.spdy.SpdySession;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/** Serves exec, attach and port-forward over WebSocket. */
final class WebSocketEndpoint {

    private static final List<String> PORT_FORWARD_PROTOCOLS =
            List.of(SpdyPortForwarder.TUNNELLED, "v4.channel.k8s.io", "v4.base64.channel.k8s.io");

    private final ContainerResolver targets;
    private final ContainerRuntime runtime;
    private final ExecutorService threads;
    private final Set<RemoteCommandSession> terminals;

    WebSocketEndpoint(
            ContainerResolver targets,
            ContainerRuntime runtime,
            ExecutorService threads,
            Set<RemoteCommandSession> terminals) {
        this.terminals = terminals;
        this.targets = targets;
        this.runtime = runtime;
        this.threads = threads;
    }

    void command(ExecRequest requested, HttpServletRequest request) throws IOException {
        new WebSocketConnection(client -> run(requested, client), threads)
                .accept(request, List.of(ChannelProtocol.names()));
    }

    private @Nullable Streams run(ExecRequest request, WebSocketConnection client)
            throws IOException {
        var protocol = ChannelProtocol.of(client.protocol());
        var channels = new ExecChannels(protocol, frame -> client.send(protocol, frame));
        channels.sendReady(request.stdout(), request.options().stderr());
        var session = new StreamSessionOpener(targets, runtime).open(request, channels);
        if (session == null) {
            return null;
        }
        var remote = new RemoteCommandSession(session, channels, threads);
        if (request.hangUp()) {
            terminals.add(remote);
        }
        threads.execute(() -> {
            try {
                remote.run();
            } finally {
                client.close();
            }
        });
        return new Streams(
                remote::received,
                () -> {
                    remote.close();
                    if (request.hangUp()) {
                        threads.execute(() -> {
                            remote.hangUp();
                            terminals.remove(remote);
                        });
                    }
                });
    }

    /** Resolves the Pod before the WebSocket opens, so that an error has an HTTP status. */
    void portForward(String namespace, String pod, HttpServletRequest request) throws IOException {
        var ports = ports(new QueryParameters(request.getQueryString()));
        var offered =
                String.join(",", Collections.list(request.getHeaders("Sec-WebSocket-Protocol")));
        if (ports.isEmpty() && !offered.contains(SpdyPortForwarder.TUNNELLED)) {
            throw PodOrContainerLookupException.badRequest("query parameter \"port\" is required");
        }
        var sandbox = targets.sandbox(namespace, pod);
        new WebSocketConnection(
                        client -> {
                            var forwards = forward(sandbox, ports, client);
                            return new Streams(forwards::received, forwards::close);
                        },
                        threads)
                .accept(request, PORT_FORWARD_PROTOCOLS);
    }

    /**
     * @param ports empty for SPDY, where each stream names its port
     */
    private PortForwarder forward(String sandbox, List<Integer> ports, WebSocketConnection client)
            throws IOException {
        PortForwarder.PortDialer dialer = port -> runtime.openPort(sandbox, port);
        if (SpdyPortForwarder.TUNNELLED.equals(client.protocol())) {
            return new SpdyPortForwarder(dialer, new SpdySession(client::sendBinary), threads);
        }
        var protocol = ChannelProtocol.of(client.protocol());
        return WebSocketPortForwarder.start(
                protocol,
                ports,
                dialer,
                frame -> client.send(protocol, frame),
                client::close,
                threads);
    }

    /** Parses the ports from {@code port} (kubelet API) or {@code ports} (API server). */
    private static List<Integer> ports(QueryParameters query) {
        return Stream.of("port", "ports")
                .flatMap(name -> query.all(name).stream())
                .flatMap(ports -> Arrays.stream(ports.split(",")))
                .map(WebSocketEndpoint::port)
                .toList();
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            if (port > 0 && port <= 0xffff) {
                return port;
            }
        } catch (NumberFormatException e) {
            throw PodOrContainerLookupException.badRequest(
                    "unable to parse \"%s\" as a port".formatted(text));
        }
        throw PodOrContainerLookupException.badRequest("port \"%s\" must be > 0".formatted(text));
    }
}
