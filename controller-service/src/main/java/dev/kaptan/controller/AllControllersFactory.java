package dev.kaptan.controller;

import dev.kaptan.controller.aggregation.ClusterRoleAggregationController;
import dev.kaptan.controller.attachdetach.AttachDetachController;
import dev.kaptan.controller.autoscaling.HorizontalPodAutoscalerController;
import dev.kaptan.controller.bootstrap.BootstrapTokenController;
import dev.kaptan.controller.certificates.CsrControllerFactory;
import dev.kaptan.controller.certificates.PodCertificateRequestCleaner;
import dev.kaptan.controller.certificates.ServingTrustBundlePublisher;
import dev.kaptan.controller.component.DisabledComponentCleaner;
import dev.kaptan.controller.cronjob.CronJobController;
import dev.kaptan.controller.daemonset.DaemonSetController;
import dev.kaptan.controller.defaults.DnsServiceController;
import dev.kaptan.controller.defaults.NamespaceDefaultsController;
import dev.kaptan.controller.deployment.DeploymentController;
import dev.kaptan.controller.devicetaint.DeviceTaintEvictionController;
import dev.kaptan.controller.disruption.DisruptionController;
import dev.kaptan.controller.disruption.StaleDisruptionController;
import dev.kaptan.controller.endpoints.EndpointsController;
import dev.kaptan.controller.endpointslice.EndpointSliceController;
import dev.kaptan.controller.endpointslice.EndpointSliceMirroringController;
import dev.kaptan.controller.ephemeralvolume.EphemeralVolumeController;
import dev.kaptan.controller.garbagecollector.GarbageCollectorController;
import dev.kaptan.controller.gateway.GatewayController;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.controller.job.JobController;
import dev.kaptan.controller.loadbalancer.LoadBalancerController;
import dev.kaptan.controller.loop.LazyControlLoops;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.manager.ControlLoopFactory;
import dev.kaptan.controller.namespace.NamespaceController;
import dev.kaptan.controller.nodeipam.NodeIpamController;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;
import dev.kaptan.controller.nodelifecycle.NodeLifecycleController;
import dev.kaptan.controller.nodettl.NodeTtlController;
import dev.kaptan.controller.persistentvolume.DefaultStorageClassController;
import dev.kaptan.controller.persistentvolume.PersistentVolumeController;
import dev.kaptan.controller.plugin.AddedController;
import dev.kaptan.controller.podgc.PodGcController;
import dev.kaptan.controller.policystatus.PolicyStatusController;
import dev.kaptan.controller.replicas.ReplicaController;
import dev.kaptan.controller.resourceclaim.ResourceClaimController;
import dev.kaptan.controller.resourcequota.ResourceQuotaController;
import dev.kaptan.controller.servicecidr.ServiceCidrController;
import dev.kaptan.controller.snapshot.SnapshotController;
import dev.kaptan.controller.statefulset.StatefulSetController;
import dev.kaptan.controller.storagemigration.StorageVersionMigrationController;
import dev.kaptan.controller.tainteviction.TaintEvictionController;
import dev.kaptan.controller.tokensecret.TokenSecretController;
import dev.kaptan.controller.ttlafterfinished.TtlAfterFinishedController;
import dev.kaptan.controller.volumeprotection.AttributesClassProtectionController;
import dev.kaptan.controller.volumeprotection.VolumeProtectionController;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerPlugin;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates all controllers. */
final class AllControllersFactory implements ControlLoopFactory {
    private static final String DEFAULT_STORAGE_CLASS = "default-storageclass-controller";

    private record Entry(
            String name, BiFunction<AllControllersFactory, ManagerContext, ControlLoop> create) {}

    /** A controller that starts with the first object of its kind; see {@link LazyControlLoops}. */
    record LazyEntry(
            String name,
            Function<ManagerContext, ControlLoop> create,
            Class<? extends HasMetadata> kind,
            List<Class<? extends HasMetadata>> others) {}

    static final List<LazyEntry> LAZY =
            List.of(
                    new LazyEntry(
                            "replicationcontroller-controller",
                            ReplicaController::ofReplicationControllers,
                            ReplicationController.class,
                            List.of(Pod.class)),
                    new LazyEntry(
                            "statefulset-controller",
                            StatefulSetController::new,
                            StatefulSet.class,
                            List.of(
                                    Pod.class,
                                    ControllerRevision.class,
                                    PersistentVolumeClaim.class)),
                    new LazyEntry(
                            "daemonset-controller",
                            DaemonSetController::new,
                            DaemonSet.class,
                            List.of(Pod.class, Node.class, ControllerRevision.class)),
                    new LazyEntry(
                            "cronjob-controller",
                            CronJobController::new,
                            CronJob.class,
                            List.of(Job.class)),
                    new LazyEntry(
                            "disruption-controller",
                            DisruptionController::new,
                            PodDisruptionBudget.class,
                            List.of(
                                    Pod.class,
                                    Deployment.class,
                                    ReplicaSet.class,
                                    StatefulSet.class,
                                    ReplicationController.class)),
                    new LazyEntry(
                            "resourcequota-controller",
                            ResourceQuotaController::new,
                            ResourceQuota.class,
                            List.of(
                                    Pod.class,
                                    Service.class,
                                    PersistentVolumeClaim.class,
                                    ResourceClaim.class,
                                    DeviceClass.class)),
                    new LazyEntry(
                            "horizontal-pod-autoscaler-controller",
                            HorizontalPodAutoscalerController::new,
                            HorizontalPodAutoscaler.class,
                            List.of(Pod.class)));

