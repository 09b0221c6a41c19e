package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.portforward.SpdyPortForwarder;
import dev.kaptan.agent.remotecommand.SpdyExecHandler;
import dev.kaptan.agent.remotecommand.SpdyExecProtocol;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.proxy.TunnelConnection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;

/**
 * Serves exec, attach and port-forward over SPDY/3.1, which most client-go tools and older kubectl
 * versions use. Like upstream's {@code httpstream.Handshake}, selects the first supported protocol
 * that the client offers.
 */
final class SpdyEndpoint {

    private static final String PROTOCOLS = "X-Stream-Protocol-Version";
    private static final String ACCEPTED = "X-Accepted-Stream-Protocol-Versions";
    private static final String SPDY = "SPDY/3.1";

    private final ContainerResolver targets;
    private final ContainerRuntime runtime;
    private final ExecutorService threads;

    SpdyEndpoint(ContainerResolver targets, ContainerRuntime runtime, ExecutorService threads) {
        this.targets = targets;
        this.runtime = runtime;
        this.threads = threads;
    }

    static boolean isRequested(HttpServletRequest request) {
        return SPDY.equals(request.getHeader("Upgrade"));
    }

    void command(ExecRequest requested, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (!requested.stdin() && !requested.stdout() && !requested.stderr()) {
            throw PodOrContainerLookupException.badRequest(
                    "you must specify at least 1 of stdin, stdout, stderr");
        }
        var name = negotiateProtocol(request, response, SpdyExecProtocol.names());
        if (name == null) {
            return;
        }
        var protocol = SpdyExecProtocol.of(name);
        var sessionOpener = new StreamSessionOpener(targets, runtime);
        upgrade(
                request,
                response,
                (frames, ended) ->
                        new SpdyExecHandler(
                                protocol,
                                requested.options(),
                                channels -> sessionOpener.open(requested, channels),
                                frames,
                                threads,
                                ended));
    }

    void portForward(
            String namespace, String pod, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var sandbox = targets.sandbox(namespace, pod);
        if (negotiateProtocol(request, response, List.of(SpdyPortForwarder.PROTOCOL)) != null) {
            upgrade(
                    request,
                    response,
                    (frames, ended) ->
                            new SpdyPortForwarder(
                                    port -> runtime.openPort(sandbox, port), frames, threads));
        }
    }

    /**
     * Returns the agreed protocol, or null after rejecting a client that offers no supported one.
     */
    private static @Nullable String negotiateProtocol(
            HttpServletRequest request, HttpServletResponse response, List<String> served)
            throws IOException {
        var offered =
                Collections.list(request.getHeaders(PROTOCOLS)).stream()
                        .flatMap(line -> Arrays.stream(line.split(",")))
                        .map(String::strip)
                        .filter(protocol -> !protocol.isEmpty())
                        .toList();
        if (offered.isEmpty()) {
            throw PodOrContainerLookupException.badRequest(
                    "unable to upgrade: " + PROTOCOLS + " header is required");
        }
        var common = offered.stream().filter(served::contains).findFirst();
        if (common.isEmpty()) {
            served.forEach(protocol -> response.addHeader(ACCEPTED, protocol));
            response.setStatus(HttpServletResponse.SC_FORBIDDEN);
            response.setContentType("text/plain");
            response.getWriter()
                    .println(
                            "unable to upgrade: unable to negotiate protocol: client supports %s,"
                                            .formatted(offered)
                                    + " server accepts "
                                    + served);
            return null;
        }
        response.setHeader(PROTOCOLS, common.get());
        return common.get();
    }

    private void upgrade(
            HttpServletRequest request,
            HttpServletResponse response,
            SpdyServerConnection.StreamsFactory service)
            throws IOException {
        response.setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
        response.setHeader("Connection", "Upgrade");
        response.setHeader("Upgrade", SPDY);
        TunnelConnection.begin(
                ServletContextRequest.getServletContextRequest(request),
                new SpdyServerConnection(service, threads));
        response.flushBuffer();
    }
}
