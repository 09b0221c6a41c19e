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

/**
 * Registers one plugin: calls GetInfo, passes the result to the handler for its type, and notifies
 * the plugin.
 */
final class PluginRegistrar {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRegistrar.class);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private final PluginSocketClient sockets;
    private final UnaryOperator<Path> toHostPath;
    private final List<PluginHandler> handlers;

    /**
     * @param toHostPath translates a plugin's path to the host path
     */
    PluginRegistrar(
            PluginSocketClient sockets,
            UnaryOperator<Path> toHostPath,
            List<PluginHandler> handlers) {
        this.sockets = sockets;
        this.toHostPath = toHostPath;
        this.handlers = List.copyOf(handlers);
    }

    /**
     * Registers the driver behind a plugin socket.
     *
     * @throws IOException if a socket does not respond or the plugin is not valid for this node
     * @throws RuntimeException if the API server rejects the driver's information
     */
    PluginRegistration register(RegistrationSocket registrationSocket) throws IOException {
        var info =
                invoke(registrationSocket, stub -> stub.getInfo(InfoRequest.getDefaultInstance()));
        try {
            var registered = handler(info.getType()).register(describe(registrationSocket, info));
            notifyStatus(registrationSocket, "");
            LOG.info("{} {} is registered", info.getType(), info.getName());
            return registered;
        } catch (IOException | RuntimeException rejected) {
            notifyStatus(registrationSocket, FailureMessage.of(rejected));
            throw rejected;
        }
    }

    private PluginHandler handler(String type) throws PluginDriverException {
        for (var handler : handlers) {
            if (handler.type().equals(type)) {
                return handler;
            }
        }
        throw PluginDriverException.of("no handler registered for plugin type: " + type);
    }

    private PluginDescriptor describe(RegistrationSocket registrationSocket, PluginInfo info) {
        var endpoint =
                info.getEndpoint().isEmpty()
                        ? registrationSocket.socket()
                        : toHostPath.apply(Path.of(info.getEndpoint()));
        return new PluginDescriptor(info.getName(), endpoint, info.getSupportedVersionsList());
    }

    private <T> T invoke(
            RegistrationSocket registrationSocket, Function<RegistrationBlockingStub, T> call)
            throws IOException {
        return sockets.call(
                registrationSocket.socket(), CALL_TIMEOUT, RegistrationGrpc::newBlockingStub, call);
    }

    /**
     * Sends the registration result to the plugin. A failure is only logged, because a plugin that
     * has restarted registers again anyway.
     */
    private void notifyStatus(RegistrationSocket registrationSocket, String error) {
        var status =
                RegistrationStatus.newBuilder()
                        .setPluginRegistered(error.isEmpty())
                        .setError(error)
                        .build();
        try {
            var response =
                    invoke(registrationSocket, stub -> stub.notifyRegistrationStatus(status));
        } catch (IOException unreachable) {
            LOG.debug(
                    "{} did not hear of its registration: {}",
                    registrationSocket,
                    unreachable.getMessage());
        }
    }
}
