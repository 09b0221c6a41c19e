package dev.kaptan.controller;

import dev.kaptan.controller.aggregation.RoleAggregationController;
import dev.kaptan.controller.attachdetach.AttachDetachController;
import dev.kaptan.controller.autoscaling.AutoscalerController;
import dev.kaptan.controller.bootstrap.BootstrapController;
import dev.kaptan.controller.certificates.CertificateLoops;
import dev.kaptan.controller.cronjob.CronJobController;
import dev.kaptan.controller.daemonset.DaemonSetController;
import dev.kaptan.controller.defaults.DnsService;
import dev.kaptan.controller.defaults.NamespaceDefaultsController;
import dev.kaptan.controller.deployment.DeploymentController;
import dev.kaptan.controller.disruption.DisruptionController;
import dev.kaptan.controller.disruption.StaleDisruptionController;
import dev.kaptan.controller.endpoints.EndpointsController;
import dev.kaptan.controller.endpointslice.EndpointSliceController;
import dev.kaptan.controller.endpointslice.EndpointsMirrorController;
import dev.kaptan.controller.ephemeralvolume.EphemeralVolumeController;
import dev.kaptan.controller.finishedjobs.FinishedJobsController;
import dev.kaptan.controller.garbage.GarbageController;
import dev.kaptan.controller.gateway.GatewayController;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.controller.job.JobController;
import dev.kaptan.controller.loadbalancer.LoadBalancerController;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.namespace.NamespaceController;
import dev.kaptan.controller.nodeipam.NodeIpamController;
import dev.kaptan.controller.nodelifecycle.Heartbeats;
import dev.kaptan.controller.nodelifecycle.NodeLifecycleController;
import dev.kaptan.controller.persistentvolume.PersistentVolumeController;
import dev.kaptan.controller.persistentvolume.StandardClassController;
import dev.kaptan.controller.podgc.PodGarbageController;
import dev.kaptan.controller.replicas.ReplicaController;
import dev.kaptan.controller.resourceclaim.ResourceClaimController;
import dev.kaptan.controller.resourcequota.ResourceQuotaController;
import dev.kaptan.controller.servicecidr.ServiceCidrController;
import dev.kaptan.controller.snapshot.SnapshotController;
import dev.kaptan.controller.statefulset.StatefulSetController;
import dev.kaptan.controller.tainteviction.TaintEvictionController;
import dev.kaptan.controller.term.LoopFactory;
import dev.kaptan.controller.volumeprotection.ProtectionController;

import java.util.ArrayList;
import java.util.List;

/** The list of all controllers. */
final class ControllerLoops implements LoopFactory {
    private final ControllerSettings settings;
    private final Heartbeats heartbeats;

    /**
     * @param heartbeats outlive the controllers of a term
     */
    ControllerLoops(ControllerSettings settings, Heartbeats heartbeats) {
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
        loops.add(new FinishedJobsController(context));
        loops.add(new StatefulSetController(context));
        loops.add(new DaemonSetController(context));
        loops.add(new CronJobController(context));
        loops.add(new DisruptionController(context));
        loops.add(new StaleDisruptionController(context));
        loops.add(new EndpointSliceController(context));
        loops.add(new EndpointsController(context));
        loops.add(new EndpointsMirrorController(context));
        loops.add(new NamespaceController(context));
        loops.add(new GarbageController(context));
        loops.add(
                new NodeLifecycleController(
                        settings.nodeMonitorGracePeriod(),
                        settings.nodeEviction(),
                        heartbeats,
                        context));
        loops.add(new TaintEvictionController(context));
        loops.add(new PodGarbageController(settings.terminatedPodThreshold(), context));
        loops.add(new RoleAggregationController(context));
        loops.add(new PersistentVolumeController(context));
        loops.add(new AttachDetachController(context));
        loops.add(new StandardClassController(context));
        loops.add(new ProtectionController(context));
        loops.add(new EphemeralVolumeController(context));
        loops.add(new ResourceClaimController(context));
        loops.add(new ResourceQuotaController(context));
        loops.add(new AutoscalerController(context));
        loops.add(new ServiceCidrController(context));
        loops.add(new NodeIpamController(settings.clusterCidr(), context));
        loops.add(new BootstrapController(context));
        loops.add(CertificateLoops.approving(context));
        loops.add(CertificateLoops.cleaning(context));
        if (settings.authority() != null) {
            loops.add(CertificateLoops.signing(settings.authority(), context));
        }
        if (settings.loadBalancerCidr() != null) {
            loops.add(new LoadBalancerController(settings.loadBalancerCidr(), context));
            loops.add(new IngressController(context));
        }
        if (settings.clusterDns() != null) {
            loops.add(new DnsService(settings.clusterDns(), context));
            // The same hosts serve all; a cluster without them gets no definitions of such kinds.
            loops.add(new GatewayController(context));
            loops.add(new SnapshotController(context));
        }
        return loops;
    }
}
