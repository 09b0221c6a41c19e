package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.builtin.autoscaling.HorizontalPodAutoscalerStrategy;
import dev.kaptan.api.model.builtin.autoscaling.HorizontalPodAutoscalerV1Strategy;
import dev.kaptan.api.model.builtin.cluster.CertificateSigningRequestStrategy;
import dev.kaptan.api.model.builtin.cluster.ClusterTrustBundleStrategy;
import dev.kaptan.api.model.builtin.cluster.ComponentStatusStrategy;
import dev.kaptan.api.model.builtin.cluster.LeaseStrategy;
import dev.kaptan.api.model.builtin.cluster.NamespaceStrategy;
import dev.kaptan.api.model.builtin.cluster.NodeStrategy;
import dev.kaptan.api.model.builtin.cluster.PodCertificateRequestStrategy;
import dev.kaptan.api.model.builtin.cluster.PriorityClassStrategy;
import dev.kaptan.api.model.builtin.cluster.StorageVersionMigrationStrategy;
import dev.kaptan.api.model.builtin.config.ConfigMapStrategy;
import dev.kaptan.api.model.builtin.config.SecretStrategy;
import dev.kaptan.api.model.builtin.config.ServiceAccountStrategy;
import dev.kaptan.api.model.builtin.device.DeviceTaintRuleStrategy;
import dev.kaptan.api.model.builtin.device.ResourceClaimStrategy;
import dev.kaptan.api.model.builtin.device.ResourceClaimTemplateStrategy;
import dev.kaptan.api.model.builtin.device.ResourceSliceStrategy;
import dev.kaptan.api.model.builtin.event.CoreEventStrategy;
import dev.kaptan.api.model.builtin.event.EventsEventStrategy;
import dev.kaptan.api.model.builtin.extension.ApiServiceStrategy;
import dev.kaptan.api.model.builtin.extension.CrdStrategy;
import dev.kaptan.api.model.builtin.extension.MutatingPolicyStrategy;
import dev.kaptan.api.model.builtin.extension.PolicyBindingStrategy;
import dev.kaptan.api.model.builtin.extension.ValidatingPolicyStrategy;
import dev.kaptan.api.model.builtin.extension.WebhookConfigurationStrategy;
import dev.kaptan.api.model.builtin.flow.FlowSchemaStrategy;
import dev.kaptan.api.model.builtin.flow.PriorityLevelStrategy;
import dev.kaptan.api.model.builtin.network.IngressClassStrategy;
import dev.kaptan.api.model.builtin.network.IngressStrategy;
import dev.kaptan.api.model.builtin.network.IpAddressStrategy;
import dev.kaptan.api.model.builtin.network.NetworkPolicyStrategy;
import dev.kaptan.api.model.builtin.network.ServiceCidrStrategy;
import dev.kaptan.api.model.builtin.pod.BindingStrategy;
import dev.kaptan.api.model.builtin.pod.PodStrategy;
import dev.kaptan.api.model.builtin.pod.PodTemplateStrategy;
import dev.kaptan.api.model.builtin.pod.RuntimeClassStrategy;
import dev.kaptan.api.model.builtin.policy.LimitRangeStrategy;
import dev.kaptan.api.model.builtin.policy.PodDisruptionBudgetStrategy;
import dev.kaptan.api.model.builtin.policy.ResourceQuotaStrategy;
import dev.kaptan.api.model.builtin.rbac.RoleBindingStrategy;
import dev.kaptan.api.model.builtin.rbac.RoleStrategy;
import dev.kaptan.api.model.builtin.service.EndpointSliceStrategy;
import dev.kaptan.api.model.builtin.service.EndpointsStrategy;
import dev.kaptan.api.model.builtin.service.ServiceStrategy;
import dev.kaptan.api.model.builtin.volume.CsiDriverStrategy;
import dev.kaptan.api.model.builtin.volume.CsiNodeStrategy;
import dev.kaptan.api.model.builtin.volume.PersistentVolumeClaimStrategy;
import dev.kaptan.api.model.builtin.volume.PersistentVolumeStrategy;
import dev.kaptan.api.model.builtin.volume.StorageClassStrategy;
import dev.kaptan.api.model.builtin.volume.VolumeAttachmentStrategy;
import dev.kaptan.api.model.builtin.volume.VolumeAttributesClassStrategy;
import dev.kaptan.api.model.builtin.workload.ControllerRevisionStrategy;
import dev.kaptan.api.model.builtin.workload.CronJobStrategy;
import dev.kaptan.api.model.builtin.workload.DaemonSetStrategy;
import dev.kaptan.api.model.builtin.workload.DeploymentStrategy;
import dev.kaptan.api.model.builtin.workload.JobStrategy;
import dev.kaptan.api.model.builtin.workload.ReplicaSetStrategy;
import dev.kaptan.api.model.builtin.workload.ReplicationControllerStrategy;
import dev.kaptan.api.model.builtin.workload.StatefulSetStrategy;
import dev.kaptan.api.model.custom.CrdValidator;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.rule.RejectingRuleCompiler;

/** Creates the strategy that a kind declaration names. */
final class KindStrategyFactory {

    private KindStrategyFactory() {}

