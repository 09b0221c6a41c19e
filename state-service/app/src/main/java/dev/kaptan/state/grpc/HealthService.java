package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.HealthCheckRequest;
import dev.kaptan.etcd.api.HealthCheckResponse;
import dev.kaptan.etcd.api.HealthCheckResponse.ServingStatus;
import dev.kaptan.etcd.api.HealthGrpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.util.Set;

/** The gRPC health service. Reports SERVING whenever the process responds. */
final class HealthService extends HealthGrpc.HealthImplBase {

    private final Set<String> services;

    /** Creates a health service for the given fully qualified gRPC service names. */
    HealthService(Set<String> services) {
        this.services = services;
    }

    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> client) {
        if (!isKnown(request.getService())) {
            client.onError(
                    Status.NOT_FOUND.withDescription("unknown service").asRuntimeException());
            return;
        }
        client.onNext(response(ServingStatus.SERVING));
        client.onCompleted();
    }

    /** Sends the status once and leaves the stream open, because the status never changes. */
    @Override
    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> client) {
        client.onNext(
                response(
                        isKnown(request.getService())
                                ? ServingStatus.SERVING
                                : ServingStatus.SERVICE_UNKNOWN));
    }

    private boolean isKnown(String service) {
        return service.isEmpty() || services.contains(service);
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
