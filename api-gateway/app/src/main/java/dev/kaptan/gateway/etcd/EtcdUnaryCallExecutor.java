package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.gateway.store.EtcdErrorMapper;
import dev.kaptan.gateway.store.StoreCallMonitor;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;

import java.time.Duration;
import java.util.function.Function;

/**
 * Makes unary etcd calls with a deadline. A call waits for a recently lost connection, so a store
 * restart causes a delay instead of an error. A request that may have reached the store is retried
 * only if it is a read.
 */
final class EtcdUnaryCallExecutor {

    static final Duration DEADLINE = Duration.ofSeconds(10);
    static final Duration STATUS_DEADLINE = Duration.ofSeconds(2);
    private static final int READ_ATTEMPTS = 3;

    private final KVGrpc.KVBlockingStub kv;
    private final LeaseGrpc.LeaseBlockingStub lease;
    private final MaintenanceGrpc.MaintenanceBlockingStub maintenance;
    private final Duration deadline;
    private final StoreCallMonitor times;
    private final ReconnectingChannel reconnection;

    EtcdUnaryCallExecutor(
            ReconnectingChannel reconnection, Duration deadline, StoreCallMonitor times) {
        kv = KVGrpc.newBlockingStub(reconnection.channel());
        lease = LeaseGrpc.newBlockingStub(reconnection.channel());
        maintenance = MaintenanceGrpc.newBlockingStub(reconnection.channel());
        this.reconnection = reconnection;
        this.deadline = deadline;
        this.times = times;
    }

    /**
     * Runs a read, retrying it if the connection is lost.
     *
     * @param revision the requested revision, which the error reports if it has been compacted
     */
    <R> R read(String operation, long revision, Function<KVGrpc.KVBlockingStub, R> call) {
        for (int attempt = 1; ; attempt++) {
            try {
                return times.timed(operation, () -> call.apply(ready(kv)));
            } catch (StatusRuntimeException e) {
                var failure = failure(e, revision);
                if (attempt == READ_ATTEMPTS || !isConnectionLost(failure, e)) {
                    throw failure;
                }
            }
        }
    }

    <R> R write(String operation, Function<KVGrpc.KVBlockingStub, R> call) {
        try {
            return times.timed(operation, () -> call.apply(ready(kv)));
        } catch (StatusRuntimeException e) {
            throw failure(e, 0);
        }
    }

    <R> R lease(Function<LeaseGrpc.LeaseBlockingStub, R> call) {
        try {
            return call.apply(ready(lease));
        } catch (StatusRuntimeException e) {
            throw failure(e, 0);
        }
    }

    /**
     * Returns the size of the connected member's database, or NaN. Does not wait for a connection.
     */
    double databaseBytes() {
        try {
            return maintenance
                    .withDeadlineAfter(STATUS_DEADLINE)
                    .status(StatusRequest.getDefaultInstance())
                    .getDbSize();
        } catch (StatusRuntimeException e) {
            return Double.NaN;
        }
    }

    private StoreException failure(StatusRuntimeException cause, long revision) {
        reconnection.onFailure(cause);
        return EtcdErrorMapper.of(cause, revision);
    }

    private <S extends AbstractStub<S>> S ready(S stub) {
        var bounded = stub.withDeadlineAfter(deadline);
        return reconnection.shouldWaitForReady() ? bounded.withWaitForReady() : bounded;
    }

    private static boolean isConnectionLost(StoreException failure, StatusRuntimeException cause) {
        return failure.reason() == StoreException.Reason.UNAVAILABLE
                && cause.getStatus().getCode() == Status.Code.UNAVAILABLE;
    }
}
