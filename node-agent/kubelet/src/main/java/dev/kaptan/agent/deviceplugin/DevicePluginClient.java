package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.deviceplugin.api.DevicePluginGrpc;
import dev.kaptan.deviceplugin.api.DevicePluginGrpc.DevicePluginBlockingStub;
import dev.kaptan.deviceplugin.api.DevicePlugins.ContainerEdits;
import dev.kaptan.deviceplugin.api.DevicePlugins.DeviceIds;
import dev.kaptan.deviceplugin.api.DevicePlugins.DeviceList;
import dev.kaptan.deviceplugin.api.DevicePlugins.DevicesByContainer;
import dev.kaptan.deviceplugin.api.DevicePlugins.Empty;
import dev.kaptan.deviceplugin.api.DevicePlugins.PluginOptions;
import dev.kaptan.deviceplugin.api.DevicePlugins.PreferenceRequest;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The calls to one device plugin. Error messages are the kubelet's. */
final class DevicePluginClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration NO_TIMEOUT = ChronoUnit.CENTURIES.getDuration();

    private final PluginSocketClient sockets;
    private final Path socket;
    private final PluginOptions options;

    /** Waits for the socket, because some plugins register before they listen. */
    DevicePluginClient(PluginSocketClient sockets, Path socket) throws IOException {
        this.sockets = sockets;
        this.socket = socket;
        this.options =
                call(
                        "failed to get device plugin options: ",
                        CONNECT_TIMEOUT,
                        stub ->
                                stub.withWaitForReady()
                                        .getDevicePluginOptions(Empty.getDefaultInstance()));
    }

    /** Blocks until the plugin ends the stream or the thread is interrupted. */
    void listAndWatch(Consumer<DeviceList> listener) throws IOException {
        call(
                "",
                NO_TIMEOUT,
                stub -> {
                    stub.listAndWatch(Empty.getDefaultInstance()).forEachRemaining(listener);
                    return Empty.getDefaultInstance();
                });
    }

    /** Returns the plugin's choice, which may be incomplete or invalid. */
    List<String> preferred(List<String> free, List<String> reused, int size) throws IOException {
        if (!options.getGetPreferredAllocationAvailable()) {
            return List.of();
        }
        var request = PreferenceRequest.newBuilder();
        request.addContainersBuilder()
                .addAllAvailable(free)
                .addAllAvailable(reused)
                .addAllMustInclude(reused)
                .setSize(size);
        var response =
                call(
                        "device plugin GetPreferredAllocation rpc failed with err: ",
                        CALL_TIMEOUT,
                        stub -> stub.getPreferredAllocation(request.build()));
        return response.getContainersCount() == 0
                ? List.of()
                : response.getContainers(0).getIdsList();
    }

    ContainerEdits allocate(List<String> ids) throws IOException {
        var request =
                DevicesByContainer.newBuilder()
                        .addContainers(DeviceIds.newBuilder().addAllIds(ids));
        var response = call("", CALL_TIMEOUT, stub -> stub.allocate(request.build()));
        if (response.getContainersCount() == 0) {
            throw PluginDriverException.of("no containers return in allocation response");
        }
        return response.getContainers(0);
    }

    void preStart(List<String> ids) throws IOException {
        if (options.getPreStartRequired()) {
            call(
                    "device plugin PreStartContainer rpc failed with err: ",
                    CALL_TIMEOUT,
                    stub -> stub.preStartContainer(DeviceIds.newBuilder().addAllIds(ids).build()));
        }
    }

    private <T> T call(
            String errorPrefix, Duration timeout, Function<DevicePluginBlockingStub, T> call)
            throws IOException {
        try {
            return sockets.call(socket, timeout, DevicePluginGrpc::newBlockingStub, call);
        } catch (PluginDriverException e) {
            throw PluginDriverException.of(errorPrefix + e.getMessage());
        }
    }
}
