package dev.kaptan.service.http;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingLong;

import com.sun.management.UnixOperatingSystemMXBean;

import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the memory and file descriptors of connections that have no authenticated request in
 * progress (ADR 114). Above the limit, the client that holds the most loses its oldest and largest
 * connections, so a new client is always accepted. Thread-safe.
 */
public final class ConnectionBudget {

    /** About what an idle TLS connection takes. */
    public static final int CONNECTION_BYTES = 16 * 1024;

    /** What a handshake and ordinary headers need. {@link #CONNECTION_BYTES} covers them. */
    private static final int INCLUDED_BYTES = 8 * 1024;

    /** The largest request head that any listener accepts. Further bytes are not retained. */
    private static final int MAX_HEAD_BYTES = 1 << 20;

    /** Many short header fields take much more memory than their text. */
    private static final int PARSED_BYTES_EACH = 16;

    /** A parser keeps its buffer, which grows by doubling, for the next request. */
    private static final int RETAINED_BYTES_EACH = 2;

    /** Below this, the limit is not read, because that would load JMX during the start. */
    private static final long MIN_LIMIT = 64L * CONNECTION_BYTES;

    /** The budget that all listeners of this process share. */
    public static final ConnectionBudget PROCESS = new ConnectionBudget(() -> ProcessLimit.BYTES);

    private static final class ProcessLimit {
        static final long BYTES =
                Math.min(Runtime.getRuntime().maxMemory() / CONNECTION_BYTES, fileLimit())
                        / 8
                        * CONNECTION_BYTES;
    }

    private final LongSupplier limit;
    private final Supplier<ClientKeys> keys;
    private final AtomicLong used = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    /** Tells the clients of listeners apart. */
    public interface ClientKeys {

        /** Returns an object that is equal for the connections that count as one client's. */
        Object of(SocketAddress local, SocketAddress remote);
    }

    /**
     * Creates a budget whose clients are an address on one listener.
     *
     * @param limit in bytes
     */
    public ConnectionBudget(LongSupplier limit) {
        this(limit, () -> ConnectionBudget::byAddress);
    }

    /**
     * @param limit in bytes
     * @param keys called once for each round of evictions, so it may be slow
     */
    public ConnectionBudget(LongSupplier limit, Supplier<ClientKeys> keys) {
        this.limit = limit;
        this.keys = keys;
    }

    private static Object byAddress(SocketAddress local, SocketAddress remote) {
        return List.of(local, remote instanceof InetSocketAddress ip ? ip.getAddress() : remote);
    }

