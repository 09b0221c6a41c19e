package dev.kaptan.robustness.contract;

import static dev.kaptan.robustness.contract.StoreFixture.putOf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.etcd.api.AlarmMember;
import dev.kaptan.etcd.api.AlarmRequest;
import dev.kaptan.etcd.api.AlarmResponse;
import dev.kaptan.etcd.api.AlarmType;
import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.etcd.api.TxnRequest;

import io.grpc.Status;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests the behavior of a store over its quota, by raising the alarm manually. */
abstract class AlarmContract extends ContractSupport {

    private static final long MEMBER = 4711;

    @Test
    void allowsReadsAndDeletesButRejectsNewDataWithoutSpace() {
        store().put(key("a"), "1");
        var raised = alarm(AlarmRequest.AlarmAction.ACTIVATE, AlarmType.NOSPACE);
        assertThat(raised.getAlarmsList())
                .containsExactly(
                        AlarmMember.newBuilder()
                                .setMemberID(MEMBER)
                                .setAlarm(AlarmType.NOSPACE)
                                .build());
        try {
            assertThat(alarm(AlarmRequest.AlarmAction.GET, AlarmType.NONE).getAlarmsList())
                    .isEqualTo(raised.getAlarmsList());
            assertThat(status()).singleElement().asString().contains("alarm:NOSPACE");
            assertFull(() -> store().put(key("b"), "1"));
            assertFull(() -> store().kv().txn(putTxn().build()));
            assertFull(() -> store().leases().leaseGrant(leaseGrant()));
            assertThat(store().kv().txn(compareTxn()).getSucceeded()).isTrue();
            assertThat(store().has(key("a"))).isTrue();
            store().delete(key("a"));
            assertThat(store().has(key("a"))).isFalse();
        } finally {
            alarm(AlarmRequest.AlarmAction.DEACTIVATE, AlarmType.NOSPACE);
        }
        store().put(key("b"), "1");
        assertThat(status()).isEmpty();
    }

    private TxnRequest.Builder putTxn() {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(key("b"), "1")));
    }

    private TxnRequest compareTxn() {
        var version =
                Compare.newBuilder()
                        .setKey(StoreFixture.bytes(key("a")))
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setVersion(1);
        return TxnRequest.newBuilder().addCompare(version).build();
    }

    private static LeaseGrantRequest leaseGrant() {
        return LeaseGrantRequest.newBuilder().setTTL(60).build();
    }

    private Iterable<String> status() {
        return store().maintenance().status(StatusRequest.getDefaultInstance()).getErrorsList();
    }

    private AlarmResponse alarm(AlarmRequest.AlarmAction action, AlarmType type) {
        return store().maintenance()
                .alarm(
                        AlarmRequest.newBuilder()
                                .setAction(action)
                                .setAlarm(type)
                                .setMemberID(MEMBER)
                                .build());
    }

    private static void assertFull(ThrowingCallable call) {
        assertRejected(
                call, Status.Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded");
    }
}
