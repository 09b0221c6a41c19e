package dev.kaptan.gateway.etcd;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Resolves a gRPC target to all configured etcd members, each with its own TLS server name. gRPC
 * stays with the first member that it reaches, so a failing member is moved to the end of the list.
 */
final class EtcdNameResolverProvider extends NameResolverProvider {

    static final String SCHEME = "etcd-members";

    private static final int PRIORITY = 5;

    /** How long a hanging DNS lookup for one member may delay the others. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

    /** The minimum time between member switches, so that concurrent failures cause one. */
    private static final Duration MIN_ROTATION_INTERVAL = Duration.ofSeconds(1);

    /** A blocking DNS resolver. */
    interface NameService {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    private record LookupResult(List<EquivalentAddressGroup> found, List<String> failures) {

        static LookupResult failed(String host) {
            return new LookupResult(List.of(), List.of(host));
        }
    }

    private final List<URI> uris;
    private final NameService names;
    private final Executor executor;

    /**
     * The index of the member to try first. This field and the next are guarded by {@code this}.
     */
    private int first;

    private long rotatedAtNanos = System.nanoTime() - MIN_ROTATION_INTERVAL.toNanos();

    EtcdNameResolverProvider(List<URI> uris, NameService names, Executor executor) {
        this.uris = uris;
        this.names = names;
        this.executor = executor;
    }

    /**
     * Makes the next resolution start with another member.
     *
     * @return false if there is no other member or the last rotation was too recent
     */
    synchronized boolean rotate() {
        long now = System.nanoTime();
        if (uris.size() == 1 || now - rotatedAtNanos < MIN_ROTATION_INTERVAL.toNanos()) {
            return false;
        }
        rotatedAtNanos = now;
        first = (first + 1) % uris.size();
        return true;
    }

    private synchronized List<URI> orderedMembers() {
        var rotated = new ArrayList<>(uris);
        Collections.rotate(rotated, -first);
        return rotated;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
        return Set.of(InetSocketAddress.class);
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return SCHEME.equals(target.getScheme()) ? new MemberResolver() : null;
    }

    /** Resolves the members' host names again whenever gRPC can reach none of them. */
    private final class MemberResolver extends NameResolver {
        private @Nullable Listener2 listener;

        @Override
        public String getServiceAuthority() {
            return "etcd";
        }

        @Override
        public void start(Listener2 listener) {
            this.listener = listener;
            refresh();
        }

        @Override
        public void refresh() {
            var current = listener;
            if (current != null) {
                executor.execute(() -> {
                    try {
                        resolveAll(current);
                    } catch (RejectedExecutionException closing) {
                        // The channel is closing, so the result is not needed.
                    }
                });
            }
        }

        /** Resolves all host names concurrently, because a lookup may take long to fail. */
        private void resolveAll(Listener2 listener) {
            var responses =
                    orderedMembers().stream().map(this::resolveAsync).toList().stream()
                            .map(CompletableFuture::join)
                            .toList();
            var found =
                    responses.stream()
                            .flatMap(lookupResult -> lookupResult.found().stream())
                            .toList();
            var failures =
                    responses.stream()
                            .flatMap(lookupResult -> lookupResult.failures().stream())
                            .toList();
            listener.onResult(
                    ResolutionResult.newBuilder()
                            .setAddressesOrError(
                                    found.isEmpty()
                                            ? StatusOr.fromStatus(unknown(failures))
                                            : StatusOr.fromValue(found))
                            .build());
        }

        private CompletableFuture<LookupResult> resolveAsync(URI uri) {
            return CompletableFuture.supplyAsync(() -> resolve(uri), executor)
                    .completeOnTimeout(
                            LookupResult.failed(uri.getHost()),
                            LOOKUP_TIMEOUT.toMillis(),
                            TimeUnit.MILLISECONDS);
        }

        private static Status unknown(List<String> failures) {
            return Status.UNAVAILABLE.withDescription("cannot resolve " + failures);
        }

        private LookupResult resolve(URI uri) {
            try {
                var found =
                        Arrays.stream(names.addresses(uri.getHost()))
                                .map(address -> group(address, uri))
                                .toList();
                return new LookupResult(found, List.of());
            } catch (UnknownHostException e) {
                return LookupResult.failed(uri.getHost());
            }
        }

        private static EquivalentAddressGroup group(InetAddress address, URI uri) {
            return new EquivalentAddressGroup(
                    new InetSocketAddress(address, uri.getPort()),
                    Attributes.newBuilder()
                            .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, uri.getAuthority())
                            .build());
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
