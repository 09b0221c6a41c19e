package dev.kaptan.cluster.memory;

import dev.kaptan.agent.lookup.ContainerLookup;
import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedKubelet;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestUriDecoder;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.LogOptions;

import io.fabric8.kubernetes.api.model.Pod;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Responds to the requests that an API server forwards to nodes and other servers. All methods
 * throw an {@link ApiException} with a 4xx status for what cannot be simulated, which clients do
 * not retry.
 *
 * @param nodes returns the nodes that run
 */
public record SimulatedKubeletApi(
        Supplier<SimulatedNodes> nodes, PodScript script, InstantSource clock)
        implements BackendForwarder {

    private static final Pattern DIRECTORY =
            Pattern.compile("(/(volumes|snapshots)/[^/]+)(/content)?");

    /** The parts of a kubelet path: {@code /operation/namespace/pod/container?query}. */
    private record StreamTarget(
            String operation,
            Pod pod,
            SimulatedKubelet kubelet,
            String container,
            QueryParameters query) {}

    @Override
    public void forward(ApiResponse target, Exchange exchange) throws IOException {
        if (target instanceof ApiResponse.Proxy proxy) {
            exchange.setContentType("application/json");
            exchange.out().write(confirmation(proxy, exchange.method()));
            return;
        }
        if (!(target instanceof ApiResponse.NodeStream stream)) {
            throw unsupported("there is no server to forward to");
        }
        if (!stream.upgrade()) {
            sendLog(stream, exchange);
        } else if (WebSocketProtocols.isUpgradeRequest(exchange)) {
            sendResult(exec(stream), exchange);
        } else {
            throw unsupported(
                    "exec, attach and port-forward need a real container, or a test's script over"
                            + " WebSocket");
        }
    }

    private static void sendResult(ExecResult result, Exchange exchange) {
        var name =
                ChannelProtocol.choose(
                                WebSocketProtocols.offered(exchange),
                                List.of(ChannelProtocol.names()))
                        .orElse(null);
        var protocol = ChannelProtocol.of(name);
        exchange.upgradeToWebSocket(
                name,
                client ->
                        new ExecChannels(protocol, frame -> client.send(frame, protocol.isText()))
                                .sendResult(result),
                () -> {});
    }

    /** Blocks for as long as the client follows the log. */
    private void sendLog(ApiResponse.NodeStream stream, Exchange exchange) throws IOException {
        var target = target(stream);
        var query = target.query();
        boolean previous = query.flag("previous");
        var id =
                lookup(target, containers -> containers.forLogs(target.container(), previous))
                        .container()
                        .id();
        var options = logOptions(query, query.flag("follow") && !previous, clock);
        var out = exchange.out();
        exchange.setContentType("text/plain");
        try (var disconnect = exchange.onDisconnect(Thread.currentThread()::interrupt)) {
            out.flush();
            target.kubelet()
                    .readLogs(
                            id,
                            options,
                            (bytes, source) -> {
                                out.write(bytes);
                                out.flush();
                            });
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the client disconnected or the cluster is closing");
        }
    }

    /** Reads the query of a kubelet's {@code containerLogs}. */
    public static LogOptions logOptions(
            QueryParameters query, boolean follow, InstantSource clock) {
        try {
            var seconds = query.number("sinceSeconds");
            var time = query.first("sinceTime");
            var since =
                    seconds != null
                            ? clock.instant().minusSeconds(seconds)
                            : time.isEmpty() ? null : Instant.parse(time);
            return new LogOptions(
                    follow,
                    query.flag("timestamps"),
                    since,
                    query.number("tailLines"),
                    query.number("limitBytes"));
        } catch (IllegalArgumentException | DateTimeException invalid) {
            throw ApiException.badRequest(String.valueOf(invalid.getMessage()));
        }
    }

    /** Runs a scripted command, and returns the streams that the client asked for. */
    private ExecResult exec(ApiResponse.NodeStream stream) {
        var target = target(stream);
        if (!target.operation().equals("exec")) {
            throw unsupported(target.operation() + " needs a real container");
        }
        var container = lookup(target, containers -> containers.running(target.container()));
        var handler = script.of(target.pod(), container.spec()).exec();
        if (handler == null) {
            throw unsupported("exec needs a script; see ContainerBehavior.respondsToExec");
        }
        var result = handler.apply(target.query().all("command"));
        return new ExecResult(
                result.exitCode(),
                target.query().flag("output") ? result.stdout() : new byte[0],
                target.query().flag("error") ? result.stderr() : new byte[0]);
    }

    private StreamTarget target(ApiResponse.NodeStream stream) {
        var uri = URI.create(stream.pathAndQuery());
        var parts = uri.getPath().split("/", -1);
        var pod = nodes.get().pod(parts[2], parts[3]);
        var kubelet = pod == null ? null : nodes.get().kubeletOf(pod);
        if (pod == null || kubelet == null) {
            throw unsupported("no simulated kubelet runs the Pod " + parts[3]);
        }
        return new StreamTarget(
                parts[1],
                pod,
                kubelet,
                parts[parts.length - 1],
                RequestUriDecoder.query(uri.getRawQuery()));
    }

    private static <T> T lookup(StreamTarget target, Function<ContainerLookup, T> find) {
        try {
            return find.apply(target.kubelet().containersOf(target.pod()));
        } catch (PodOrContainerLookupException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the response to a request that a real API server might have forwarded. */
    static ApiResponse respondTo(ApiResponse response, String method) {
        return response instanceof ApiResponse.Proxy target
                ? new ApiResponse.Document(
                        200,
                        "application/json",
                        ApiResponse.Content.of(confirmation(target, method)),
                        List.of(),
                        Map.of())
                : response;
    }

    /** Confirms the provisioner's requests for volume directories, without creating any. */
    private static byte[] confirmation(ApiResponse.Proxy target, String method) {
        var path = DIRECTORY.matcher(target.path());
        if (target.nodeName() == null || !path.matches()) {
            throw unsupported("there is no server to proxy to");
        }
        var json =
                method.equals("PUT")
                        ? "{\"path\":\"/var/lib/simulated" + path.group(1) + "\",\"ready\":true}"
                        : "{}";
        return json.getBytes(StandardCharsets.UTF_8);
    }

    static ApiException unsupported(String why) {
        return ApiException.badRequest("Pods are simulated in this cluster: " + why);
    }
}
