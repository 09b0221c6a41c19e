package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.store.StoreException.Reason;

import io.grpc.Status;

import org.junit.jupiter.api.Test;

class EtcdFailuresTest {

    @Test
    void whatTheStoreRefusesKeepsItsWords() {
        var full = "etcdserver: mvcc: database space exceeded";
        var refused = Status.RESOURCE_EXHAUSTED.withDescription(full).asRuntimeException();
        var failure = EtcdFailures.of(refused, 0);
        assertThat(failure).hasMessage(full);
        assertThat(failure.reason()).isEqualTo(Reason.REJECTED);
    }

    @Test
    void aLostConnectionIsNamedByItsCause() {
        var lost =
                Status.UNAVAILABLE
                        .withDescription("io exception\ncause=java.net.ConnectException: refused\n")
                        .asRuntimeException();
        var failure = EtcdFailures.of(lost, 0);
        assertThat(failure).hasMessage("etcd: UNAVAILABLE: no connection: refused");
        assertThat(failure.reason()).isEqualTo(Reason.UNAVAILABLE);
    }
}
