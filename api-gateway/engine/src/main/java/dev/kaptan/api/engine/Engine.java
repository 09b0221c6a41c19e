package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.CertificateRequester;
import dev.kaptan.api.engine.admission.ClaimResize;
import dev.kaptan.api.engine.admission.DefaultIngressClass;
import dev.kaptan.api.engine.admission.DefaultStorageClass;
import dev.kaptan.api.engine.admission.DefaultTolerationSeconds;
import dev.kaptan.api.engine.admission.NamespaceLifecycle;
import dev.kaptan.api.engine.admission.NodeRestriction;
import dev.kaptan.api.engine.admission.OwnerReferencesPermission;
import dev.kaptan.api.engine.admission.PodResize;
import dev.kaptan.api.engine.admission.PodSecurityAdmission;
import dev.kaptan.api.engine.admission.PriorityAdmission;
import dev.kaptan.api.engine.admission.RuntimeClassAdmission;
import dev.kaptan.api.engine.admission.ServiceAccountAdmission;
import dev.kaptan.api.engine.admission.StorageObjectProtection;
import dev.kaptan.api.engine.admission.TaintNodesByCondition;
import dev.kaptan.api.engine.aggregation.Aggregation;
import dev.kaptan.api.engine.auth.TokenAuthenticator;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.Permissions;
import dev.kaptan.api.engine.authorization.UnionAuthorizer;
import dev.kaptan.api.engine.bootstrap.Bootstrap;
import dev.kaptan.api.engine.bootstrap.Restorer;
import dev.kaptan.api.engine.certificate.CertificateApproval;
import dev.kaptan.api.engine.certificate.CertificateSigning;
import dev.kaptan.api.engine.certificate.CertificateSubjectRestriction;
import dev.kaptan.api.engine.certificate.ConditionTimes;
import dev.kaptan.api.engine.certificate.SignedRequest;
import dev.kaptan.api.engine.component.ComponentStatuses;
import dev.kaptan.api.engine.custom.DefinitionFollower;
import dev.kaptan.api.engine.custom.TerminatingDefinitions;
import dev.kaptan.api.engine.custom.Webhooks;
import dev.kaptan.api.engine.device.DeviceRules;
import dev.kaptan.api.engine.discovery.HealthCheck;
import dev.kaptan.api.engine.discovery.HealthChecks;
import dev.kaptan.api.engine.discovery.ServerDocuments;
import dev.kaptan.api.engine.flow.FlowObjects;
import dev.kaptan.api.engine.flow.FlowRules;
import dev.kaptan.api.engine.hook.HookCaller;
import dev.kaptan.api.engine.hook.MutatingWebhooks;
import dev.kaptan.api.engine.hook.ValidatingWebhooks;
import dev.kaptan.api.engine.limits.LimitRanger;
import dev.kaptan.api.engine.metrics.MetricsApi;
import dev.kaptan.api.engine.metrics.MetricsKinds;
import dev.kaptan.api.engine.node.NodeAuthorizer;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.policy.MutationAdmission;
import dev.kaptan.api.engine.policy.PolicyAdmission;
import dev.kaptan.api.engine.quota.QuotaAdmission;
import dev.kaptan.api.engine.rbac.RbacAuthorizer;
import dev.kaptan.api.engine.rbac.RoleEscalation;
import dev.kaptan.api.engine.read.GetVerb;
import dev.kaptan.api.engine.read.ListVerb;
import dev.kaptan.api.engine.read.WatchVerb;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.request.RequestInfo;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.review.Reviews;
import dev.kaptan.api.engine.service.AddressRange;
import dev.kaptan.api.engine.service.ServiceAllocator;
import dev.kaptan.api.engine.service.ServiceAllocator.PortSpan;
import dev.kaptan.api.engine.store.StoreException;
import dev.kaptan.api.engine.subresource.BindingSubresource;
import dev.kaptan.api.engine.subresource.Connections;
import dev.kaptan.api.engine.subresource.EvictionSubresource;
import dev.kaptan.api.engine.subresource.FinalizeSubresource;
import dev.kaptan.api.engine.subresource.PodStreams;
import dev.kaptan.api.engine.subresource.ProxySubresource;
import dev.kaptan.api.engine.subresource.ScaleSubresource;
import dev.kaptan.api.engine.subresource.Subresources;
import dev.kaptan.api.engine.subresource.TokenSubresource;
import dev.kaptan.api.engine.token.BootstrapTokens;
import dev.kaptan.api.engine.token.IssuerDocuments;
import dev.kaptan.api.engine.token.ServiceAccountTokens;
import dev.kaptan.api.engine.token.TokenKeys;
import dev.kaptan.api.engine.webhook.WebhookAddresses;
import dev.kaptan.api.engine.why.AccessExplainer;
import dev.kaptan.api.engine.write.CreateVerb;
import dev.kaptan.api.engine.write.DeleteCollectionVerb;
import dev.kaptan.api.engine.write.DeleteVerb;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.PatchVerb;
import dev.kaptan.api.engine.write.UpdateVerb;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.builtin.cluster.CertificateSigningRequestStrategy;
import dev.kaptan.api.model.builtin.extension.DefinitionStrategy;
import dev.kaptan.api.model.custom.DefinitionRules;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.rule.RuleCompiler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.CustomResourceRules;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The parts put together; what each does stands in its package. */
final class Engine implements ApiServer {

