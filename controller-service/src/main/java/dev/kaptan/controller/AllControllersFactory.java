package dev.kaptan.controller;

import dev.kaptan.controller.aggregation.ClusterRoleAggregationController;
import dev.kaptan.controller.attachdetach.AttachDetachController;
import dev.kaptan.controller.autoscaling.HorizontalPodAutoscalerController;
import dev.kaptan.controller.bootstrap.BootstrapTokenController;
import dev.kaptan.controller.certificates.CsrControllerFactory;
import dev.kaptan.controller.cronjob.CronJobController;
import dev.kaptan.controller.daemonset.DaemonSetController;
import dev.kaptan.controller.defaults.DnsServiceController;
import dev.kaptan.controller.defaults.NamespaceDefaultsController;
import dev.kaptan.controller.deployment.DeploymentController;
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
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.manager.ControlLoopFactory;
import dev.kaptan.controller.namespace.NamespaceController;
import dev.kaptan.controller.nodeipam.NodeIpamController;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;
import dev.kaptan.controller.nodelifecycle.NodeLifecycleController;
import dev.kaptan.controller.persistentvolume.DefaultStorageClassController;
import dev.kaptan.controller.persistentvolume.PersistentVolumeController;
import dev.kaptan.controller.podgc.PodGcController;
import dev.kaptan.controller.replicas.ReplicaController;
import dev.kaptan.controller.resourceclaim.ResourceClaimController;
import dev.kaptan.controller.resourcequota.ResourceQuotaController;
import dev.kaptan.controller.servicecidr.ServiceCidrController;
import dev.kaptan.controller.snapshot.SnapshotController;
import dev.kaptan.controller.statefulset.StatefulSetController;
import dev.kaptan.controller.tainteviction.TaintEvictionController;
import dev.kaptan.controller.ttlafterfinished.TtlAfterFinishedController;
import dev.kaptan.controller.volumeprotection.VolumeProtectionController;

import java.util.ArrayList;
import java.util.List;

/** Creates all controllers. */
final class AllControllersFactory implements ControlLoopFactory {
    private final ControllerSettings settings;
    private final NodeHeartbeatTracker heartbeats;

    /** Creates a factory whose node heartbeat tracker is kept across leadership terms. */
    AllControllersFactory(ControllerSettings settings, NodeHeartbeatTracker heartbeats) {
        this.settings = settings;
        this.heartbeats = heartbeats;
    }

    @Override
    public List<ControlLoop> create(ControllerContext context) {
        var loops = new ArrayList<ControlLoop>();
        loops.add(NamespaceDefaultsController.ofServiceAccounts(context));
        if (settings.rootCa() != null) {
            loops.add(NamespaceDefaultsController.ofRootCa(settings.rootCa(), context));
        }
        loops.add(new DeploymentController(context));
        loops.add(ReplicaController.ofReplicaSets(context));
        loops.add(ReplicaController.ofReplicationControllers(context));
        loops.add(new JobController(context));
        loops.add(new TtlAfterFinishedController(context));
        loops.add(new StatefulSetController(context));
        loops.add(new DaemonSetController(context));
        loops.add(new CronJobController(context));
        loops.add(new DisruptionController(context));
        loops.add(new StaleDisruptionController(context));
        loops.add(new EndpointSliceController(context));
        loops.add(new EndpointsController(context));
        loops.add(new EndpointSliceMirroringController(context));
        loops.add(new NamespaceController(context));
        loops.add(new GarbageCollectorController(context));
        loops.add(
                new NodeLifecycleController(
                        settings.nodeMonitorGracePeriod(),
                        settings.nodeEviction(),
                        heartbeats,
                        context));
        loops.add(new TaintEvictionController(context));
        loops.add(new PodGcController(settings.terminatedPodThreshold(), context));
        loops.add(new ClusterRoleAggregationController(context));
        loops.add(new PersistentVolumeController(context));
        loops.add(new AttachDetachController(context));
        loops.add(new DefaultStorageClassController(context));
        loops.add(new VolumeProtectionController(context));
        loops.add(new EphemeralVolumeController(context));
        loops.add(new ResourceClaimController(context));
        loops.add(new ResourceQuotaController(context));
        loops.add(new HorizontalPodAutoscalerController(context));
        loops.add(new ServiceCidrController(context));
        loops.add(new NodeIpamController(settings.clusterCidr(), context));
        loops.add(new BootstrapTokenController(context));
        loops.add(CsrControllerFactory.approving(context));
        loops.add(CsrControllerFactory.cleaning(context));
        if (settings.authority() != null) {
            loops.add(CsrControllerFactory.signing(settings.authority(), context));
        }
        if (settings.loadBalancerCidr() != null) {
            loops.add(new LoadBalancerController(settings.loadBalancerCidr(), context));
            loops.add(new IngressController(context));
        }
        if (settings.clusterDns() != null) {
            loops.add(new DnsServiceController(settings.clusterDns(), context));
            // Run these controllers only with built-in DNS: like DNS, Gateways and volume snapshots
            // need Kaptan's node agents.
            loops.add(new GatewayController(context));
            loops.add(new SnapshotController(context));
        }
        return loops;
    }
}