    /** Returns how many file descriptors this process may have. */
    public static long fileLimit() {
        return ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /**
     * Counts a connection until its account is closed.
     *
     * @param idleBytes {@link #CONNECTION_BYTES}, or 0 if the listener limits their number itself
     * @param evict closes the connection without blocking; any thread may call it
     */
    public Account open(SocketAddress local, SocketAddress remote, int idleBytes, Runnable evict) {
        var account = new Account(local, remote, idleBytes, evict);
        accounts.add(account);
        account.onReceived(0);
        return account;
    }

    long used() {
        return used.get();
    }

    private boolean isExceeded() {
        return used.get() > MIN_LIMIT && used.get() > limit.getAsLong();
    }

    private void enforce() {
        if (isExceeded()) {
            evictSome();
        }
    }

    private record Candidate(Account account, long bytes, double byteNanos) {}

    /** The connections that have the same one of the {@link ClientKeys}. */
    private static final class Client {
        final PriorityQueue<Candidate> connections =
                new PriorityQueue<>(comparingDouble(Candidate::byteNanos).reversed());
        long bytes;
    }

    /** Frees an eighth of the budget, so that the next connections need no scan. */
    private synchronized void evictSome() {
        if (!isExceeded()) {
            return;
        }
        var clients = largestClientsFirst();
        while (used.get() > limit.getAsLong() / 8 * 7 && !clients.isEmpty()) {
            var client = clients.remove();
            var victim = client.connections.remove();
            if (victim.account().closeIfCounted()) {
                victim.account().evict.run();
            }
            client.bytes -= victim.bytes();
            if (!client.connections.isEmpty()) {
                clients.add(client);
            }
        }
    }

    private PriorityQueue<Client> largestClientsFirst() {
        var byKey = new HashMap<Object, Client>();
        var key = keys.get();
        long now = System.nanoTime();
        for (var account : accounts) {
            var candidate = account.candidate(now);
            if (candidate.bytes() > 0) {
                var client =
                        byKey.computeIfAbsent(
                                key.of(account.local, account.remote), absent -> new Client());
                client.connections.add(candidate);
                client.bytes += candidate.bytes();
            }
        }
        var clients = new PriorityQueue<Client>(comparingLong(client -> -client.bytes));
        clients.addAll(byKey.values());
        return clients;
    }

    /** What one connection takes of the budget. */
    public final class Account implements AutoCloseable {

        private final SocketAddress local;
        private final SocketAddress remote;
        private final int idleBytes;
        private final Runnable evict;
        private long sinceNanos = System.nanoTime();
        private long received;
        private long largestHead;
        private long requestBytes;
        private int authenticatedRequests;
        private long counted;
        private volatile boolean open = true;

        private Account(SocketAddress local, SocketAddress remote, int idleBytes, Runnable evict) {
            this.local = local;
            this.remote = remote;
            this.idleBytes = idleBytes;
            this.evict = evict;
        }

        /** Counts bytes from the client, which may be part of a request head. */
        public void onReceived(int bytes) {
            synchronized (this) {
                if (authenticatedRequests > 0) {
                    return;
                }
                received = Math.min(received + bytes, MAX_HEAD_BYTES);
                update();
            }
            enforce();
        }

        /** Counts a request whose head is complete and takes so many bytes of memory. */
        public OpenRequest onRequest(long bytes) {
            synchronized (this) {
                largestHead = Math.max(largestHead, received);
                received = 0;
                requestBytes += bytes;
                update();
            }
            enforce();
            return new OpenRequest(this, bytes);
        }

        private void update() {
            long now =
                    !open || authenticatedRequests > 0
                            ? 0
                            : idleBytes
                                    + Math.max(0, received - INCLUDED_BYTES) * PARSED_BYTES_EACH
                                    + Math.max(0, largestHead - INCLUDED_BYTES)
                                            * RETAINED_BYTES_EACH
                                    + requestBytes;
            if (now != counted) {
                used.addAndGet(now - counted);
                counted = now;
            }
        }

        private synchronized Candidate candidate(long now) {
            return new Candidate(this, counted, (double) counted * (now - sinceNanos));
        }

        private synchronized boolean closeIfCounted() {
            if (counted == 0) {
                return false;
            }
            close();
            return true;
        }

        /** Returns false once the connection has been closed or evicted. */
        public boolean isOpen() {
            return open;
        }

        @Override
        public synchronized void close() {
            open = false;
            update();
            accounts.remove(this);
        }
    }

    /** A request in progress. Once it is authenticated, its connection is not counted. */
    public static final class OpenRequest {

        private final Account account;
        private long bytes;
        private boolean authenticated;
        private boolean ended;

        private OpenRequest(Account account, long bytes) {
            this.account = account;
            this.bytes = bytes;
        }

        public void markAuthenticated() {
            synchronized (account) {
                if (!authenticated && !ended) {
                    authenticated = true;
                    account.authenticatedRequests++;
                    account.received = 0;
                    release();
                }
            }
        }

        public void end() {
            synchronized (account) {
                if (authenticated && !ended) {
                    account.authenticatedRequests--;
                    account.sinceNanos = System.nanoTime();
                }
                ended = true;
                release();
            }
        }

        private void release() {
            account.requestBytes -= bytes;
            bytes = 0;
            account.update();
        }

        boolean isAbandoned() {
            return !account.isOpen();
        }
    }
}
