package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.gateway.store.EtcdErrorMapper;

import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.module.ModuleDescriptor.Version;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Finds out whether etcd's progress notifications can be trusted. Before 3.4.31 and 3.5.13, they
 * may overtake events or never come. As in kube-apiserver, one such member decides for all.
 */
final class EtcdProgressSupport {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdProgressSupport.class);

    private final EtcdEndpoints endpoints;
    private final Executor executor;

    /** Null until a member has responded. */
    private volatile @Nullable Boolean trusted;

    EtcdProgressSupport(EtcdEndpoints endpoints, Executor executor) {
        this.endpoints = endpoints;
        this.executor = executor;
    }

    /** Asks the members, unless one has responded before. Returns false if none does. */
    synchronized boolean check() {
        if (trusted == null) {
            var requests =
                    endpoints.uris().stream()
                            .map(uri -> CompletableFuture.supplyAsync(() -> ask(uri), executor))
                            .toList();
            trusted =
                    requests.stream()
                            .flatMap(each -> each.join().stream())
                            .reduce(Boolean::logicalAnd)
                            .orElse(null);
        }
        return isTrusted();
    }

    /** Returns the result of {@link #check}, without waiting. */
    boolean isTrusted() {
        return Boolean.TRUE.equals(trusted);
    }

    private Optional<Boolean> ask(URI member) {
        var channel =
                ReconnectingChannel.of(
                                new EtcdEndpoints(List.of(member), endpoints.tls()), executor)
                        .channel();
        try {
            var version =
                    MaintenanceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(EtcdUnaryCallExecutor.STATUS_DEADLINE)
                            .status(StatusRequest.getDefaultInstance())
                            .getVersion();
            boolean reliable = isReliable(version);
            if (!reliable) {
                LOG.info(
                        "{} is etcd {}: watching all its keys, because it reports no reliable"
                                + " progress",
                        member,
                        version);
            }
            return Optional.of(reliable);
        } catch (StatusRuntimeException e) {
            LOG.debug("{} does not tell its version", member, e);
            return EtcdErrorMapper.of(e, 0).reason() == StoreException.Reason.UNAVAILABLE
                    ? Optional.empty()
                    : Optional.of(false);
        } finally {
            channel.shutdownNow();
        }
    }

    static boolean isReliable(String version) {
        try {
            var parsed = Version.parse(version);
            var firstFixed = parsed.compareTo(Version.parse("3.5.0-0")) < 0 ? "3.4.31" : "3.5.13";
            return parsed.compareTo(Version.parse(firstFixed)) >= 0;
        } catch (IllegalArgumentException notAVersion) {
            return false;
        }
    }
}
