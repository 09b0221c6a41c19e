package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.StoreException.Reason;
import static org.assertj.core.api.Assertions.assertThat;


import io.grpc.Status;

import org.junit.jupiter.api.Test;

class EtcdErrorMapperTest {

    @Test
    void whatTheStoreRefusesKeepsItsWords() {
        var full = "etcdserver: mvcc: database space exceeded";
        var refused = Status.RESOURCE_EXHAUSTED.withDescription(full).asRuntimeException();
        var failure = EtcdErrorMapper.of(refused, 0);
        assertThat(failure).hasMessage(full);
        assertThat(failure.reason()).isEqualTo(Reason.REJECTED);
    }

    @Test
    void aLostConnectionIsNamedByItsCause() {
        var lost =
                Status.UNAVAILABLE
                        .withDescription("io exception\ncause=java.net.ConnectException: refused\n")
                        .asRuntimeException();
        var failure = EtcdErrorMapper.of(lost, 0);
        assertThat(failure).hasMessage("etcd: UNAVAILABLE: no connection: refused");
        assertThat(failure.reason()).isEqualTo(Reason.UNAVAILABLE);
    }
}
