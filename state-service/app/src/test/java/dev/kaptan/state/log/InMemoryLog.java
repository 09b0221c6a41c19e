package dev.kaptan.state.log;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/** A single-member log that keeps its entries in memory instead of on disk. */
public final class InMemoryLog<R> implements ReplicatedLog<R> {

    /** The state that survives a restart. */
    public static final class SimulatedDisk {
        private byte @Nullable [] snapshot;
        private long snapshotIndex;
        private final List<byte[]> entries = new ArrayList<>();
    }

    private static final LogStatus.Member SELF =
            new LogStatus.Member(1, "memory", "http://localhost:2380", List.of(), false);

    private final ReentrantLock lock = new ReentrantLock();
    private final ReplicatedStateMachine<R> host;
    private final SimulatedDisk disk;
    private volatile boolean closed;

    /** Restores the state machine from the simulated disk. */
    public InMemoryLog(ReplicatedStateMachine<R> host, SimulatedDisk disk) {
        this.host = host;
        this.disk = disk;
        if (disk.snapshot != null) {
            try {
                host.restore(new ByteArrayInputStream(disk.snapshot));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        disk.entries.forEach(host::apply);
    }

    @Override
    public R append(byte[] entry) {
        lock.lock();
        try {
            requireOpen();
            disk.entries.add(entry.clone());
            return host.apply(entry);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public CompletableFuture<R> submit(byte[] entry) {
        return CompletableFuture.completedFuture(append(entry));
    }

    @Override
    public void barrier() {
        requireOpen();
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        requireOpen();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void snapshot() {
        lock.lock();
        try {
            var bytes = new ByteArrayOutputStream();
            host.freeze().writeTo(bytes);
            disk.snapshot = bytes.toByteArray();
            disk.snapshotIndex += disk.entries.size();
            disk.entries.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public LogStatus status() {
        lock.lock();
        try {
            long index = disk.snapshotIndex + disk.entries.size();
            return new LogStatus(1, SELF, SELF.id(), 1, index, List.of(SELF));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isOperational() {
        return !closed;
    }

    @Override
    public MembershipOperations membership() {
        return MembershipOperations.fixed();
    }

    @Override
    public byte[] queryLeader(byte[] request) {
        requireOpen();
        return host.query(request);
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public boolean isSingleMember() {
        return true;
    }

    @Override
    public void close() {
        lock.lock();
        closed = true;
        lock.unlock();
    }

    private void requireOpen() {
        if (closed) {
            throw ReplicatedLogException.stopped(new IllegalStateException("closed"));
        }
    }
}
