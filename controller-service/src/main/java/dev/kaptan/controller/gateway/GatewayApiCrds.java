package dev.kaptan.controller.gateway;

import dev.kaptan.controller.crd.BundledCrdInstaller;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import java.util.List;

/** The CRDs of the Gateway API kinds that Kaptan implements. */
final class GatewayApiCrds {

    private static final String GROUP = "gateway.networking.k8s.io";
    private static final String STABLE = "v1";
    private static final String BETA = "v1beta1";
    private static final String GRANTS = "referencegrants";
    private static final List<String> KINDS =
            List.of("gatewayclasses", "gateways", "httproutes", GRANTS);

    private GatewayApiCrds() {}

    static BundledCrdInstaller of(KubernetesClient client) {
        return new BundledCrdInstaller(
                client,
                GROUP,
                List.of(STABLE, BETA),
                KINDS,
                kind -> read(kind, client.getKubernetesSerialization()));
    }

    static CustomResourceDefinition read(String kind, KubernetesSerialization serialization) {
        var definition = BundledCrdInstaller.read(GatewayApiCrds.class, kind, serialization);
        return new CustomResourceDefinitionBuilder(definition)
                .editSpec()
                .withVersions(versions(definition.getSpec().getVersions().getFirst(), kind))
                .endSpec()
                .build();
    }

    /**
     * Returns the CRD's v1 and v1beta1 versions. ReferenceGrants are stored as v1beta1, so that
     * users can still install the CRD from an older Gateway API release.
     */
    private static List<CustomResourceDefinitionVersion> versions(
            CustomResourceDefinitionVersion stable, String kind) {
        boolean older = kind.equals(GRANTS);
        return List.of(
                new CustomResourceDefinitionVersionBuilder(stable).withStorage(!older).build(),
                new CustomResourceDefinitionVersionBuilder(stable)
                        .withName(BETA)
                        .withStorage(older)
                        .build());
    }
}
