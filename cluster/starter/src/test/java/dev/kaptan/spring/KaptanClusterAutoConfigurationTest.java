package dev.kaptan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.event.AuthenticationSuccessEvent;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.event.AuthorizationDeniedEvent;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.authentication.OpaqueTokenAuthenticationProvider;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

@ExtendWith(OutputCaptureExtension.class)
class KaptanClusterAutoConfigurationTest {

    @TempDir Path directory;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Bean
        MutatingAdmissionPlugin stamp() {
            return request -> {
                if (request.isFor("", "configmaps") && request.object() != null) {
                    request.requireObject()
                            .withObject("/metadata/labels")
                            .put("author", request.user().name());
                }
            };
        }

        final List<String> denied = new CopyOnWriteArrayList<>();

        @Bean
        AuthorizationManager<RequestInfo> noDiscovery() {
            return (caller, request) -> new AuthorizationDecision(!request.path().equals("/apis"));
        }

        @EventListener
        void onDenial(AuthorizationDeniedEvent<RequestInfo> event) {
            denied.add(event.getAuthentication().get().getName() + " " + event.getObject().path());
        }

        @EventListener
        void onSignIn(AuthenticationSuccessEvent event) {
            denied.add("signed in: " + event.getAuthentication().getName());
        }

        /** It is for the application's own endpoints. */
        @Bean
        @Order(0)
        AuthenticationProvider anyToken() {
            return new OpaqueTokenAuthenticationProvider(token ->
                    new DefaultOAuth2AuthenticatedPrincipal(
                            "thief", Map.of("sub", "thief"), List.of()));
        }

        @Bean
        AuthenticationProvider opaqueTokens() {
            return new OpaqueTokenAuthenticationProvider(token -> {
                if (!token.equals("open-sesame")) {
                    throw new BadOpaqueTokenException("not active");
                }
                return new DefaultOAuth2AuthenticatedPrincipal(
                        "ali",
                        Map.of("sub", "ali"),
                        AuthorityUtils.createAuthorityList("woodcutters"));
            });
        }
    }

    private static ConfigurableApplicationContext run(String... arguments) {
        return SpringApplication.run(Application.class, arguments);
    }

    private static KubernetesClient client(Path kubeconfig, String token) {
        var config =
                new ConfigBuilder(Config.fromKubeconfig(kubeconfig.toFile()))
                        .withClientCertData(null)
                        .withClientKeyData(null)
                        .withOauthToken(token);
        return new KubernetesClientBuilder().withConfig(config.build()).build();
    }

    @Test
    void theApplicationsBeansExtendItsCluster() throws IOException {
        var kubeconfig = directory.resolve("new/kubeconfig");
        try (var context =
                        run(
                                "--kaptan.cluster.nodes=2",
                                "--kaptan.cluster.authentication-providers=opaqueTokens",
                                "--kaptan.cluster.kubeconfig=" + kubeconfig);
                var ali = client(kubeconfig, "open-sesame");
                var thief = client(kubeconfig, "open-barley")) {
            var admin = context.getBean(KubernetesClient.class);
            assertThat(admin.nodes().list().getItems()).hasSize(2);
            assertThat(
                            admin.resource(
                                            new ConfigMapBuilder()
                                                    .withNewMetadata()
                                                    .withName("a")
                                                    .endMetadata()
                                                    .build())
                                    .create()
                                    .getMetadata()
                                    .getLabels())
                    .containsEntry("author", "kubernetes-admin");

            var user = ali.resource(new SelfSubjectReview()).create().getStatus().getUserInfo();
            assertThat(user.getUsername()).isEqualTo("ali");
            assertThat(user.getGroups()).containsExactly("woodcutters", "system:authenticated");
            assertThatThrownBy(() -> thief.resource(new SelfSubjectReview()).create())
                    .hasMessageContaining("Unauthorized");
            assertThat(ali.raw("/api")).contains("APIVersions");
            assertThatThrownBy(() -> ali.raw("/apis"))
                    .hasMessageContaining("denied by noDiscovery");
            assertThat(context.getBean(Application.class).denied).containsExactly("ali /apis");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kubeconfig)))
                    .isEqualTo("rw-------");

            var health = context.getBean("kaptanHealthIndicator", HealthIndicator.class);
            assertThat(health.health().getStatus()).isEqualTo(Status.UP);
            context.getBean(KaptanCluster.class).stop("scheduler");
            assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.health().getDetails()).containsEntry("scheduler", "not ready");
            assertThat(context.getEnvironment().getProperty("spring.main.keep-alive"))
                    .isEqualTo("true");
        }
        assertThat(kubeconfig).doesNotExist();
    }

    @Test
    void theClusterCanBeTurnedOff() {
        try (var context = run("--kaptan.cluster.enabled=false")) {
            assertThat(context.getBeanNamesForType(KaptanCluster.class)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--kaptan.cluster.node=3 | unknown property"
                        + " kaptan.cluster.node; the most similar one is"
                        + " kaptan.cluster.nodes",
                "--kaptan.cluster.authentication-providers=stamp | providers: 'stamp' is no"
                        + " AuthenticationProvider bean",
                "--kaptan.cluster.directory=target/unused | needs a key: set"
                        + " kaptan.cluster.encryption-keys",
                "--kaptan.cluster.encryption-keys=AAAA | has no DataSource and no"
                        + " kaptan.cluster.directory",
                "--kaptan.cluster.disable=shceduler | cluster did not start: there is no component"
                        + " 'shceduler'",
                "--kaptan.cluster.kubeconfig=target/classes/META-INF/spring.factories |"
                        + " spring.factories exists, and Kaptan did not write it"
            })
    void aMistakeIsReportedWithoutAStackTrace(String argument, String line, CapturedOutput output) {
        assertThatThrownBy(() -> run(argument, "--kaptan.cluster.enable-only="));
        assertThat(output).contains("APPLICATION FAILED TO START", line).doesNotContain("\tat ");
    }

    @Test
    void idesFindADescriptionOfEveryProperty() throws IOException {
        var metadata =
                JsonMapper.shared()
                        .readTree(
                                Files.readString(
                                        Path.of(
                                                "target/classes/META-INF/spring-configuration-metadata.json")));
        assertThat(metadata.path("properties"))
                .hasSize(KaptanClusterProperties.class.getRecordComponents().length)
                .allMatch(property -> property.has("description"));
    }
}
