package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.server.ChainPorts;
import dev.kaptan.api.engine.server.HandlerChain;
import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.RequestLimits;
import dev.kaptan.api.engine.server.authentication.AccessListeners;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.identity.VerifiedStore;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.gateway.engine.AdvertiseAddressResolver;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.engine.HeapUsageMonitor;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.gateway.login.LoginFilter;
import dev.kaptan.gateway.security.AuthenticatorConfig;
import dev.kaptan.gateway.swagger.SwaggerUiFilter;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.gateway.trace.PodCapturingValueTransformer;
import dev.kaptan.gateway.trace.RequestTraceExporter;
import dev.kaptan.gateway.ui.LoginCodeHandler;
import dev.kaptan.gateway.ui.PlaintextFilter;
import dev.kaptan.gateway.ui.WebUiFilter;
import dev.kaptan.gateway.ui.WebUiSessions;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.HostName;
import dev.kaptan.service.tls.TlsContexts;

import io.micrometer.core.instrument.MeterRegistry;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * The HTTPS API server, wired in plain Java (ADR 92). {@link GatewayApplication} runs it as a
 * Spring Boot service, and a standalone cluster in its own process.
 */
public final class Gateway implements AutoCloseable {

    /** Creates the API engine. Tests replace it to use a different engine. */
    @FunctionalInterface
    interface EngineFactory {
        ApiServer start(ApiServerConfig config);
    }

    private final GatewayContext context;
    private final GatewayProperties properties;
    private final Cleanups cleanups;
    private final WebUiSessions sessions = new WebUiSessions(Clock.systemUTC(), new SecureRandom());
    private final GatewaySecurity security;
    private final EngineStarter engine;
    private final HttpsServer server;

    private Gateway(GatewayContext context, EngineFactory factory, Cleanups cleanups) {
        this.context = context;
        this.properties = context.properties();
        this.cleanups = cleanups;
        var metrics = GatewayMetrics.register(context.meters(), properties.release(), cleanups);
        security = new GatewaySecurity(properties, context.meters(), sessions, cleanups);
        var tls = security.serverTls();
        var tokens = security.tokens(context.providers());
        var backends = new GatewayBackends(properties, context.local().endpoints());
        var keys = keys(properties.serviceAccount());
        var values = security.storedValues();
        var store =
                new VerifiedStore(
                        context.store(),
                        values,
                        properties.storeIdFile(),
                        properties.store().location());
        cleanups.add(store::recordRevision);
        var config = engineConfig(store, values, tokens, keys, backends);
        engine =
                cleanups.own(
                        new EngineStarter(port -> {
                            store.verify();
                            return factory.start(config.apply(port));
                        }));
        var listeners = new AccessListeners(context.plugins());
        var authenticator =
                tokens.authenticator(engine, tls.clientAuthorities(), listeners, Clock.systemUTC());
        var requests =
                cleanups.own(handlerChain(metrics, keys, listeners))
                        .entry(authenticator)
                        .forwardingTo(backends.forwarder(metrics));
        context.local().connect(requests, engine);
        server =
                new HttpsServer(
                        properties,
                        TlsContexts.server(tls.identity(), tls.clientAuthorities()),
                        requests,
                        engine);
    }

    /** Wires a gateway, which listens once its {@link #server} is started. */
    static Gateway of(GatewayContext context, EngineFactory factory) {
        var cleanups = new Cleanups();
        try {
            return new Gateway(context, factory, cleanups);
        } catch (RuntimeException e) {
            cleanups.close();
            throw e;
        }
    }

    /**
     * Starts a gateway. Its engine starts in the background, once the store responds.
     *
     * @param stop receives the actions that stop it
     * @throws IllegalArgumentException if a file is invalid or the port is in use
     */
    public static void start(GatewayContext context, Cleanups stop) {
        var gateway = stop.own(of(context, ApiServer::start));
        gateway.server.start();
        stop.add(gateway.server::stop);
    }

    /**
     * Returns a client of the etcd endpoints that the properties name, which also compacts them.
     * The caller closes it.
     */
    public static KeyValueStore etcdStore(GatewayProperties properties, MeterRegistry meters) {
        var store = new EtcdStore(properties.store().etcd(), Clock.systemUTC(), meters);
        if (properties.store().compactionInterval().isPositive()) {
            store.compactEvery(properties.store().compactionInterval());
        }
        return store;
    }

