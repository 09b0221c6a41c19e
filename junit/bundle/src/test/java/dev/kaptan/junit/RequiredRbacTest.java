package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.List;

@KaptanTest
class RequiredRbacTest {

    private static void work(KubernetesClient client) {
        client.configMaps().inAnyNamespace().list();
        client.configMaps().list();
        var map =
                client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("a")
                                .endMetadata()
                                .build());
        map.serverSideApply();
        client.configMaps().withName("a").delete();
        client.apps().deployments().withName("web").get();
    }

    @Test
    void theRolesAreMinimalAndSufficient(Kaptan cluster, KubernetesClient admin) {
        work(cluster.connect("operator").client(KubernetesClient.class));
        var yaml = cluster.requiredRbac("operator");
        assertThat(yaml)
                .isEqualTo(
                        """
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: ClusterRole
                        metadata:
                          name: "operator"
                        rules:
                        - apiGroups: [""]
                          resources: [configmaps]
                          verbs: [list]
                        ---
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: Role
                        metadata:
                          name: "operator"
                          namespace: "%s"
                        rules:
                        - apiGroups: [""]
                          resources: [configmaps]
                          verbs: [create, delete, patch]
                        - apiGroups: ["apps"]
                          resources: [deployments]
                          verbs: [get]
                        """
                                .formatted(admin.getNamespace()));

        var limited =
                cluster.connect("limited")
                        .asServiceAccount("limited")
                        .client(KubernetesClient.class);
        assertThatThrownBy(() -> work(limited)).hasMessageContaining("cannot list resource");
        admin.resourceList(yaml).create();
        for (var kind : List.of("Role", "ClusterRole")) {
            admin.resource(
                            """
                            apiVersion: rbac.authorization.k8s.io/v1
                            kind: %1$sBinding
                            metadata: {name: operator}
                            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %1$s, name: operator}
                            subjects: [{kind: ServiceAccount, namespace: %2$s, name: limited}]
                            """
                                    .formatted(kind, admin.getNamespace()))
                    .create();
        }
        cluster.awaitIdle();
        work(limited);
    }

    @Test
    void anUnknownClientIsRejected(Kaptan cluster) {
        assertThatThrownBy(() -> cluster.requiredRbac("opertor"))
                .hasMessageStartingWith("the client 'opertor' has made no request");
    }
}
