package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.server.authentication.AccessListeners;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.authentication.CredentialAuthenticator;
import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.CpuQuota;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * An engine and its handler chain, on a store that the caller provides. It has no transport: pass
 * an entry to an {@code InProcessAdapter} or an {@code HttpListener}.
 */
public final class InMemoryApiServer implements AutoCloseable {

    /** The user that a trusted client is unless it sends a token or impersonates another. */
    public static final User ADMINISTRATOR =
            User.of("kubernetes-admin", User.MASTERS_GROUP, User.AUTHENTICATED_GROUP);

    /** The issuer of ServiceAccount tokens, unless the settings have keys. */
    public static final String ISSUER = "https://kubernetes.default.svc.cluster.local";

    private static final Duration READY_TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(1));
    private static final long READY_POLL_NANOS = 100_000;

    private final ApiServer engine;
    private final HandlerChain chain;
    private final AccessListeners listeners;
    private final TokenAuthenticator tokens;
    private final InMemoryServerSettings settings;

    /**
     * Starts the server and waits until it is ready. The caller closes the store and the webhook
     * client.
     */
    public InMemoryApiServer(
            InMemoryServerSettings settings, KeyValueStore store, WebhookCaller webhooks) {
        this(
                settings,
                store,
                ValueTransformer.PLAIN,
                webhooks,
                new DeferredMeters(null),
                AccessControl.STANDARD);
    }

    /**
     * Like the other constructor.
     *
     * @param transformer encrypts objects before they are stored
     */
    public InMemoryApiServer(
            InMemoryServerSettings settings,
            KeyValueStore store,
            ValueTransformer transformer,
            WebhookCaller webhooks,
            DeferredMeters meters,
            AccessControl access) {
        this.settings = settings;
        // Generates the token keys while the built-in kinds load. Each step takes about a tenth of
        // the first cluster's startup time in a JVM.
        var given = settings.serviceAccounts();
        var keys =
                given == null
                        ? CompletableFuture.supplyAsync(InMemoryApiServer::generateKeys)
                        : CompletableFuture.completedFuture(given);
        BuiltInKinds.kinds(settings.apis().release());
        engine =
                ApiServer.start(
                        config(
                                settings,
                                new ApiServerConfig.Storage(store, transformer),
                                webhooks,
                                new ApiServerConfig.Security(
                                        keys.join(), access.sessions(), access.authorizer())));
        listeners = new AccessListeners(settings.plugins());
        tokens =
                TokenAuthenticators.union(
                        Stream.concat(access.sessions().stream(), Stream.of(engine.tokens()))
                                .toList());
        chain =
                new HandlerChain(
                        () -> engine,
                        settings.apis().release(),
                        RequestLimits.DEFAULT,
                        new RequestMetrics(meters, null),
                        new ChainPorts(
                                access.publicPaths(),
                                settings.auditor(),
                                this::promote,
                                listeners,
                                RequestFilter.NONE,
                                Map.of()));
        awaitReadiness();
    }

    private static ApiServerConfig config(
            InMemoryServerSettings settings,
            ApiServerConfig.Storage storage,
            WebhookCaller webhooks,
            ApiServerConfig.Security security) {
        return new ApiServerConfig(
                storage,
                new ApiServerConfig.Network(
                        settings.serviceCidr(), settings.address(), settings.port(), true),
                security,
                new ApiServerConfig.Backends(
                        webhooks,
                        KubeletStatsReader.NONE,
                        ComponentHealthReader.NONE,
                        settings.extensions()),
                new ApiServerConfig.Features(
                        settings.apis(), settings.admission(), settings.plugins()),
                ApiServerConfig.Instance.EMBEDDED,
                settings.clock(),
                new SecureRandom());
    }

    private static ServiceAccountKeys generateKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            var pair = generator.generateKeyPair();
            return new ServiceAccountKeys(pair.getPrivate(), pair.getPublic(), ISSUER);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JDK does not support EC keys", impossible);
        }
    }

    private void awaitReadiness() {
        var deadline = Deadline.in(READY_TIMEOUT);
        while (!engine.readiness().stream().allMatch(HealthCheck::passed)) {
            if (deadline.isExpired()) {
                throw new IllegalStateException("not ready in time: " + engine.readiness());
            }
            LockSupport.parkNanos(READY_POLL_NANOS);
        }
    }

    /**
     * Returns the entry for a trusted client, which is this user unless it sends a token or
     * impersonates.
     */
    public HandlerChain.Entry as(User user) {
        return chain.entry(
                new CredentialAuthenticator(CertificateAuthenticator.NONE, tokens, listeners)
                        .orElse(user));
    }

    /**
     * Returns the entry for untrusted clients, which present a certificate or a token.
     *
     * @param anonymous whether requests without credentials proceed as {@code system:anonymous}
     */
    public HandlerChain.Entry authenticating(
            CertificateAuthenticator certificates, boolean anonymous) {
        return chain.entry(
                new CredentialAuthenticator(certificates, tokens, listeners)
                        .orAnonymous(path -> anonymous));
    }

    public InMemoryServerSettings settings() {
        return settings;
    }

    /** Makes an authenticated user an administrator if RBAC is off. */
    private User promote(User user) {
        if (settings.rbac()
                || user.name().equals(User.ANONYMOUS)
                || user.groups().contains(User.MASTERS_GROUP)) {
            return user;
        }
        var groups = Stream.concat(user.groups().stream(), Stream.of(User.MASTERS_GROUP)).toList();
        return new User(user.name(), user.uid(), groups, user.extra());
    }

    /**
     * Sends a request as the administrator, without a client. It is for a cluster's own setup.
     *
     * @throws ApiException if the request fails
     */
    public ApiResponse send(String method, String path, String contentType, String body) {
        return serve(request(method, path, QueryParameters.NONE, contentType, body));
    }

    /** Returns a request of the administrator, for {@link #serve}. */
    public static ApiRequest request(
            String method, String path, QueryParameters query, String contentType, String body) {
        return new ApiRequest(
                method,
                RequestInfoFactory.parse(method, path, query),
                query,
                "*/*",
                contentType,
                "",
                ADMINISTRATOR,
                () -> body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Executes a request without authorizing it.
     *
     * @throws ApiException if the request fails
     */
    public ApiResponse serve(ApiRequest request) {
        return engine.serve(request);
    }

    @Override
    public void close() {
        chain.close();
        engine.close();
    }
}