    /** Reads all files now, so that an invalid one stops the start. The argument is the port. */
    private IntFunction<ApiServerConfig> engineConfig(
            KeyValueStore store,
            ValueTransformer values,
            AuthenticatorConfig tokens,
            ApiServerConfig.ServiceAccountKeys keys,
            GatewayBackends backends) {
        var access = new ApiServerConfig.Security(keys, tokens.all(), security.authorizer());
        var storage =
                new ApiServerConfig.Storage(
                        store,
                        context.traceEndpoint() == null
                                ? values
                                : new PodCapturingValueTransformer(values));
        var servers =
                new ApiServerConfig.Backends(
                        cleanups.own(new WebhookClient()),
                        backends.usage(),
                        backends.components(),
                        backends.aggregation());
        var features =
                new ApiServerConfig.Features(
                        ServedApis.all(properties.release()),
                        new AdmissionConfig(
                                properties.enabledAdmissionPlugins(),
                                properties.disabledAdmissionPlugins(),
                                properties.podSecurity().config()),
                        context.plugins());
        return port ->
                new ApiServerConfig(
                        storage,
                        network(port),
                        access,
                        servers,
                        features,
                        new ApiServerConfig.Instance(HostName.get(), GatewayFlags.of(properties)),
                        Clock.systemUTC(),
                        new SecureRandom());
    }

    private ApiServerConfig.Network network(int port) {
        var bridge = properties.bridgeAddress();
        var address =
                bridge != null
                        ? bridge
                        : AdvertiseAddressResolver.of(
                                properties.advertiseAddress(), properties.listen().address());
        return new ApiServerConfig.Network(properties.serviceCidr(), address, port, bridge != null);
    }

    private static ApiServerConfig.ServiceAccountKeys keys(GatewayProperties.ServiceAccount files) {
        return new ApiServerConfig.ServiceAccountKeys(
                PemFiles.privateKey(files.signingKey()),
                PemFiles.publicKey(files.publicKey()),
                files.issuer());
    }

    private HandlerChain handlerChain(
            RequestMetrics metrics,
            ApiServerConfig.ServiceAccountKeys keys,
            AccessListener listener) {
        var limits = properties.limits();
        var login =
                new LoginFilter(
                        properties.login(),
                        security::oidcProviders,
                        keys.signing(),
                        Clock.systemUTC());
        var webUi = new WebUiFilter(sessions);
        var plaintext = new PlaintextFilter();
        var swaggerUi = new SwaggerUiFilter();
        return new HandlerChain(
                engine,
                properties.release(),
                new RequestLimits(
                        limits.reading() + limits.mutating(),
                        limits.requests(),
                        new HeapUsageMonitor(limits.fullHeap())::isNearlyFull),
                metrics,
                new ChainPorts(
                        (exchange, api) ->
                                login.filter(
                                        exchange,
                                        ui ->
                                                webUi.filter(
                                                        ui,
                                                        other ->
                                                                swaggerUi.filter(
                                                                        other,
                                                                        rest ->
                                                                                plaintext.filter(
                                                                                        rest,
                                                                                        api)))),
                        security.auditor(),
                        UnaryOperator.identity(),
                        listener,
                        tracing(),
                        Map.of(LoginCodeHandler.PATH, new LoginCodeHandler(sessions)::serve)));
    }

    private RequestFilter tracing() {
        var endpoint = context.traceEndpoint();
        return endpoint == null
                ? RequestFilter.NONE
                : cleanups.own(new RequestTraceExporter(endpoint)).filter(Clock.systemUTC());
    }

    /** Returns what an administrator must be able to confirm after a start. */
    String describe() {
        var issuers = new ArrayList<>(List.of(properties.serviceAccount().issuer()));
        security.oidcProviders().forEach(provider -> issuers.add(provider.url()));
        return "Listening on port %d, with the token issuers %s and the plugins %s"
                .formatted(server.listener().port(), issuers, context.plugins());
    }

    EngineStarter engine() {
        return engine;
    }

    HttpsServer server() {
        return server;
    }

    /** Stops the engine. Stop the server first, so that its last requests are still audited. */
    @Override
    public void close() {
        cleanups.close();
    }
}
