package dev.kaptan.deviceplugin.driver;

import dev.kaptan.deviceplugin.api.DevicePluginGrpc.DevicePluginImplBase;
import dev.kaptan.deviceplugin.api.DevicePlugins.AllocateResponse;
import dev.kaptan.deviceplugin.api.DevicePlugins.ContainerEdits;
import dev.kaptan.deviceplugin.api.DevicePlugins.DeviceIds;
import dev.kaptan.deviceplugin.api.DevicePlugins.DeviceList;
import dev.kaptan.deviceplugin.api.DevicePlugins.DevicesByContainer;
import dev.kaptan.deviceplugin.api.DevicePlugins.Empty;
import dev.kaptan.deviceplugin.api.DevicePlugins.PluginOptions;
import dev.kaptan.deviceplugin.api.DevicePlugins.PreferenceRequest;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A plugin with the devices a, b and c, which prefers the last ones. */
public final class SampleDevicePlugin extends DevicePluginImplBase {
    public final List<String> calls = new CopyOnWriteArrayList<>();
    public final CompletableFuture<StreamObserver<DeviceList>> stream = new CompletableFuture<>();
    public final CompletableFuture<StreamObserver<AllocateResponse>> hanging =
            new CompletableFuture<>();
    public volatile boolean hangs;
    public volatile ContainerEdits edits = ContainerEdits.getDefaultInstance();

    public static DeviceList devices(String... unhealthy) {
        var list = DeviceList.newBuilder();
        for (var id : List.of("a", "b", "c")) {
            list.addDevicesBuilder()
                    .setId(id)
                    .setHealth(List.of(unhealthy).contains(id) ? "Unhealthy" : "Healthy")
                    .getTopologyBuilder()
                    .addNodesBuilder()
                    .setId(1);
        }
        return list.build();
    }

    @Override
    public void getDevicePluginOptions(Empty request, StreamObserver<PluginOptions> response) {
        send(
                response,
                PluginOptions.newBuilder()
                        .setPreStartRequired(true)
                        .setGetPreferredAllocationAvailable(true)
                        .build());
    }

    @Override
    public void listAndWatch(Empty request, StreamObserver<DeviceList> response) {
        ((ServerCallStreamObserver<DeviceList>) response)
                .setOnCancelHandler(() -> calls.add("cancel"));
        response.onNext(devices());
        stream.complete(response);
    }

    /** Ignores what is available, which the agent must correct. */
    @Override
    public void getPreferredAllocation(
            PreferenceRequest request, StreamObserver<DevicesByContainer> response) {
        var ids = DeviceIds.newBuilder().addAllIds(List.of("unknown", "c", "b"));
        send(response, DevicesByContainer.newBuilder().addContainers(ids).build());
    }

    @Override
    public void allocate(DevicesByContainer request, StreamObserver<AllocateResponse> response) {
        var ids = String.join(",", request.getContainers(0).getIdsList());
        calls.add("allocate " + ids);
        if (hangs) {
            hanging.complete(response);
        } else {
            send(
                    response,
                    AllocateResponse.newBuilder()
                            .addContainers(edits.toBuilder().putEnvs("IDS", ids))
                            .build());
        }
    }

    @Override
    public void preStartContainer(DeviceIds request, StreamObserver<Empty> response) {
        calls.add("preStart " + String.join(",", request.getIdsList()));
        send(response, Empty.getDefaultInstance());
    }

    private static <T> void send(StreamObserver<T> response, T message) {
        response.onNext(message);
        response.onCompleted();
    }
}
