package dev.kaptan.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.kaptan.state.auth.AuthChange;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.node.StateNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The service opens no port to callers without a credential unless it is told to. */
class CredentialRequirementTest {

    @TempDir private Path directory;
    private String certificate;
    private String key;
    private String clientCa;

    @BeforeEach
    void createCertificates() throws Exception {
        var pki = new TestPki(directory);
        certificate = "tls.certificate=" + pki.file("server.crt");
        key = "tls.key=" + pki.file("server.key");
        clientCa = "tls.client-ca=" + pki.file("ca.crt");
    }

    @Test
    void refusesPlaintextAndTlsWithoutAClientCa() {
        assertRefused("tls.client-ca");
        assertRefused("tls.client-ca", certificate, key);
    }

    @Test
    void refusesAPlaintextPeerPortBesideAProtectedClientPort() {
        assertRefused("peer-tls.ca", certificate, key, clientCa, "peer-listen=127.0.0.1:0");
    }

    @Test
    void startsWithClientCertificatesAndOpensNoManagementPort() {
        try (var service = start(certificate, key, clientCa)) {
            assertThat(service.getBean(StateNode.class).port()).isPositive();
            assertThat(((WebServerApplicationContext) service).getWebServer().getPort())
                    .isNegative();
        }
    }

    @Test
    void startsWithoutCertificatesOnceAuthenticationIsEnabled() {
        try (var service = start("allow-anonymous=true")) {
            List.of(
                            new AuthChange.AddUser("root", null),
                            new AuthChange.GrantRole("root", "root"),
                            new AuthChange.Enable())
                    .forEach(change -> apply(service, change));
        }
        try (var service = start()) {
            assertThat(service.getBean(StateNode.class).port()).isPositive();
        }
    }

    private static void apply(ConfigurableApplicationContext service, AuthChange change) {
        service.getBean(StateNode.class).store().execute(new StoreCommand.ChangeAuth(change));
    }

    private void assertRefused(String missing, String... settings) {
        assertThatIllegalStateException()
                .isThrownBy(() -> start(settings).close())
                .withMessageStartingWith("kaptan.state." + missing + ": is missing, so anyone")
                .withMessageEndingWith("or set kaptan.state.allow-anonymous=true");
    }

    private ConfigurableApplicationContext start(String... settings) {
        return StateApplication.start(
                Stream.concat(
                                Stream.of(
                                        "listen=127.0.0.1:0",
                                        "data-dir=" + directory.resolve("data")),
                                Stream.of(settings))
                        .map(setting -> "--kaptan.state." + setting)
                        .toArray(String[]::new));
    }
}
