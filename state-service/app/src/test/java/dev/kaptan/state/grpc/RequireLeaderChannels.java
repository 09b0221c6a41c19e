package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Creates channels that behave like {@code clientv3.WithRequireLeader} and asserts on their errors.
 */
final class RequireLeaderChannels {

    private RequireLeaderChannels() {}

    static Channel wrap(Channel channel) {
        return withHeader("true", channel);
    }

    static Channel withHeader(String hasLeader, Channel channel) {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), hasLeader);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    static void assertEndsWithNoLeader(Future<?> end) {
        assertThatThrownBy(() -> end.get(60, TimeUnit.SECONDS))
                .cause()
                .satisfies(RequireLeaderChannels::assertNoLeaderError);
    }

    static void assertNoLeaderError(Throwable failure) {
        var status = Status.fromThrowable(failure);
        assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(status.getDescription()).isEqualTo("etcdserver: no leader");
    }
}
