package dev.kaptan.state.log;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The contract that every {@link ReplicatedLog} must satisfy. */
public abstract class ReplicatedLogContract {

    protected RecordingStateMachine host = new RecordingStateMachine();
    protected ReplicatedLog<Integer> log;

    /** Opens the log on the test's storage, which starts empty and is kept across reopens. */
    protected abstract ReplicatedLog<Integer> open(RecordingStateMachine host) throws IOException;

    @BeforeEach
    void openFirst() throws IOException {
        log = open(host);
    }

    @AfterEach
    void closeLast() {
        log.close();
    }

    @Test
    void returnsTheStateMachinesResult() {
        assertThat(log.append(bytes("a"))).isZero();
        assertThat(log.append(bytes("b"))).isEqualTo(1);
        assertThat(host.entries()).containsExactly("a", "b");
    }

    @Test
    void preservesEachClientsOrderUnderConcurrency() throws Exception {
        var responses = new ArrayList<Future<List<Integer>>>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < 8; client++) {
                var name = "c" + client;
                responses.add(clients.submit(() -> appendMany(name)));
            }
        }
        for (int client = 0; client < 8; client++) {
            var name = "c" + client;
            assertThat(host.entries().stream().filter(each -> each.startsWith(name)))
                    .containsExactlyElementsOf(names(name));
            assertThat(responses.get(client).get())
                    .isEqualTo(names(name).stream().map(host.entries()::indexOf).toList());
        }
    }

    @Test
    void aRestartRestoresAllEntries() throws IOException {
        appendMany("a");
        reopen();
        assertThat(host.entries()).isEqualTo(names("a"));
        assertThat(log.append(bytes("b"))).isEqualTo(25);
    }

    @Test
    void aSnapshotReplacesTheEntriesBeforeIt() throws IOException {
        appendMany("a");
        log.snapshot();
        log.append(bytes("b"));
        reopen();
        assertThat(host.entries()).hasSize(26).startsWith("a0").endsWith("b");
        assertThat(host.applied()).isLessThan(25);
    }

    @Test
    void severalSnapshotsAndRestartsLoseNothing() throws IOException {
        var expected = new ArrayList<String>();
        for (int round = 0; round < 4; round++) {
            appendMany("r" + round);
            expected.addAll(names("r" + round));
            if (round % 2 == 0) {
                log.snapshot();
            }
            reopen();
            assertThat(host.entries()).isEqualTo(expected);
        }
    }

    @Test
    void aBarrierWaitsForAcknowledgedEntries() {
        log.append(bytes("a"));
        log.barrier();
        assertThat(host.entries()).containsExactly("a");
    }

    @Test
    void submitReturnsTheSameResultsAsAppend() throws Exception {
        var responses = new ArrayList<CompletableFuture<Integer>>();
        for (int i = 0; i < 25; i++) {
            responses.add(log.submit(bytes("a" + i)));
        }
        for (var response : responses) {
            int index = response.get(60, TimeUnit.SECONDS);
            assertThat(host.entries().get(index)).isEqualTo("a" + responses.indexOf(response));
        }
        log.submitBarrier().get(60, TimeUnit.SECONDS);
        assertThat(host.entries()).containsExactlyInAnyOrderElementsOf(names("a"));
        assertThat(log.isOperational()).isTrue();
    }

    @Test
    void reportsItsLeader() {
        log.append(bytes("a"));
        var status = log.status();
        assertThat(status.members()).extracting(LogStatus.Member::id).contains(status.leader());
        assertThat(status.members()).contains(status.self());
        assertThat(status.appliedIndex()).isPositive();
        assertThat(status.term()).isEqualTo(log.term()).isPositive();
    }

    @Test
    void rejectsAppendsOnceClosed() {
        log.close();
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> log.append(bytes("a")))
                .returns(ReplicatedLogException.Reason.STOPPED, ReplicatedLogException::reason);
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> log.submit(bytes("a")));
        assertThat(log.isOperational()).isFalse();
    }

    protected final void reopen() throws IOException {
        log.close();
        host = new RecordingStateMachine();
        log = open(host);
        log.barrier();
    }

    protected final List<Integer> appendMany(String name) {
        return names(name).stream().map(each -> log.append(bytes(each))).toList();
    }

    protected static List<String> names(String name) {
        var names = new ArrayList<String>();
        for (int i = 0; i < 25; i++) {
            names.add(name + i);
        }
        return names;
    }
}
