package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.plugin.PluginDescriptor;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.deviceplugin.api.DevicePlugins.Empty;
import dev.kaptan.deviceplugin.api.DevicePlugins.RegisterRequest;
import dev.kaptan.deviceplugin.api.RegistrationGrpc.RegistrationImplBase;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Registers the plugins that call {@code device-plugins/kubelet.sock}. */
final class RegistrationService extends RegistrationImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationService.class);

    private final Path directory;
    private final PluginHandler handler;

    RegistrationService(Path directory, PluginHandler handler) {
        this.directory = directory;
        this.handler = handler;
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<Empty> response) {
        var name = request.getResourceName();
        try {
            var socket = Path.of(directory.toString(), request.getEndpoint());
            handler.register(new PluginDescriptor(name, socket, List.of(request.getVersion())));
            LOG.info("{} {} is registered", handler.type(), name);
            response.onNext(Empty.getDefaultInstance());
            response.onCompleted();
        } catch (IOException | InvalidPathException e) {
            LOG.warn("{} {} could not be registered: {}", handler.type(), name, e.getMessage());
            response.onError(Status.UNKNOWN.withDescription(e.getMessage()).asException());
        }
    }
}
