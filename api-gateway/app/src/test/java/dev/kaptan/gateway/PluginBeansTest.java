package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.nio.file.Path;

/** The gateway collects the plugin beans of a user's configuration class. */
class PluginBeansTest {

    private static final String NAMESPACES = "/api/v1/namespaces/";

    @Configuration(proxyBeanMethods = false)
    static class PluginBeans {
        @Bean
        TokenAuthenticator guests() {
            return (token, audiences) -> {
                if (token.equals("broken")) {
                    throw new NoClassDefFoundError();
                }
                return token.equals("guest")
                        ? new TokenAuthenticator.Identity(User.of("guest"))
                        : null;
            };
        }

        @Bean
        Authorizer onlyDefault() {
            return (user, request) ->
                    request.name().equals("default")
                            ? new Decision.Allowed("")
                            : new Decision.Denied("only default");
        }
    }

    @Test
    void beansAuthenticateAndAuthorizeRequests(@TempDir Path folder) throws Exception {
        try (var gateway =
                TestGateway.start(
                        folder,
                        ApiServer::start,
                        "--spring.main.sources=" + PluginBeans.class.getName())) {
            var client = gateway.withoutCertificate();
            assertThat(
                            gateway.get(
                                            client,
                                            NAMESPACES + "default",
                                            "Authorization",
                                            "Bearer guest")
                                    .statusCode())
                    .isEqualTo(200);
            assertThat(
                            gateway.get(
                                            client,
                                            NAMESPACES + "kube-system",
                                            "Authorization",
                                            "Bearer guest")
                                    .body())
                    .contains("Forbidden", "only default");
            assertThat(
                            gateway.get(
                                            client,
                                            NAMESPACES + "default",
                                            "Authorization",
                                            "Bearer broken")
                                    .statusCode())
                    .isEqualTo(401);
        }
    }
}
