package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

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

    /** Listed only as a service, as for {@code kaptan up --plugins}. */
    public static final class RejectAll implements ValidatingAdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            throw request.forbidden("closed by a service");
        }
    }

    @Test
    void anAddedJarIsEnforcedOrStopsTheStart(@TempDir Path folder) throws Exception {
        var jar = folder.resolve("added.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/services/" + Plugin.class.getName()));
            out.write(RejectAll.class.getName().getBytes(UTF_8));
        }
        var thread = Thread.currentThread();
        var own = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, own)) {
            thread.setContextClassLoader(loader);
            try (var gateway =
                    TestGateway.start(folder, ApiServer::start, "--kaptan.added-jars=" + jar)) {
                var create =
                        gateway.request(NAMESPACES + "default/configmaps")
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString("{\"metadata\": {\"name\": \"a\"}}"));
                assertThat(gateway.admin().send(create.build(), BodyHandlers.ofString()).body())
                        .contains("closed by a service");
            }
        } finally {
            thread.setContextClassLoader(own);
        }

        var damaged = Files.writeString(folder.resolve("damaged.jar"), "truncated");
        assertThatThrownBy(() ->
                        TestGateway.start(
                                Files.createDirectory(folder.resolve("second")),
                                ApiServer::start,
                                "--kaptan.added-jars=" + damaged))
                .satisfies(failure ->
                        assertThat(StartupFailureDescriber.describe(failure))
                                .startsWith(damaged + " is not a jar"));
    }
}
