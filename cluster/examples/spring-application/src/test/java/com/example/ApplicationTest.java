package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import org.testcontainers.postgresql.PostgreSQLContainer;

import java.io.File;

class ApplicationTest {

    private static final String ANN_MAY_EDIT =
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: ann}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ann}]
            """;

    private static ConfigurableApplicationContext start(PostgreSQLContainer database) {
        return SpringApplication.run(
                Application.class,
                "--server.port=0",
                "--KAPTAN_KEY=" + "A".repeat(43),
                "--spring.datasource.url=" + database.getJdbcUrl(),
                "--spring.datasource.username=" + database.getUsername(),
                "--spring.datasource.password=" + database.getPassword());
    }

    private static KubernetesClient annIn(String group) {
        var config = Config.fromKubeconfig(new File("target/kubeconfig"));
        config.setImpersonateUsername("ann");
        config.setImpersonateGroups(group);
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    @Test
    void theClusterUsesTheDatabaseTheManagerAndTheMeters() {
        try (var database = new PostgreSQLContainer("postgres:16")) {
            database.start();
            try (var application = start(database)) {
                application.getBean(KubernetesClient.class).resource(ANN_MAY_EDIT).create();
            }

            try (var application = start(database);
                    var developer = annIn("developers");
                    var auditor = annIn("auditors")) {
                assertThat(auditor.secrets().list().getItems())
                        .as("by the stored RoleBinding")
                        .isEmpty();
                assertThatThrownBy(() -> developer.secrets().list())
                        .hasMessageContaining("denied by onlyAuditorsReadSecrets");

                var port = application.getEnvironment().getProperty("local.server.port");
                var denied =
                        "/actuator/metrics/apiserver.request?tag=resource:secrets&tag=code:403";
                assertThat(
                                RestClient.create("http://127.0.0.1:" + port)
                                        .get()
                                        .uri(denied)
                                        .retrieve()
                                        .body(String.class))
                        .contains("\"COUNT\"");
            }
        }
    }
}
