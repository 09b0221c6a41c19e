package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.plugin.Plugins;

import org.jspecify.annotations.Nullable;

import java.time.Clock;

/**
 * The settings of an {@link InMemoryApiServer}.
 *
 * @param address the endpoint of the {@code kubernetes} Service, on this host
 * @param port the port that the {@code kubernetes} Service advertises
 * @param rbac whether to enforce RBAC; otherwise every user is an administrator
 * @param serviceAccounts the token keys; null to generate them
 * @param extensions checks and discovers the servers behind APIServices
 */
public record InMemoryServerSettings(
        Clock clock,
        String address,
        int port,
        boolean rbac,
        String serviceCidr,
        AdmissionConfig admission,
        @Nullable ServiceAccountKeys serviceAccounts,
        ServedApis apis,
        Plugins plugins,
        Auditor auditor,
        AggregationConfig extensions) {

    private static final String SERVICE_RANGE = "10.96.0.0/16";

    /** Returns settings with the default Service CIDR and admission plugins. */
    public static InMemoryServerSettings of(Clock clock, int port, boolean rbac) {
        return new InMemoryServerSettings(
                clock,
                "127.0.0.1",
                port,
                rbac,
                SERVICE_RANGE,
                AdmissionConfig.BUILT_IN,
                null,
                ServedApis.all(KubernetesRelease.DEFAULT),
                Plugins.NONE,
                Auditor.NONE,
                AggregationConfig.NONE);
    }

    /** Returns these settings for a server of another Kubernetes release. */
    public InMemoryServerSettings with(KubernetesRelease other) {
        return with(ServedApis.all(other));
    }

    /** Returns these settings for a server of other APIs. */
    public InMemoryServerSettings with(ServedApis other) {
        return new InMemoryServerSettings(
                clock,
                address,
                port,
                rbac,
                serviceCidr,
                admission,
                serviceAccounts,
                other,
                plugins,
                auditor,
                extensions);
    }

    /** Returns these settings with the default Service ranges of other IP families. */
    public InMemoryServerSettings with(ClusterIpFamily family) {
        return withServiceCidr(family.join(SERVICE_RANGE, ClusterIpFamily.IPV6_SERVICE_RANGE));
    }

    /** Returns these settings with another Service range, or one of each IP family. */
    public InMemoryServerSettings withServiceCidr(String other) {
        return new InMemoryServerSettings(
                clock,
                address,
                port,
                rbac,
                other,
                admission,
                serviceAccounts,
                apis,
                plugins,
                auditor,
                extensions);
    }

    /** Returns these settings with another endpoint of the {@code kubernetes} Service. */
    public InMemoryServerSettings advertising(String otherAddress, int otherPort) {
        return new InMemoryServerSettings(
                clock,
                otherAddress,
                otherPort,
                rbac,
                serviceCidr,
                admission,
                serviceAccounts,
                apis,
                plugins,
                auditor,
                extensions);
    }

    /** Returns these settings with the keys of ServiceAccount tokens. */
    public InMemoryServerSettings with(ServiceAccountKeys other) {
        return new InMemoryServerSettings(
                clock,
                address,
                port,
                rbac,
                serviceCidr,
                admission,
                other,
                apis,
                plugins,
                auditor,
                extensions);
    }

    /** Returns these settings with another selection of admission plugins. */
    public InMemoryServerSettings with(AdmissionConfig other) {
        return new InMemoryServerSettings(
                clock,
                address,
                port,
                rbac,
                serviceCidr,
                other,
                serviceAccounts,
                apis,
                plugins,
                auditor,
                extensions);
    }

    /** Returns these settings with other added plugins. */
    public InMemoryServerSettings with(Plugins other) {
        return new InMemoryServerSettings(
                clock,
                address,
                port,
                rbac,
                serviceCidr,
                admission,
                serviceAccounts,
                apis,
                other,
                auditor,
                extensions);
    }
}