    /** The other controllers that run unless they are disabled. The rest depend on a setting. */
    private static final List<Entry> STANDARD =
            List.of(
                    new Entry(
                            ControllerManager.SERVICE_ACCOUNT_CONTROLLER,
                            (all, context) ->
                                    NamespaceDefaultsController.ofServiceAccounts(context)),
                    new Entry(
                            "serviceaccount-token-controller",
                            (all, context) ->
                                    new TokenSecretController(all.settings.rootCa(), context)),
                    new Entry(
                            "deployment-controller",
                            (all, context) -> new DeploymentController(context)),
                    new Entry(
                            "replicaset-controller",
                            (all, context) -> ReplicaController.ofReplicaSets(context)),
                    new Entry("job-controller", (all, context) -> new JobController(context)),
                    new Entry(
                            "ttl-after-finished-controller",
                            (all, context) -> new TtlAfterFinishedController(context)),
                    new Entry(
                            "disruption-controller",
                            (all, context) -> new StaleDisruptionController(context)),
                    new Entry(
                            "endpointslice-controller",
                            (all, context) -> new EndpointSliceController(context)),
                    new Entry(
                            "endpoints-controller",
                            (all, context) -> new EndpointsController(context)),
                    new Entry(
                            "endpointslice-mirroring-controller",
                            (all, context) -> new EndpointSliceMirroringController(context)),
                    new Entry(
                            "namespace-controller",
                            (all, context) ->
                                    new NamespaceController(context, all.settings.servesPods())),
                    new Entry(
                            "garbage-collector-controller",
                            (all, context) -> new GarbageCollectorController(context)),
                    new Entry(
                            "node-lifecycle-controller",
                            (all, context) ->
                                    new NodeLifecycleController(
                                            all.settings.nodeLifecycle().monitorGracePeriod(),
                                            all.settings.nodeLifecycle().eviction(),
                                            all.heartbeats,
                                            all.settings.nodeLifecycle().simulated(),
                                            context)),
                    new Entry("ttl-controller", (all, context) -> new NodeTtlController(context)),
                    new Entry(
                            "taint-eviction-controller",
                            (all, context) -> new TaintEvictionController(context)),
                    new Entry(
                            "device-taint-eviction-controller",
                            (all, context) -> new DeviceTaintEvictionController(context)),
                    new Entry(
                            "storage-version-migrator-controller",
                            (all, context) -> new StorageVersionMigrationController(context)),
                    new Entry(
                            "podcertificaterequest-cleaner-controller",
                            (all, context) -> new PodCertificateRequestCleaner(context)),
                    new Entry(
                            "pod-garbage-collector-controller",
                            (all, context) ->
                                    new PodGcController(
                                            all.settings.terminatedPodThreshold(), context)),
                    new Entry(
                            "clusterrole-aggregation-controller",
                            (all, context) -> new ClusterRoleAggregationController(context)),
                    new Entry(
                            "persistentvolume-binder-controller",
                            (all, context) -> new PersistentVolumeController(context)),
                    new Entry(
                            "persistentvolume-attach-detach-controller",
                            (all, context) -> new AttachDetachController(context)),
                    new Entry(
                            DEFAULT_STORAGE_CLASS,
                            (all, context) -> new DefaultStorageClassController(context)),
                    new Entry(
                            "persistentvolume-protection-controller",
                            (all, context) -> new VolumeProtectionController(context)),
                    new Entry(
                            "volumeattributesclass-protection-controller",
                            (all, context) -> new AttributesClassProtectionController(context)),
                    new Entry(
                            "ephemeral-volume-controller",
                            (all, context) -> new EphemeralVolumeController(context)),
                    new Entry(
                            "resourceclaim-controller",
                            (all, context) -> new ResourceClaimController(context)),
                    new Entry(
                            "validatingadmissionpolicy-status-controller",
                            (all, context) -> new PolicyStatusController(context)),
                    new Entry(
                            "service-cidr-controller",
                            (all, context) -> new ServiceCidrController(context)),
                    new Entry(
                            "node-ipam-controller",
                            (all, context) ->
                                    new NodeIpamController(
                                            all.settings.network().clusterCidrs(), context)),
                    new Entry(
                            "token-cleaner-controller",
                            (all, context) -> new BootstrapTokenController(context)),
                    new Entry(
                            "certificatesigningrequest-approving-controller",
                            (all, context) -> CsrControllerFactory.approving(context)),
                    new Entry(
                            "certificatesigningrequest-cleaner-controller",
                            (all, context) -> CsrControllerFactory.cleaning(context)));

