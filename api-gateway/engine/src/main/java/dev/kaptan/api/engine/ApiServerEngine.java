package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.certificate.Pkcs10Validator;
import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.authentication.token.BootstrapTokenAuthenticator;
import dev.kaptan.api.engine.authentication.token.ServiceAccountTokenService;
import dev.kaptan.api.engine.authentication.token.TokenKeys;
import dev.kaptan.api.engine.authorization.AddedAuthorizers;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.authorization.node.NodeAuthorizer;
import dev.kaptan.api.engine.authorization.rbac.RbacAuthorizer;
import dev.kaptan.api.engine.bootstrap.BootstrapTaskScheduler;
import dev.kaptan.api.engine.bootstrap.ClusterBootstrap;
import dev.kaptan.api.engine.bootstrap.IdentityLease;
import dev.kaptan.api.engine.bootstrap.StartupSteps;
import dev.kaptan.api.engine.endpoints.discovery.DebugEndpoints;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheckRunner;
import dev.kaptan.api.engine.endpoints.discovery.NonResourceHandler;
import dev.kaptan.api.engine.endpoints.discovery.OidcDiscoveryHandler;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowRulesCache;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.explain.AccessExplainer;
import dev.kaptan.api.engine.extension.aggregation.ApiAggregator;
import dev.kaptan.api.engine.extension.crd.CrdController;
import dev.kaptan.api.engine.extension.crd.CrdConverterFactory;
import dev.kaptan.api.engine.extension.metrics.MetricsApi;
import dev.kaptan.api.engine.extension.metrics.MetricsKinds;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.componentstatus.ComponentStatusHandler;
import dev.kaptan.api.engine.rest.read.GetHandler;
import dev.kaptan.api.engine.rest.read.ListHandler;
import dev.kaptan.api.engine.rest.read.WatchHandler;
import dev.kaptan.api.engine.rest.review.ReviewHandler;
import dev.kaptan.api.engine.rest.service.ServiceAllocator;
import dev.kaptan.api.engine.rest.service.ServiceAllocator.NodePortRange;
import dev.kaptan.api.engine.rest.service.ServiceIpRange;
import dev.kaptan.api.engine.rest.subresource.BindingSubresource;
import dev.kaptan.api.engine.rest.subresource.ConnectAdmission;
import dev.kaptan.api.engine.rest.subresource.EvictionSubresource;
import dev.kaptan.api.engine.rest.subresource.FinalizeSubresource;
import dev.kaptan.api.engine.rest.subresource.PodStreamResolver;
import dev.kaptan.api.engine.rest.subresource.ProxySubresource;
import dev.kaptan.api.engine.rest.subresource.ScaleSubresource;
import dev.kaptan.api.engine.rest.subresource.SubresourceDispatcher;
import dev.kaptan.api.engine.rest.subresource.TokenSubresource;
import dev.kaptan.api.engine.rest.write.CreateHandler;
import dev.kaptan.api.engine.rest.write.DeleteCollectionHandler;
import dev.kaptan.api.engine.rest.write.DeleteHandler;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.PatchHandler;
import dev.kaptan.api.engine.rest.write.UpdateHandler;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.builtin.cluster.CertificateSigningRequestStrategy;
import dev.kaptan.api.model.builtin.extension.CrdStrategy;
import dev.kaptan.api.model.custom.CrdValidator;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.CelValidationRuleCompiler;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Wires the parts of the API server together. Each part is documented in its own package. */
final class ApiServerEngine implements ApiServer {

    private static final int RETRY_AFTER_SECONDS = 1;

    private final ResourceRegistry registry;

    /** The built-in resources, which never change. The fields below are built from them. */
    private final ServedResources resources;

    private final DisabledKinds disabledKinds;
    private final HealthCheckRunner health;
    private final NonResourceHandler documents;
    private final WatchHandler watches;
    private final ResourceRequestDispatcher requests;
    private final RbacAuthorizer roles;
    private final Authorizer authorizer;
    private final FlowRulesCache flows;
    private final ServiceAccountTokenService tokens;
    private final TokenAuthenticator ownTokens;
    private final OidcDiscoveryHandler issuer;

    private final ServiceAllocator services;
    private final ClusterBootstrap bootstrap;
    private final Runnable identity;
    private @Nullable BootstrapTaskScheduler restorer;
    private final CrdController crds;
    private final ApiAggregator aggregation;
    private final ApiServerConfig config;

    /** Whether all bootstrap objects have been created. */
    private volatile boolean serving;

