package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AddressClaimAdmission;
import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.CsrRequesterAdmission;
import dev.kaptan.api.engine.admission.DefaultIngressClass;
import dev.kaptan.api.engine.admission.DefaultStorageClass;
import dev.kaptan.api.engine.admission.DefaultTolerationSeconds;
import dev.kaptan.api.engine.admission.IgnoredFieldWarner;
import dev.kaptan.api.engine.admission.NamespaceLifecycle;
import dev.kaptan.api.engine.admission.NodeRestriction;
import dev.kaptan.api.engine.admission.OwnerReferencesPermissionEnforcement;
import dev.kaptan.api.engine.admission.PersistentVolumeClaimResize;
import dev.kaptan.api.engine.admission.PodResizeValidator;
import dev.kaptan.api.engine.admission.PodSecurityAdmission;
import dev.kaptan.api.engine.admission.PodTopologyLabels;
import dev.kaptan.api.engine.admission.PriorityAdmission;
import dev.kaptan.api.engine.admission.RbacEscalationAdmission;
import dev.kaptan.api.engine.admission.RuntimeClassAdmission;
import dev.kaptan.api.engine.admission.ServiceAccountAdmission;
import dev.kaptan.api.engine.admission.StorageObjectInUseProtection;
import dev.kaptan.api.engine.admission.TaintNodesByCondition;
import dev.kaptan.api.engine.admission.address.AddressPermissionAdmission;
import dev.kaptan.api.engine.admission.certificate.CertificateApproval;
import dev.kaptan.api.engine.admission.certificate.CertificateSigning;
import dev.kaptan.api.engine.admission.certificate.CertificateSubjectRestriction;
import dev.kaptan.api.engine.admission.certificate.ClusterTrustBundleAttest;
import dev.kaptan.api.engine.admission.certificate.CsrConditionTimeDefaulter;
import dev.kaptan.api.engine.admission.certificate.PodCertificateVerifier;
import dev.kaptan.api.engine.admission.device.ClaimStatusAuthorization;
import dev.kaptan.api.engine.admission.device.DeviceRequestAdmission;
import dev.kaptan.api.engine.admission.device.DeviceTaintTimeDefaulter;
import dev.kaptan.api.engine.admission.limitrange.LimitRanger;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.mutation.GuardedAdmission;
import dev.kaptan.api.engine.admission.policy.MutatingPolicyAdmission;
import dev.kaptan.api.engine.admission.policy.ValidatingPolicyAdmission;
import dev.kaptan.api.engine.admission.quota.ResourceQuotaAdmission;
import dev.kaptan.api.engine.admission.webhook.AdmissionWebhookInvoker;
import dev.kaptan.api.engine.admission.webhook.MutatingAdmissionWebhook;
import dev.kaptan.api.engine.admission.webhook.ValidatingAdmissionWebhook;
import dev.kaptan.api.engine.authorization.rbac.RbacAuthorizer;
import dev.kaptan.api.engine.bootstrap.MandatoryFlowControlAdmission;
import dev.kaptan.api.engine.extension.crd.TerminatingCrdAdmission;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Builds the admission chain, with the built-in plugins in upstream's order ({@code
 * AllOrderedPlugins}).
 */
record AdmissionChainFactory(
        ApiServerConfig config,
        ResourceRegistry registry,
        Authorizer authorizer,
        RbacAuthorizer roles) {

    /**
     * @param serving whether all bootstrap objects have been created
     * @param terminating whether the CRD of a name is being deleted
     */
    AdmissionChain create(BooleanSupplier serving, Predicate<String> terminating) {
        var resources = registry.current();
        var hooks =
                new AdmissionWebhookInvoker(
                        new WebhookEndpointResolver(
                                resources, config.backends().webhooks(), config.random()),
                        config.backends().webhooks(),
                        config.random(),
                        serving);
        return new AdmissionChain(
                config.features().admission(),
                List.of(
                        new NamespaceLifecycle(resources, config.clock()),
                        new LimitRanger(resources),
                        new ServiceAccountAdmission(resources, config.random()),
                        new NodeRestriction(
                                resources,
                                authorizer,
                                config.security().serviceAccounts().issuer()),
                        new TaintNodesByCondition(),
                        new PodSecurityAdmission(
                                resources, config.features().admission().podSecurity()),
                        new PriorityAdmission(resources),
                        new DefaultTolerationSeconds(),
                        new DefaultStorageClass(resources),
                        new StorageObjectInUseProtection(),
                        new OwnerReferencesPermissionEnforcement(registry, authorizer),
                        new PersistentVolumeClaimResize(resources),
                        new PodResizeValidator(resources),
                        new RuntimeClassAdmission(registry),
                        new CertificateApproval(authorizer),
                        new CertificateSigning(authorizer),
                        new ClusterTrustBundleAttest(authorizer),
                        new CertificateSubjectRestriction(),
                        new DefaultIngressClass(resources),
                        new PodTopologyLabels(resources)),
                builtIn ->
                        GuardedAdmission.of(
                                config.features().plugins(),
                                builtIn,
                                request ->
                                        new AdmissionMatchContext(
                                                request, registry.current(), authorizer),
                                serving),
                List.of(
                        new MutatingPolicyAdmission(registry, authorizer, serving),
                        new MutatingAdmissionWebhook(registry, authorizer, hooks),
                        new ValidatingPolicyAdmission(registry, authorizer, serving),
                        new ValidatingAdmissionWebhook(registry, authorizer, hooks),
                        new ResourceQuotaAdmission(resources, config.clock())),
                List.of(
                        new CsrRequesterAdmission(),
                        new AddressClaimAdmission(registry, config.clock()),
                        new AddressPermissionAdmission(registry, authorizer),
                        new CsrConditionTimeDefaulter(config.clock()),
                        new PodCertificateVerifier(authorizer, config.clock()),
                        new DeviceTaintTimeDefaulter(config.clock()),
                        new RbacEscalationAdmission(roles),
                        new DeviceRequestAdmission(resources),
                        new ClaimStatusAuthorization(resources.kinds().release(), authorizer),
                        new IgnoredFieldWarner(resources),
                        new MandatoryFlowControlAdmission(),
                        new TerminatingCrdAdmission(terminating)));
    }
}
