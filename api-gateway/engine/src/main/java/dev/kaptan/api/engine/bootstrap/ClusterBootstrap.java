package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.authentication.token.LegacyTokenTracker;
import dev.kaptan.api.engine.bootstrap.DeletedDefaultsRestorer.BuiltInObject;
import dev.kaptan.api.engine.extension.aggregation.LocalApiServices;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.service.ServiceIpRange;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates a cluster's initial objects. Several servers may do so concurrently. */
public final class ClusterBootstrap {

    static final List<String> NAMESPACES =
            List.of("default", "kube-system", "kube-public", "kube-node-lease");

    static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);

    static final String MANAGER = "kube-apiserver";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String FLOWS = "flowcontrol.apiserver.k8s.io";
    private static final String LEVELS = "prioritylevelconfigurations";
    private static final String SCHEMAS = "flowschemas";
    private static final String NETWORKING = "networking.k8s.io";
    private static final String RANGES = "servicecidrs";

    private final ServedResources resources;
    private final WritePipeline pipeline;
    private final List<ServiceIpRange> ranges;
    private final int port;
    private final Plugins plugins;
    private final Clock clock;
    private final LeaseEndpointReconciler servers;
    private final FlowControlDefaults flows = FlowControlDefaults.read();
    private final FlowSchemaStatusUpdater statusUpdater;

    /**
     * Creates the bootstrap for one API server.
     *
     * @param ranges the Service IP ranges, whose first address goes to the {@code kubernetes}
     *     Service
     * @param advertiseAddress the address at which this server is reachable
     * @param hostLocal whether only this host and its Pods reach that address
     * @param plugins the added plugins, whose controllers get a ClusterRole
     */
    public ClusterBootstrap(
            ServedResources resources,
            WritePipeline pipeline,
            KeyValueStore store,
            List<ServiceIpRange> ranges,
            String advertiseAddress,
            int advertisePort,
            boolean hostLocal,
            Plugins plugins,
            Clock clock) {
        this.resources = resources;
        this.pipeline = pipeline;
        this.ranges = ranges;
        this.port = advertisePort;
        this.plugins = plugins;
        this.clock = clock;
        // The endpoint of the kubernetes Service has that Service's family.
        boolean isIpv6Loopback =
                ranges.getFirst().family() == IpFamily.IPV6 && advertiseAddress.startsWith("127.");
        this.servers =
                new LeaseEndpointReconciler(
                        store, isIpv6Loopback ? "::1" : advertiseAddress, advertisePort, hostLocal);
        this.statusUpdater =
                new FlowSchemaStatusUpdater(
                        resources.require(FLOWS, "v1", SCHEMAS),
                        resources.require(FLOWS, "v1", LEVELS),
                        pipeline,
                        clock,
                        SELF,
                        MANAGER);
    }

    /**
     * Creates or updates the bootstrap objects.
     *
     * @param extensions the data of the {@code extension-apiserver-authentication} ConfigMap; may
     *     be empty
     */
    public void run(Map<String, String> extensions) {
        runConcurrently(NAMESPACES.stream().map(this::ensureNamespace));
        runConcurrently(rbac());
        runConcurrently(flowControl());
        runConcurrently(Stream.concat(extensions(extensions), statusUpdater.pendingUpdates()));
        runConcurrently(
                Stream.concat(
                        kubernetes(service()), Stream.of(this::serviceRange, this::tokenTracking)));
        if (resources.find("scheduling.k8s.io", "v1", "priorityclasses") != null) {
            runConcurrently(SystemPriorityClasses.all().stream().map(this::ensurePriorityClass));
        }
    }

    private void tokenTracking() {
        ensure("", "v1", "configmaps", LegacyTokenTracker.configMap(clock));
    }

    private KubernetesService service() {
        return new KubernetesService(ranges.getFirst().at(0), servers.renew(), port);
    }

    /**
     * Starts maintaining the {@code kubernetes} Service, its endpoints and the API Priority and
     * Fairness defaults until the result is closed, as upstream does. For example, {@code kubectl
     * delete all --all} deletes that Service, which Pods need to reach the API.
     *
     * <p>Unlike upstream, it also recreates deleted default roles and bindings, and everything else
     * that {@link #run} creates (ADR 44).
     *
     * @param extensions as for {@link #run}
     * @param others an additional task to run every few seconds
     * @param identity another such task, which the others must not delay
     */
    public BootstrapTaskScheduler restore(
            Map<String, String> extensions, Runnable others, Runnable identity) {
        var levels = flows.priorityLevels();
        var schemas = flows.flowSchemas();
        return new BootstrapTaskScheduler(
                List.of(
                        identity,
                        new DeletedDefaultsRestorer(() -> defaults(extensions), pipeline),
                        () -> {
                            kubernetes(service()).forEach(Runnable::run);
                            levels.forEach(level -> ensure(FLOWS, "v1", LEVELS, level));
                            schemas.forEach(schema -> ensure(FLOWS, "v1", SCHEMAS, schema));
                            statusUpdater.pendingUpdates().forEach(Runnable::run);
                            serviceRange();
                            others.run();
                        }),
                servers::leave);
    }

    /** Returns the default objects, with Namespaces before the objects in them. */
    private Stream<BuiltInObject> defaults(Map<String, String> extensions) {
        var rbac = RbacDefaults.read(plugins);
        var configMaps = new ArrayList<>(List.of(LegacyTokenTracker.configMap(clock)));
        if (!extensions.isEmpty()) {
            configMaps.add(ExtensionAuthConfigMap.configMap(extensions));
        }
        return Stream.of(
                        defaults(
                                "",
                                "namespaces",
                                NAMESPACES.stream().map(ClusterBootstrap::namespace).toList()),
                        defaults(RBAC, "clusterroles", rbac.clusterRoles()),
                        defaults(RBAC, "clusterrolebindings", rbac.clusterRoleBindings()),
                        defaults(RBAC, "roles", rbac.roles()),
                        defaults(RBAC, "rolebindings", rbac.roleBindings()),
                        defaults("", "configmaps", configMaps),
                        defaults(
                                "apiregistration.k8s.io",
                                "apiservices",
                                LocalApiServices.ofBuiltIn(resources.kinds())),
                        defaults(
                                "scheduling.k8s.io",
                                "priorityclasses",
                                SystemPriorityClasses.all()))
                .flatMap(each -> each);
    }

    private Stream<BuiltInObject> defaults(String group, String plural, List<ObjectNode> objects) {
        return objects.stream()
                .map(each -> new BuiltInObject(target(group, "v1", plural, each), each));
    }

    /** Creates the default ServiceCIDR if it is missing, and marks it Ready. */
    private void serviceRange() {
        ObjectNode desired = DefaultServiceCidr.object(ranges);
        reconcile(NETWORKING, "v1", RANGES, desired, DefaultServiceCidr::withSecondFamily);
        WriteTarget status = target(NETWORKING, "v1", RANGES, desired).withSubresource("status");
        UnaryOperator<ObjectNode> change = old -> DefaultServiceCidr.ready(old.deepCopy());
        if (wouldChange(status, change)) {
            pipeline.write(status, WriteScope.STATUS, UpdateFunction.ofExisting(status, change));
        }
    }

    private Runnable ensureNamespace(String name) {
        return () -> ensure("", "v1", "namespaces", namespace(name));
    }

    private Runnable ensurePriorityClass(ObjectNode priorityClass) {
        return () -> ensure("scheduling.k8s.io", "v1", "priorityclasses", priorityClass);
    }

    private Stream<Runnable> rbac() {
        var defaults = RbacDefaults.read(plugins);
        BinaryOperator<ObjectNode> rules = RbacDefaults::withMissingRules;
        BinaryOperator<ObjectNode> subjects = RbacDefaults::withMissingSubjects;
        return Stream.of(
                        rbac("clusterroles", defaults.clusterRoles(), rules),
                        rbac("clusterrolebindings", defaults.clusterRoleBindings(), subjects),
                        rbac("roles", defaults.roles(), rules),
                        rbac("rolebindings", defaults.roleBindings(), subjects))
                .flatMap(steps -> steps);
    }

    private Stream<Runnable> rbac(
            String plural, List<ObjectNode> desired, BinaryOperator<ObjectNode> merge) {
        return desired.stream().map(each -> () -> reconcile(RBAC, "v1", plural, each, merge));
    }

    private Stream<Runnable> flowControl() {
        return Stream.concat(
                flows.priorityLevels().stream().map(level -> () -> flowControl(LEVELS, level)),
                flows.flowSchemas().stream().map(schema -> () -> flowControl(SCHEMAS, schema)));
    }

    private void flowControl(String plural, ObjectNode desired) {
        reconcile(FLOWS, "v1", plural, desired, FlowControlDefaults::withSpec);
    }

    private Stream<Runnable> extensions(Map<String, String> authentication) {
        Stream<Runnable> apiServices =
                LocalApiServices.ofBuiltIn(resources.kinds()).stream()
                        .map(each ->
                                () -> ensure("apiregistration.k8s.io", "v1", "apiservices", each));
        if (authentication.isEmpty()) {
            return apiServices;
        }
        return Stream.concat(
                apiServices,
                Stream.of(() ->
                        reconcile(
                                "",
                                "v1",
                                "configmaps",
                                ExtensionAuthConfigMap.configMap(authentication),
                                ExtensionAuthConfigMap::withData)));
    }

    private Stream<Runnable> kubernetes(KubernetesService kubernetes) {
        return Stream.of(
                () -> ensure("", "v1", "services", kubernetes.service()),
                () ->
                        reconcile(
                                "",
                                "v1",
                                "endpoints",
                                kubernetes.endpoints(),
                                KubernetesService::withSubsets),
                () ->
                        reconcile(
                                "discovery.k8s.io",
                                "v1",
                                "endpointslices",
                                kubernetes.endpointSlice(),
                                KubernetesService::withEndpoints));
    }

    /** Runs the steps concurrently, so that the store can batch their writes. */
    private static void runConcurrently(Stream<Runnable> steps) {
        var failures = new ConcurrentLinkedQueue<RuntimeException>();
        try (var executor = BlockingIoThreads.perTask("bootstrap")) {
            steps.forEach(step ->
                    executor.execute(() -> {
                        try {
                            step.run();
                        } catch (RuntimeException e) {
                            failures.add(e);
                        }
                    }));
        }
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    private static ObjectNode namespace(String name) {
        ObjectNode namespace = Json.object();
        namespace.put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", name);
        return namespace;
    }

    /** Creates an object or updates the existing one. */
    private void reconcile(
            String group,
            String version,
            String plural,
            ObjectNode desired,
            BinaryOperator<ObjectNode> merge) {
        WriteTarget target = target(group, version, plural, desired);
        UnaryOperator<ObjectNode> change = old -> merge.apply(old.deepCopy(), desired);
        if (!ensure(target, desired) && wouldChange(target, change)) {
            pipeline.write(target, WriteScope.MAIN, UpdateFunction.ofExisting(target, change));
        }
    }

    /**
     * Returns whether the change would modify the object. Callers skip no-op writes, because even
     * those invoke admission policies and webhooks.
     */
    private static boolean wouldChange(WriteTarget target, UnaryOperator<ObjectNode> change) {
        var known = target.resource().readCached(target.key());
        return known == null || !change.apply(known.object()).equals(known.object());
    }

    private void ensure(String group, String version, String plural, ObjectNode desired) {
        ensure(target(group, version, plural, desired), desired);
    }

    /** Creates an object unless it exists, and returns whether it was created. */
    private boolean ensure(WriteTarget target, ObjectNode desired) {
        if (target.resource().cache().any().get(target.key()) != null) {
            return false;
        }
        try {
            pipeline.create(target, desired.deepCopy());
            return true;
        } catch (ApiException e) {
            if (e.reason().equals("AlreadyExists")) {
                return false;
            }
            throw e;
        }
    }

    private WriteTarget target(String group, String version, String plural, ObjectNode desired) {
        ServedResource resource = resources.require(group, version, plural);
        return new WriteTarget(
                resource,
                "",
                MetadataFields.namespace(desired),
                MetadataFields.name(desired),
                SELF,
                MANAGER,
                false);
    }
}