    private static final String ROOT_CA = "root-ca-certificate-publisher-controller";
    private static final String TRUST_BUNDLE =
            "kube-apiserver-serving-clustertrustbundle-publisher-controller";
    private static final String CSR_SIGNING = "certificatesigningrequest-signing-controller";
    private static final String DNS_SERVICE = "dns-service-controller";
    private static final String SNAPSHOTS = "snapshot-controller";

    private static final Set<String> NAMES =
            Collections.unmodifiableSet(
                    Stream.of(
                                    STANDARD.stream().map(Entry::name),
                                    LAZY.stream().map(LazyEntry::name),
                                    Stream.of(
                                            ROOT_CA,
                                            TRUST_BUNDLE,
                                            CSR_SIGNING,
                                            DNS_SERVICE,
                                            SNAPSHOTS),
                                    BuiltInComponent.keys().stream())
                            .flatMap(names -> names)
                            .collect(Collectors.<String, Set<String>>toCollection(TreeSet::new)));

    private final ControllerSettings settings;
    private final NodeHeartbeatTracker heartbeats;
    private final List<AddedController> added;

    /** Creates a factory whose node heartbeat tracker is kept across leadership terms. */
    AllControllersFactory(ControllerSettings settings, NodeHeartbeatTracker heartbeats) {
        this.settings = settings;
        this.heartbeats = heartbeats;
        requireKnown(settings);
        this.added =
                settings.plugins().ofType(ControllerPlugin.class, names()).stream()
                        .filter(plugin -> !settings.disabled().contains(plugin.name()))
                        .map(AddedController::new)
                        .toList();
    }

    private static void requireKnown(ControllerSettings settings) {
        var known = new TreeSet<>(names());
        settings.plugins().ofType(ControllerPlugin.class).forEach(each -> known.add(each.name()));
        for (var name : settings.disabled()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "cannot disable unknown controller '%s': the controllers are %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
    }

    static Set<String> names() {
        return NAMES;
    }

    private ControlLoop lazyLoops(ManagerContext context) {
        var loops = new LazyControlLoops(context);
        for (var entry : LAZY) {
            if (!settings.disabled().contains(entry.name())) {
                loops.add(entry.kind(), entry.others(), () -> entry.create().apply(context));
            }
        }
        return loops;
    }

    @Override
    public List<ControlLoop> create(ManagerContext context) {
        var loops = new ArrayList<ControlLoop>();
        loops.add(lazyLoops(context));
        for (var entry : STANDARD) {
            if (isEnabled(entry.name())) {
                loops.add(entry.create().apply(this, context));
            }
        }
        if (settings.rootCa() != null && isEnabled(ROOT_CA)) {
            loops.add(NamespaceDefaultsController.ofRootCa(settings.rootCa(), context));
        }
        if (settings.rootCa() != null && isEnabled(TRUST_BUNDLE)) {
            loops.add(new ServingTrustBundlePublisher(settings.rootCa(), context));
        }
        if (settings.authority() != null && isEnabled(CSR_SIGNING)) {
            loops.add(CsrControllerFactory.signing(settings.authority(), context));
        }
        addBuiltInComponents(loops, context);
        added.forEach(controller -> loops.add(controller.create(context)));
        return loops;
    }

    private boolean isEnabled(String name) {
        return !settings.disabled().contains(name)
                && (!name.equals(DEFAULT_STORAGE_CLASS)
                        || settings.runs(BuiltInComponent.LOCAL_STORAGE));
    }

    private void addBuiltInComponents(List<ControlLoop> loops, ManagerContext context) {
        var loadBalancers = settings.network().loadBalancerCidrs();
        if (loadBalancers != null && settings.runs(BuiltInComponent.SERVICELB)) {
            loops.add(new LoadBalancerController(loadBalancers, context));
        }
        if (loadBalancers != null && settings.runs(BuiltInComponent.INGRESS)) {
            loops.add(new IngressController(context));
        }
        if (settings.network().clusterDns() != null) {
            if (isEnabled(DNS_SERVICE)) {
                loops.add(new DnsServiceController(settings.network().clusterDns(), context));
            }
            // Run these controllers only with built-in DNS: like DNS, Gateways and volume snapshots
            // need Kaptan's node agents.
            if (settings.runs(BuiltInComponent.GATEWAY)) {
                loops.add(new GatewayController(context));
            }
            if (isEnabled(SNAPSHOTS)) {
                loops.add(new SnapshotController(context));
            }
        }
        var off =
                Stream.of(BuiltInComponent.INGRESS, BuiltInComponent.GATEWAY)
                        .filter(each -> !settings.runs(each))
                        .collect(Collectors.toSet());
        if (!off.isEmpty() && settings.servesPods()) {
            loops.add(new DisabledComponentCleaner(off, context));
        }
    }
}
