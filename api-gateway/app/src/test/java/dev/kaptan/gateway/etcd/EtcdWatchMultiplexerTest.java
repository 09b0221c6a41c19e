package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.ResponseHeader;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.etcd.api.StatusResponse;
import dev.kaptan.etcd.api.WatchGrpc;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.testing.Polling;

import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

class EtcdWatchMultiplexerTest {

    /** Confirms watches, and is too busy for progress requests. */
    private static final class BusyMember extends WatchGrpc.WatchImplBase {
        final List<WatchRequest> received = new CopyOnWriteArrayList<>();

        long count(WatchRequest.RequestUnionCase kind) {
            return received.stream().filter(each -> each.getRequestUnionCase() == kind).count();
        }

        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    received.add(request);
                    if (request.hasCreateRequest()) {
                        client.onNext(
                                WatchResponse.newBuilder()
                                        .setHeader(ResponseHeader.newBuilder().setRevision(1))
                                        .setWatchId(received.size())
                                        .setCreated(true)
                                        .build());
                    }
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    private static final class CurrentVersion extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
            client.onNext(StatusResponse.newBuilder().setVersion("3.6.0").build());
            client.onCompleted();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3.3.27, false",
        "3.4.30, false",
        "3.4.31, true",
        "3.5.0, false",
        "3.5.9, false",
        "3.5.12, false",
        "3.5.13, true",
        "3.6.0-rc.1, true",
        "3.10.0, true",
        "'', false",
        "unknown, false"
    })
    void trustsTheProgressOfTheVersionsThatUpstreamTrusts(String version, boolean trusted) {
        assertThat(EtcdProgressSupport.isReliable(version)).isEqualTo(trusted);
    }

    @Test
    void waitersShareAProgressRequestThatIsRepeatedIfItHasNoResponse() throws Exception {
        var member = new BusyMember();
        var server =
                Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                        .addService(member)
                        .addService(new CurrentVersion())
                        .build()
                        .start();
        var endpoints =
                new EtcdEndpoints(
                        List.of(URI.create("http://127.0.0.1:" + server.getPort())), null);
        try (var store = new EtcdStore(endpoints, Clock.systemUTC(), new SimpleMeterRegistry())) {
            store.watch("/first/", 1, new RecordingListener());
            for (int waiter = 0; waiter < 1000; waiter++) {
                store.requestProgress();
            }
            store.watch("/last/", 1, new RecordingListener());
            Polling.await("the last request")
                    .until(() -> member.count(WatchRequest.RequestUnionCase.CREATE_REQUEST) == 2);

            long sent = member.count(WatchRequest.RequestUnionCase.PROGRESS_REQUEST);
            assertThat(sent).isBetween(1L, 20L);
            Polling.await("a repetition")
                    .until(() -> {
                        store.requestProgress();
                        return member.count(WatchRequest.RequestUnionCase.PROGRESS_REQUEST) > sent;
                    });
        } finally {
            server.shutdownNow();
        }
    }
}
