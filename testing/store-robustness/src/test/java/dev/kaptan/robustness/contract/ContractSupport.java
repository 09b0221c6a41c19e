package dev.kaptan.robustness.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kaptan.etcd.api.LeaseRevokeRequest;
import dev.kaptan.testing.Polling;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Base class for the parts of the store contract. Tests share one store, so each uses its own key
 * prefix.
 */
abstract class ContractSupport {

    private static final AtomicInteger COUNTER = new AtomicInteger();

    /** Unique per test, because JUnit creates an instance for each test. */
    final String prefix = "t" + COUNTER.incrementAndGet() + "/";

    abstract StoreFixture store();

    final String key(String name) {
        return prefix + name;
    }

    /**
     * Grants a lease that outlives all tests. An expiry would create a revision that other tests
     * would see.
     */
    final long longLease() {
        return store().grant(600);
    }

    final void revoke(long lease) {
        store().leases().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    static void assertRejected(ThrowingCallable call, Status.Code code, String text) {
        var failure = catchThrowableOfType(StatusRuntimeException.class, call);
        assertThat(failure).as("refusal with: " + text).isNotNull();
        assertThat(failure.getStatus().getDescription()).isEqualTo(text);
        assertThat(failure.getStatus().getCode()).isEqualTo(code);
    }

    /** Waits until the given number of keys have the prefix. */
    final void awaitKeys(String keyPrefix, int count) {
        Polling.await(keyPrefix).untilAsserted(() -> assertThat(keys(keyPrefix)).hasSize(count));
    }

    final List<String> keys(String keyPrefix) {
        return store().range(StoreFixture.prefixOf(keyPrefix)).getKvsList().stream()
                .map(each -> each.getKey().toStringUtf8())
                .toList();
    }
}