    private ApiServerEngine(ApiServerConfig config) {
        this.config = config;
        this.registry =
                new ResourceRegistry(
                        builtInKinds(config.features().apis()),
                        config.storage().store(),
                        config.storage().transformer());
        this.resources = registry.current();
        this.disabledKinds = new DisabledKinds(resources.kinds(), config.features().apis());
        this.health =
                new HealthCheckRunner(
                        config.storage().store(),
                        config.storage().transformer(),
                        resources::unsynced);
        this.roles = new RbacAuthorizer(resources);
        this.flows = new FlowRulesCache(resources);
        var nodes = new NodeAuthorizer(resources, request -> roles.allows("system:node", request));
        this.authorizer =
                config.security()
                        .authorizer()
                        .create(nodes, roles, AddedAuthorizers.of(config.features().plugins()));
        var keys = config.security().serviceAccounts();
        var tokenKeys = new TokenKeys(keys.signing(), keys.verification());
        this.tokens =
                new ServiceAccountTokenService(resources, tokenKeys, keys.issuer(), config.clock());
        this.ownTokens =
                TokenAuthenticators.union(
                        List.of(
                                withServerAudience(
                                        new BootstrapTokenAuthenticator(resources, config.clock())),
                                tokens,
                                withServerAudience(
                                        TokenAuthenticators.added(config.features().plugins()))));
        this.issuer = new OidcDiscoveryHandler(tokenKeys, keys.issuer());
        var ranges = ServiceIpRange.parse(config.network().serviceCidr());
        this.services = services(config, resources, ranges);
        var admission =
                new AdmissionChainFactory(config, registry, authorizer, roles)
                        .create(() -> serving, this::isCrdTerminating);
        var pipeline =
                new WritePipeline(
                        config.features().apis().release(),
                        new PermissionChecker(authorizer),
                        admission,
                        services,
                        config.clock(),
                        config.random());
        var deletion = new ObjectDeleter(admission, services, config.clock());
        this.watches = new WatchHandler(config.clock(), config.random());
        this.requests = requests(pipeline, deletion, admission);
        this.bootstrap =
                new ClusterBootstrap(
                        resources,
                        pipeline,
                        config.storage().store(),
                        ranges,
                        config.network().advertiseAddress(),
                        config.network().advertisePort(),
                        config.network().hostLocal(),
                        config.features().plugins(),
                        config.clock());
        String host = config.instance().hostName();
        this.identity =
                host == null
                        ? () -> {}
                        : new IdentityLease(
                                resources,
                                pipeline,
                                deletion,
                                host,
                                config.clock(),
                                config.random());
        this.aggregation =
                new ApiAggregator(
                        registry,
                        pipeline,
                        deletion,
                        config.backends().extensions().caller(),
                        config.clock());
        this.documents =
                new NonResourceHandler(
                        () -> disabledKinds.removeFrom(registry.current().kinds()),
                        aggregation::versions,
                        health,
                        new DebugEndpoints(
                                resources.kinds().release(), config.flags(), config.clock()),
                        IpAddress.withPort(
                                config.network().advertiseAddress(),
                                config.network().advertisePort()));
        this.crds =
                CrdController.of(
                        registry,
                        pipeline,
                        deletion,
                        new CelValidationRuleCompiler(config.features().apis().release()),
                        new CrdConverterFactory(
                                new WebhookEndpointResolver(
                                        resources, config.backends().webhooks(), config.random()),
                                config.backends().webhooks(),
                                config.random()),
                        config.clock());
    }

    /**
     * Adds CEL rule validation to CRDs and signature verification to CertificateSigningRequests,
     * which the model module cannot do itself.
     */
    private static Kinds builtInKinds(ServedApis apis) {
        KubernetesRelease release = apis.release();
        var rules = new CelValidationRuleCompiler(release);
        var crds = new CrdStrategy(new CrdValidator(rules), release);
        var requests = new CertificateSigningRequestStrategy(Pkcs10Validator::validate);
        var kinds = new ArrayList<Kind>();
        for (Kind kind : BuiltInKinds.kinds(release, apis.betas()).all()) {
            kinds.add(
                    switch (kind.strategy()) {
                        case CrdStrategy own -> kind.with(crds);
                        case CertificateSigningRequestStrategy own -> kind.with(requests);
                        default -> kind;
                    });
        }
        kinds.addAll(MetricsKinds.all(release, rules));
        return new Kinds(release, kinds);
    }

