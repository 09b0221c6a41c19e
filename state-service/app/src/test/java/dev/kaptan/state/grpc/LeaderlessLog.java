package dev.kaptan.state.grpc;

import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedStateMachine;

import java.util.concurrent.CompletableFuture;

/**
 * A log that can report that it has no leader. It keeps accepting entries so that a test can
 * observe them.
 */
final class LeaderlessLog<R> implements ReplicatedLog<R> {

    private final InMemoryLog<R> log;
    private volatile boolean lost;

    LeaderlessLog(ReplicatedStateMachine<R> host) {
        log = new InMemoryLog<>(host, new InMemoryLog.SimulatedDisk());
    }

    void loseLeader() {
        lost = true;
    }

    void restoreLeader() {
        lost = false;
    }

    @Override
    public LogStatus status() {
        var status = log.status();
        return lost
                ? new LogStatus(
                        status.clusterId(),
                        status.self(),
                        0,
                        status.term(),
                        status.appliedIndex(),
                        status.members())
                : status;
    }

    @Override
    public R append(byte[] entry) {
        return log.append(entry);
    }

    @Override
    public CompletableFuture<R> submit(byte[] entry) {
        return log.submit(entry);
    }

    @Override
    public byte[] queryLeader(byte[] request) {
        return log.queryLeader(request);
    }

    @Override
    public void barrier() {
        log.barrier();
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        return log.submitBarrier();
    }

    @Override
    public void snapshot() {
        log.snapshot();
    }

    @Override
    public boolean isOperational() {
        return log.isOperational();
    }

    @Override
    public MembershipOperations membership() {
        return log.membership();
    }

    @Override
    public long term() {
        return log.term();
    }

    @Override
    public boolean isSingleMember() {
        return log.isSingleMember();
    }

    @Override
    public void close() {
        log.close();
    }
}
