package dev.kaptan.gateway.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.StoreException.Reason;

import io.grpc.Status;

import org.junit.jupiter.api.Test;

class EtcdErrorMapperTest {

    @Test
    void keepsTheMessageOfAStoreRejection() {
        var full = "etcdserver: mvcc: database space exceeded";
        var rejected = Status.RESOURCE_EXHAUSTED.withDescription(full).asRuntimeException();
        var failure = EtcdErrorMapper.of(rejected, 0);
        assertThat(failure).hasMessage(full);
        assertThat(failure.reason()).isEqualTo(Reason.REJECTED);
    }

    @Test
    void describesALostConnectionByItsCause() {
        var lost =
                Status.UNAVAILABLE
                        .withDescription("io exception\ncause=java.net.ConnectException: refused\n")
                        .asRuntimeException();
        var failure = EtcdErrorMapper.of(lost, 0);
        assertThat(failure).hasMessage("etcd: UNAVAILABLE: no connection: refused");
        assertThat(failure.reason()).isEqualTo(Reason.UNAVAILABLE);
    }
}