    static ApiServer start(ApiServerConfig config) {
        config.storage().store().currentRevision();
        var engine = new ApiServerEngine(config);
        try {
            engine.initialize();
            return engine;
        } catch (RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    private boolean isCrdTerminating(String name) {
        return crds.isTerminating(name);
    }

    private void initialize() {
        resources.warmUp();
        StartupSteps.run(
                () -> bootstrap.run(config.backends().extensions().authentication()),
                identity,
                services::repair,
                crds::start,
                aggregation::start);
        restorer =
                bootstrap.restore(
                        config.backends().extensions().authentication(),
                        services::repair,
                        identity);
        serving = true;
    }

    private static ServiceAllocator services(
            ApiServerConfig config, ServedResources resources, List<ServiceIpRange> ranges) {

        return new ServiceAllocator(
                config.storage().store(),
                resources,
                ranges,
                NodePortRange.DEFAULT,
                config.clock(),
                config.random());
    }

    private TokenAuthenticator withServerAudience(TokenAuthenticator agnostic) {
        return TokenAuthenticators.withAudience(tokens.issuer(), agnostic);
    }

    private ResourceRequestDispatcher requests(
            WritePipeline pipeline, ObjectDeleter deletion, AdmissionChain admission) {
        var encoder = new ResponseEncoder(config.clock());
        var authenticators = new ArrayList<>(List.of(ownTokens));
        config.security()
                .tokenAuthenticators()
                .forEach(each -> authenticators.add(withServerAudience(each)));
        return new ResourceRequestDispatcher(
                registry,
                new GetHandler(encoder),
                new ListHandler(encoder, config.clock()),
                watches,
                new CreateHandler(pipeline, encoder),
                new UpdateHandler(pipeline, encoder),
                new PatchHandler(pipeline, encoder, config.clock()),
                new DeleteHandler(deletion, encoder, resources.kinds().release(), authorizer),
                new DeleteCollectionHandler(deletion, encoder, resources.kinds().release()),
                subresources(pipeline, deletion, admission, encoder),
                new ReviewHandler(
                        authorizer,
                        roles,
                        TokenAuthenticators.union(authenticators),
                        resources.kinds().release(),
                        config.clock()),
                new MetricsApi(resources, config.backends().usage(), config.clock()),
                new ComponentStatusHandler(
                        health::storeFailure, config.backends().components(), encoder));
    }

    private SubresourceDispatcher subresources(
            WritePipeline pipeline,
            ObjectDeleter deletion,
            AdmissionChain admission,
            ResponseEncoder encoder) {
        return new SubresourceDispatcher(
                new ScaleSubresource(resources, pipeline, encoder, config.clock()),
                new BindingSubresource(resources, admission, pipeline, config.clock()),
                new EvictionSubresource(resources, admission, deletion, config.clock()),
                new FinalizeSubresource(pipeline, encoder),
                new TokenSubresource(resources, tokens, admission, config.clock(), config.random()),
                new ConnectAdmission(admission),
                new PodStreamResolver(resources, new PermissionChecker(authorizer)),
                new ProxySubresource(resources));
    }

    @Override
    public ApiResponse serve(ApiRequest request) {
        try {
            ApiResponse remote = aggregation.route(request.info());
            if (remote != null) {
                return remote;
            }
            disabledKinds.requireEnabled(request.info());
            awaitCrds(request.info());
            return request.info().resourceRequest()
                    ? requests.serve(request)
                    : serveNonResource(request);
        } catch (StoreException e) {
            throw storeFailure(request, e);
        } catch (ApiException e) {
            throw e.isUnknownPath()
                    ? ResourceRoutes.unknownPath(
                            request.info(), disabledKinds.removeFrom(resources.kinds()))
                    : e;
        }
    }

    /**
     * Waits until this server serves the requested CRD, or all CRDs for a discovery request. The
     * client may already have seen the CRD as Established on another server.
     */
    private void awaitCrds(RequestInfo info) {
        if (info.resourceRequest()) {
            if (registry.current().find(info.apiGroup(), info.apiVersion(), info.resource()) == null
                    && isCustomGroup(info.apiGroup())) {
                crds.awaitServed(info.resource() + "." + info.apiGroup());
            }
            return;
        }
        String[] parts = info.path().split("/", -1);
        if (parts.length > 1
                && parts[1].equals("apis")
                && (parts.length == 2 || parts[2].isEmpty() || isCustomGroup(parts[2]))) {
            crds.awaitAllServed();
        }
    }

    /** Returns whether a group could belong to a CRD: it contains a dot and is not built in. */
    private boolean isCustomGroup(String group) {
        return group.contains(".") && resources.kinds().versions(group).isEmpty();
    }

    private ApiResponse serveNonResource(ApiRequest request) {
        String path = request.info().path();
        if (path.equals(AccessExplainer.PATH)) {
            return new AccessExplainer(authorizer, roles, registry, requests::serve).serve(request);
        }
        return OidcDiscoveryHandler.handles(path) ? issuer.serve(path) : documents.serve(request);
    }

    /** Converts a store failure into the client's error. For a write, the outcome is unknown. */
    private static ApiException storeFailure(ApiRequest request, StoreException e) {
        var info = request.info();
        return switch (e.reason()) {
            case UNAVAILABLE ->
                    ApiException.serverTimeout(
                            info.apiGroup(), info.resource(), info.verb(), RETRY_AFTER_SECONDS);
            case COMPACTED -> ApiException.expired(String.valueOf(e.getMessage()));
            case REJECTED -> ApiException.unclassified(String.valueOf(e.getMessage()));
        };
    }

    /** Returns the registry of served resources. Changes take effect with the next request. */
    ResourceRegistry registry() {
        return registry;
    }

    @Override
    public Authorizer authorizer() {
        return authorizer;
    }

    @Override
    public FlowControlRules flowRules() {
        return flows.rules();
    }

    @Override
    public TokenAuthenticator tokens() {
        return ownTokens;
    }

    @Override
    public List<HealthCheck> readiness() {
        return health.of(check -> true);
    }

    @Override
    public void announceShutdown() {
        health.announceShutdown();
    }

    @Override
    public void endWatches() {
        watches.endAll();
    }

    @Override
    public void close() {
        if (restorer != null) {
            restorer.close();
        }
        aggregation.close();
        crds.close();
        registry.close();
    }
}
