package dev.kaptan.agent.plugin;

import dev.kaptan.agent.plugin.PluginHandler.PluginRegistration;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.csi.api.Plugins.InfoRequest;
import dev.kaptan.csi.api.Plugins.PluginInfo;
import dev.kaptan.csi.api.Plugins.RegistrationStatus;
import dev.kaptan.csi.api.RegistrationGrpc;
import dev.kaptan.csi.api.RegistrationGrpc.RegistrationBlockingStub;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Takes one plug-in in: asks what it is, hands it to its type's handler, and tells it. */
final class PluginRegistrar {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRegistrar.class);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private final PluginSocketClient sockets;
    private final UnaryOperator<Path> onHost;
    private final List<PluginHandler> handlers;

    /**
     * @param onHost where a path lies on the host that a plug-in names
     */
    PluginRegistrar(PluginSocketClient sockets, UnaryOperator<Path> onHost, List<PluginHandler> handlers) {
        this.sockets = sockets;
        this.onHost = onHost;
        this.handlers = List.copyOf(handlers);
    }

    /**
     * Registers the driver that a plug-in speaks for.
     *
     * @throws IOException where a socket does not answer or the plug-in is none for this node
     * @throws RuntimeException where the API refuses what the driver says
     */
    PluginRegistration register(RegistrationSocket plugin) throws IOException {
        var info = ask(plugin, stub -> stub.getInfo(InfoRequest.getDefaultInstance()));
        try {
            var registered = handler(info.getType()).register(announced(plugin, info));
            tell(plugin, "");
            LOG.info("{} {} is registered", info.getType(), info.getName());
            return registered;
        } catch (IOException | RuntimeException refused) {
            tell(plugin, FailureMessage.of(refused));
            throw refused;
        }
    }

    private PluginHandler handler(String type) throws DriverException {
        for (var handler : handlers) {
            if (handler.type().equals(type)) {
                return handler;
            }
        }
        throw DriverException.of("no handler registered for plugin type: " + type);
    }

    private PluginDescriptor announced(RegistrationSocket plugin, PluginInfo info) {
        var endpoint =
                info.getEndpoint().isEmpty()
                        ? plugin.socket()
                        : onHost.apply(Path.of(info.getEndpoint()));
        return new PluginDescriptor(info.getName(), endpoint, info.getSupportedVersionsList());
    }

    private <T> T ask(RegistrationSocket plugin, Function<RegistrationBlockingStub, T> call)
            throws IOException {
        return sockets.call(
                plugin.socket(), ANSWER_WITHIN, RegistrationGrpc::newBlockingStub, call);
    }

    /** A registrar that does not listen any more starts anew, with a new socket. */
    private void tell(RegistrationSocket plugin, String error) {
        var status =
                RegistrationStatus.newBuilder()
                        .setPluginRegistered(error.isEmpty())
                        .setError(error)
                        .build();
        try {
            var heard = ask(plugin, stub -> stub.notifyRegistrationStatus(status));
        } catch (IOException deaf) {
            LOG.debug("{} did not hear of its registration: {}", plugin, deaf.getMessage());
        }
    }
}
