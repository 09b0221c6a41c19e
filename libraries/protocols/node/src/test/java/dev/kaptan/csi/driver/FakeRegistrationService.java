package dev.kaptan.csi.driver;

import dev.kaptan.csi.api.Plugins.InfoRequest;
import dev.kaptan.csi.api.Plugins.PluginInfo;
import dev.kaptan.csi.api.Plugins.RegistrationStatus;
import dev.kaptan.csi.api.Plugins.RegistrationStatusResponse;
import dev.kaptan.csi.api.RegistrationGrpc.RegistrationImplBase;

import io.grpc.stub.StreamObserver;

import java.util.function.Consumer;

/** Serves the kubelet's plugin registration API for a test plugin. */
public final class FakeRegistrationService extends RegistrationImplBase {
    private final String type;
    private final String name;
    private final String endpoint;
    private final String version;
    private final Consumer<RegistrationStatus> onStatus;

    /**
     * @param onStatus receives the kubelet's registration status
     */
    public FakeRegistrationService(
            String type,
            String name,
            String endpoint,
            String version,
            Consumer<RegistrationStatus> onStatus) {
        this.type = type;
        this.name = name;
        this.endpoint = endpoint;
        this.version = version;
        this.onStatus = onStatus;
    }

    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> observer) {
        observer.onNext(
                PluginInfo.newBuilder()
                        .setType(type)
                        .setName(name)
                        .setEndpoint(endpoint)
                        .addSupportedVersions(version)
                        .build());
        observer.onCompleted();
    }

    @Override
    public void notifyRegistrationStatus(
            RegistrationStatus status, StreamObserver<RegistrationStatusResponse> observer) {
        onStatus.accept(status);
        observer.onNext(RegistrationStatusResponse.getDefaultInstance());
        observer.onCompleted();
    }
}
