package dev.kaptan.csi.driver;

import dev.kaptan.csi.api.Plugins.InfoRequest;
import dev.kaptan.csi.api.Plugins.PluginInfo;
import dev.kaptan.csi.api.Plugins.RegistrationStatus;
import dev.kaptan.csi.api.Plugins.RegistrationStatusResponse;
import dev.kaptan.csi.api.RegistrationGrpc.RegistrationImplBase;

import io.grpc.stub.StreamObserver;

import java.util.function.Consumer;

/** Answers for a plug-in that registers. */
public final class FakeRegistrationService extends RegistrationImplBase {
    private final String type;
    private final String name;
    private final String endpoint;
    private final String version;
    private final Consumer<RegistrationStatus> told;

    /**
     * @param told what the kubelet says of the registration
     */
    public FakeRegistrationService(
            String type,
            String name,
            String endpoint,
            String version,
            Consumer<RegistrationStatus> told) {
        this.type = type;
        this.name = name;
        this.endpoint = endpoint;
        this.version = version;
        this.told = told;
    }

    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> answer) {
        answer.onNext(
                PluginInfo.newBuilder()
                        .setType(type)
                        .setName(name)
                        .setEndpoint(endpoint)
                        .addSupportedVersions(version)
                        .build());
        answer.onCompleted();
    }

    @Override
    public void notifyRegistrationStatus(
            RegistrationStatus status, StreamObserver<RegistrationStatusResponse> answer) {
        told.accept(status);
        answer.onNext(RegistrationStatusResponse.getDefaultInstance());
        answer.onCompleted();
    }
}