    private static final int RETRY_AFTER_SECONDS = 1;

    private static final RuleCompiler RULES = new CustomResourceRules();

    private final ResourceRegistry registry;

    /** Those of every cluster, which the parts below rely on; they never change. */
    private final Resources resources;

    private final HealthChecks health;
    private final ServerDocuments documents;
    private final WatchVerb watches;
    private final ResourceRequests requests;
    private final RbacAuthorizer roles;
    private final Authorizer authorizer;
    private final FlowObjects flows;
    private final ServiceAccountTokens tokens;
    private final TokenAuthenticator ownTokens;
    private final IssuerDocuments issuer;
    private final AddressRange range;
    private final ServiceAllocator services;
    private final Bootstrap bootstrap;
    private @Nullable Restorer restorer;
    private final DefinitionFollower definitions;
    private final Aggregation aggregation;
    private final ApiServerConfig config;

    /** Whether everything is there that a cluster has from the start. */
    private volatile boolean serving;

    private Engine(ApiServerConfig config) {
        this.config = config;
        this.registry = new ResourceRegistry(builtInKinds(), config.store(), config.storedValues());
        this.resources = registry.current();
        this.health = new HealthChecks(config.store(), config.storedValues(), resources::cold);
        this.roles = new RbacAuthorizer(resources);
        this.flows = new FlowObjects(resources);
        var nodes = new NodeAuthorizer(resources, request -> roles.allows("system:node", request));
        this.authorizer = new UnionAuthorizer(config.authorizers().of(nodes, roles));
        var keys = config.serviceAccounts();
        var tokenKeys = new TokenKeys(keys.signing(), keys.verification());
        this.tokens = new ServiceAccountTokens(resources, tokenKeys, keys.issuer(), config.clock());
        this.ownTokens =
                TokenAuthenticator.union(
                        List.of(ofServer(new BootstrapTokens(resources, config.clock())), tokens));
        this.issuer = new IssuerDocuments(tokenKeys, keys.issuer());
        this.range = AddressRange.parse(config.serviceCidr());
        this.services = services(config, resources, range);
        var admission = admission();
        var pipeline =
                new WritePipeline(
                        new Permissions(authorizer),
                        admission,
                        services,
                        config.clock(),
                        config.random());
        var deletion = new ObjectDeletion(admission, services, config.clock());
        this.watches = new WatchVerb(config.clock(), config.random());
        this.requests = requests(pipeline, deletion, admission);
        this.bootstrap =
                new Bootstrap(
                        resources,
                        pipeline,
                        config.store(),
                        range,
                        config.advertiseAddress(),
                        config.advertisePort(),
                        config.hostLocal(),
                        config.clock());
        this.aggregation =
                new Aggregation(
                        registry, pipeline, deletion, config.extensions().caller(), config.clock());
        this.documents =
                new ServerDocuments(
                        () -> registry.current().kinds(),
                        aggregation::versions,
                        health,
                        config.advertiseAddress() + ":" + config.advertisePort());
        this.definitions =
                DefinitionFollower.of(
                        registry,
                        pipeline,
                        deletion,
                        RULES,
                        new Webhooks(
                                new WebhookAddresses(resources),
                                config.webhooks(),
                                config.random()),
                        config.clock());
    }