    /**
     * Creates the strategy with the given class name, or the default strategy for an empty name.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    static KindStrategy named(String name, KubernetesRelease release) {
        return switch (name) {
            case "" -> KindStrategy.PLAIN;
            case "ApiServiceStrategy" -> new ApiServiceStrategy();
            case "BindingStrategy" -> new BindingStrategy();
            case "CertificateSigningRequestStrategy" -> new CertificateSigningRequestStrategy();
            case "ClusterRoleBindingStrategy" -> new RoleBindingStrategy(false);
            case "ClusterRoleStrategy" -> new RoleStrategy(false);
            case "ClusterTrustBundleStrategy" -> new ClusterTrustBundleStrategy();
            case "ConfigMapStrategy" -> new ConfigMapStrategy();
            case "ControllerRevisionStrategy" -> new ControllerRevisionStrategy();
            case "CoreEventStrategy" -> new CoreEventStrategy();
            case "CronJobStrategy" -> new CronJobStrategy();
            case "CsiDriverStrategy" -> new CsiDriverStrategy();
            case "DaemonSetStrategy" -> new DaemonSetStrategy();
            case "CrdStrategy" ->
                    new CrdStrategy(new CrdValidator(new RejectingRuleCompiler()), release);
            case "ComponentStatusStrategy" -> new ComponentStatusStrategy();
            case "DeploymentStrategy" -> new DeploymentStrategy();
            case "DeviceTaintRuleStrategy" -> new DeviceTaintRuleStrategy();
            case "EndpointSliceStrategy" -> new EndpointSliceStrategy();
            case "EndpointsStrategy" -> new EndpointsStrategy();
            case "EventsEventStrategy" -> new EventsEventStrategy();
            case "FlowSchemaStrategy" -> new FlowSchemaStrategy();
            case "GenerationStrategy" -> new GenerationStrategy();
            case "HorizontalPodAutoscalerStrategy" -> new HorizontalPodAutoscalerStrategy(release);
            case "HorizontalPodAutoscalerV1Strategy" ->
                    new HorizontalPodAutoscalerV1Strategy(release);
            case "IngressClassStrategy" -> new IngressClassStrategy();
            case "IngressStrategy" -> new IngressStrategy(release);
            case "IpAddressStrategy" -> new IpAddressStrategy();
            case "JobStrategy" -> new JobStrategy();
            case "LeaseStrategy" -> new LeaseStrategy();
            case "LimitRangeStrategy" -> new LimitRangeStrategy();
            case "MutatingPolicyBindingStrategy" -> new PolicyBindingStrategy(true);
            case "MutatingPolicyStrategy" -> new MutatingPolicyStrategy();
            case "NamespaceStrategy" -> new NamespaceStrategy();
            case "NetworkPolicyStrategy" -> new NetworkPolicyStrategy(release);
            case "NodeStrategy" -> new NodeStrategy(release);
            case "PersistentVolumeClaimStrategy" -> new PersistentVolumeClaimStrategy();
            case "PersistentVolumeStrategy" -> new PersistentVolumeStrategy();
            case "PodCertificateRequestStrategy" -> new PodCertificateRequestStrategy();
            case "PodDisruptionBudgetStrategy" -> new PodDisruptionBudgetStrategy();
            case "PodStrategy" -> new PodStrategy(release);
            case "PodTemplateStrategy" -> new PodTemplateStrategy();
            case "PriorityLevelStrategy" -> new PriorityLevelStrategy();
            case "ReplicaSetStrategy" -> new ReplicaSetStrategy();
            case "ReplicationControllerStrategy" -> new ReplicationControllerStrategy();
            case "ResourceClaimStrategy" -> new ResourceClaimStrategy(release);
            case "ResourceClaimTemplateStrategy" -> new ResourceClaimTemplateStrategy();
            case "ResourceQuotaStrategy" -> new ResourceQuotaStrategy();
            case "RoleBindingStrategy" -> new RoleBindingStrategy(true);
            case "RoleStrategy" -> new RoleStrategy(true);
            case "SecretStrategy" -> new SecretStrategy();
            case "ServiceCidrStrategy" -> new ServiceCidrStrategy(release);
            case "ServiceStrategy" -> new ServiceStrategy(release);
            case "SpecStatusStrategy" -> new SpecStatusStrategy();
            case "StorageClassStrategy" -> new StorageClassStrategy();
            case "StorageVersionMigrationStrategy" -> new StorageVersionMigrationStrategy();
            case "StatefulSetStrategy" -> new StatefulSetStrategy(release);
            case "ValidatingPolicyBindingStrategy" -> new PolicyBindingStrategy(false);
            case "ValidatingPolicyStrategy" -> new ValidatingPolicyStrategy();
            case "VolumeAttachmentStrategy" -> new VolumeAttachmentStrategy();
            case "WebhookConfigurationStrategy" -> new WebhookConfigurationStrategy();
            case "CsiNodeStrategy" -> new CsiNodeStrategy(release);
            case "VolumeAttributesClassStrategy" -> new VolumeAttributesClassStrategy();
            case "ServiceAccountStrategy" -> new ServiceAccountStrategy();
            case "PriorityClassStrategy" -> new PriorityClassStrategy();
            case "RuntimeClassStrategy" -> new RuntimeClassStrategy();
            case "ResourceSliceStrategy" -> new ResourceSliceStrategy();
            default -> throw new IllegalArgumentException("no strategy is named " + name);
        };
    }
}