    /**
     * Definitions are checked with the rules of their schemas, and certificate requests with the
     * keys that signed them; the model can read neither.
     */
    private static Kinds builtInKinds() {
        var definitions = new DefinitionStrategy(new DefinitionRules(RULES));
        var requests = new CertificateSigningRequestStrategy(SignedRequest::objection);
        var kinds = new ArrayList<Kind>();
        for (Kind kind : BuiltInKinds.kinds().all()) {
            kinds.add(
                    switch (kind.strategy()) {
                        case DefinitionStrategy own -> kind.with(definitions);
                        case CertificateSigningRequestStrategy own -> kind.with(requests);
                        default -> kind;
                    });
        }
        kinds.addAll(MetricsKinds.all(RULES));
        return new Kinds(kinds);
    }

    static ApiServer start(ApiServerConfig config) {
        config.store().currentRevision();
        var engine = new Engine(config);
        try {
            engine.bringUp();
            return engine;
        } catch (RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    private void bringUp() {
        resources.warmUp();
        bootstrap.run(config.extensions().authentication());
        services.repair();
        definitions.start();
        aggregation.start();
        restorer = bootstrap.restore(config.extensions().authentication(), services::repair);
        serving = true;
    }

    private static ServiceAllocator services(
            ApiServerConfig config, Resources resources, AddressRange range) {
        var ports = config.nodePorts();
        return new ServiceAllocator(
                config.store(),
                resources,
                range,
                new PortSpan(ports.first(), ports.last()),
                config.clock(),
                config.random());
    }

    private TokenAuthenticator ofServer(TokenAuthenticator agnostic) {
        return TokenAuthenticator.ofServer(tokens.issuer(), agnostic);
    }

    private ResourceRequests requests(
            WritePipeline pipeline, ObjectDeletion deletion, AdmissionChain admission) {
        var encoder = new ResponseEncoder(config.clock());
        var authenticators = new ArrayList<>(List.of(ownTokens));
        config.tokenAuthenticators().forEach(each -> authenticators.add(ofServer(each)));
        return new ResourceRequests(
                registry,
                new GetVerb(encoder),
                new ListVerb(encoder, config.clock()),
                watches,
                new CreateVerb(pipeline, encoder),
                new UpdateVerb(pipeline, encoder),
                new PatchVerb(pipeline, encoder, config.clock()),
                new DeleteVerb(deletion, encoder),
                new DeleteCollectionVerb(deletion, encoder),
                subresources(pipeline, deletion, admission, encoder),
                new Reviews(authorizer, roles, TokenAuthenticator.union(authenticators)),
                new MetricsApi(resources, config.usage(), config.clock()),
                new ComponentStatuses(health::storeFailure, config.components(), encoder));
    }

    /** The built-in plug-ins stand in upstream's order ({@code AllOrderedPlugins}). */
    private AdmissionChain admission() {
        var hooks =
                new HookCaller(
                        new WebhookAddresses(resources),
                        config.webhooks(),
                        config.random(),
                        () -> serving);
        return AdmissionChain.of(
                config.admission(),
                List.of(
                        new NamespaceLifecycle(resources, config.clock()),
                        new LimitRanger(resources),
                        new ServiceAccountAdmission(resources, config.random()),
                        new NodeRestriction(resources),
                        new TaintNodesByCondition(),
                        new PodSecurityAdmission(resources, config.admission().podSecurity()),
                        new PriorityAdmission(resources),
                        new DefaultTolerationSeconds(),
                        new DefaultStorageClass(resources),
                        new StorageObjectProtection(),
                        new OwnerReferencesPermission(registry, authorizer),
                        new ClaimResize(resources),
                        new PodResize(resources),
                        new RuntimeClassAdmission(registry),
                        new CertificateApproval(authorizer),
                        new CertificateSigning(authorizer),
                        new CertificateSubjectRestriction(),
                        new DefaultIngressClass(resources),
                        new MutationAdmission(registry, authorizer, () -> serving),
                        new MutatingWebhooks(registry, authorizer, hooks),
                        new PolicyAdmission(registry, authorizer, () -> serving),
                        new ValidatingWebhooks(registry, authorizer, hooks),
                        new QuotaAdmission(resources, config.clock())),
                List.of(
                        new CertificateRequester(),
                        new ConditionTimes(config.clock()),
                        new RoleEscalation(roles),
                        new DeviceRules(resources),
                        new TerminatingDefinitions(name -> definitions.isTerminating(name))));
    }

    private Subresources subresources(
            WritePipeline pipeline,
            ObjectDeletion deletion,
            AdmissionChain admission,
            ResponseEncoder encoder) {
        return new Subresources(
                new ScaleSubresource(resources, pipeline, encoder, config.clock()),
                new BindingSubresource(resources, admission, pipeline, config.clock()),
                new EvictionSubresource(resources, admission, deletion, config.clock()),
                new FinalizeSubresource(pipeline, encoder),
                new TokenSubresource(resources, tokens, admission, config.clock(), config.random()),
                new Connections(admission),
                new PodStreams(resources, new Permissions(authorizer)),
                new ProxySubresource(resources));
    }

    @Override
    public ApiResponse serve(ApiRequest request) {
        try {
            ApiResponse remote = aggregation.answer(request.info());
            if (remote != null) {
                return remote;
            }
            awaitDefinitions(request.info());
            return request.info().resourceRequest() ? requests.serve(request) : document(request);
        } catch (StoreException e) {
            throw unanswered(request, e);
        }
    }

    /** A client that saw a CRD Established on any server finds its resource on this one, too. */
    private void awaitDefinitions(RequestInfo info) {
        if (info.resourceRequest()) {
            if (registry.current().find(info.apiGroup(), info.apiVersion(), info.resource()) == null
                    && isCustomGroup(info.apiGroup())) {
                definitions.awaitServed(info.resource() + "." + info.apiGroup());
            }
            return;
        }
        String[] parts = info.path().split("/", -1);
        if (parts.length > 1
                && parts[1].equals("apis")
                && (parts.length == 2 || parts[2].isEmpty() || isCustomGroup(parts[2]))) {
            definitions.awaitAllServed();
        }
    }

    /** The group of a CRD has a dot. */
    private boolean isCustomGroup(String group) {
        return group.contains(".") && resources.kinds().versions(group).isEmpty();
    }

    private ApiResponse document(ApiRequest request) {
        String path = request.info().path();
        if (path.equals(AccessExplainer.PATH)) {
            return new AccessExplainer(authorizer, roles, registry, requests::serve).serve(request);
        }
        return IssuerDocuments.answers(path) ? issuer.serve(path) : documents.serve(request);
    }

    /** What a client is told when the store does not answer; of a write the outcome is unknown. */
    private static ApiException unanswered(ApiRequest request, StoreException e) {
        var info = request.info();
        return switch (e.reason()) {
            case UNAVAILABLE ->
                    ApiException.serverTimeout(
                            info.apiGroup(), info.resource(), info.verb(), RETRY_AFTER_SECONDS);
            case COMPACTED -> ApiException.expired(String.valueOf(e.getMessage()));
            case REJECTED -> ApiException.storeRefused(String.valueOf(e.getMessage()));
        };
    }

    /** What is served; changes of it hold from the next request on. */
    ResourceRegistry registry() {
        return registry;
    }

    @Override
    public Authorizer authorizer() {
        return authorizer;
    }

    @Override
    public FlowRules flowRules() {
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
        definitions.close();
        registry.close();
    }
}
