package dev.kaptan.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.ratis.RatisSettings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.util.unit.DataSize;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class StatePropertiesTest {

    @Test
    void hasTheExpectedDefaults() {
        assertThat(bind(Map.of()))
                .isEqualTo(
                        new StateProperties(
                                StateProperties.RATIS,
                                Path.of("data/state"),
                                "127.0.0.1:2379",
                                false,
                                "default",
                                "kaptan",
                                new StateProperties.Tls(null, null, null),
                                null,
                                new StateProperties.PeerTls(null, null, null),
                                null,
                                StateProperties.InitialClusterState.NEW,
                                List.of(),
                                Duration.ofMinutes(5),
                                0,
                                DataSize.ofMegabytes(64),
                                DataSize.ofMegabytes(8),
                                DataSize.ofMegabytes(32),
                                Duration.ofSeconds(7),
                                Duration.ofMillis(800),
                                DataSize.ofBytes(0),
                                Duration.ofMinutes(10)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "election-timeout|100ms|kaptan.state.election-timeout: must be at least 400ms and"
                        + " less than 60s",
                "name|a b|kaptan.state.name: 'a b' is not a valid name; use letters, digits, '.',"
                        + " '_' and '-'",
                "segment-size|1MB|kaptan.state.segment-size: 1048576B is too small; use at least"
                        + " 8MB",
                "quota|1MB|kaptan.state.quota: 1048576B is too small; use at least 16MB",
                "history-retention|-1s|kaptan.state.history-retention: must not be negative; use 0"
                        + " for no limit",
                "history-revisions|-5|kaptan.state.history-revisions: must not be negative; use 0"
                        + " for no limit",
                "request-timeout|soon|kaptan.state.request-timeout: invalid value 'soon' ('soon' is"
                        + " not a valid duration)",
            })
    void namesTheInvalidPropertyAndHowToFixIt(String property, String value, String message) {
        assertThatExceptionOfType(BindException.class)
                .isThrownBy(() -> bind(Map.of("kaptan.state." + property, value)))
                .extracting(StartupFailureMessage::describe)
                .isEqualTo(message);
    }

    @Test
    void listsTheAvailableEngines() {
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() -> StorageEnginePlugin.named("paper"))
                .withMessageStartingWith(
                        "kaptan.state.engine: there is no engine 'paper' on the class path; use"
                                + " ratis");
    }

    @Test
    void requiresAHostAndAPort() {
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() ->
                        StateSettingsFactory.grpc(bind(Map.of("kaptan.state.listen", "2379"))))
                .withMessage(
                        "kaptan.state.listen: '2379' is not a valid host:port, such as"
                                + " 127.0.0.1:2379");
    }

    @Test
    void requiresClientCertificatesWhenAClientCaIsSet(@TempDir Path directory) throws Exception {
        var certificate = Files.createFile(directory.resolve("server.crt"));
        var key = Files.createFile(directory.resolve("server.key"));
        var ca = Files.createFile(directory.resolve("ca.crt"));
        var properties = new HashMap<String, String>();
        assertThat(StateSettingsFactory.grpc(bind(properties)).tls()).isNull();
        properties.put("kaptan.state.tls.certificate", certificate.toString());
        properties.put("kaptan.state.tls.key", key.toString());
        assertThat(StateSettingsFactory.grpc(bind(properties)).tls())
                .isEqualTo(new GrpcSettings.Tls(certificate, key, null));
        properties.put("kaptan.state.tls.client-ca", ca.toString());
        assertThat(StateSettingsFactory.grpc(bind(properties)).tls())
                .isEqualTo(new GrpcSettings.Tls(certificate, key, ca));
    }

    @ParameterizedTest
    @CsvSource({"certificate,key", "key,certificate", "client-ca,certificate"})
    void reportsMissingTlsSettings(String given, String lacking, @TempDir Path directory)
            throws Exception {
        var file = Files.createFile(directory.resolve("file")).toString();
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() ->
                        StateSettingsFactory.grpc(bind(Map.of("kaptan.state.tls." + given, file))))
                .withMessage(
                        "kaptan.state.tls."
                                + lacking
                                + ": is missing; TLS requires tls.certificate and tls.key, and"
                                + " tls.client-ca to require client certificates");
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificate", "key", "client-ca"})
    void doesNotTreatAnEmptyTlsFileNameAsUnset(String empty, @TempDir Path directory)
            throws Exception {
        var file = Files.createFile(directory.resolve("file")).toString();
        var properties = new HashMap<String, String>();
        List.of("certificate", "key", "client-ca")
                .forEach(name -> properties.put("kaptan.state.tls." + name, file));
        properties.put("kaptan.state.tls." + empty, "");
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() -> StateSettingsFactory.grpc(bind(properties)))
                .withMessageStartingWith("kaptan.state.tls." + empty + ": ");
    }

    /** With TLS enabled, Ratis both presents and requires certificates. */
    @Test
    void requiresAllPeerTlsFilesOrNone(@TempDir Path directory) throws Exception {
        var file = Files.createFile(directory.resolve("peer.pem")).toString();
        var properties = new HashMap<String, String>();
        properties.put("kaptan.state.peer-listen", "127.0.0.1:2380");
        properties.put("kaptan.state.peer-tls.certificate", file);
        properties.put("kaptan.state.peer-tls.key", file);
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() -> PeerSettingsFactory.transport(bind(properties)))
                .withMessage(
                        "kaptan.state.peer-tls.ca: is missing; set all of peer-tls.certificate,"
                                + " peer-tls.key, peer-tls.ca or none");
    }

    @Test
    void requiresADirectory(@TempDir Path directory) throws Exception {
        var file = Files.createFile(directory.resolve("file")).toString();
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() ->
                        StateSettingsFactory.ratis(bind(Map.of("kaptan.state.data-dir", file))))
                .withMessageStartingWith(
                        "kaptan.state.data-dir: cannot create the directory " + file);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a=http://h:1|kaptan.state.initial-cluster: has no member 'default'; add"
                        + " default=http://HOST:PORT, or set kaptan.state.name",
                "default=h:1|kaptan.state.initial-cluster: 'default=h:1' is not a valid member; use"
                        + " a comma-separated list of NAME=http://HOST:PORT",
                "default=https://h:1|kaptan.state.initial-cluster: 'default=https://h:1' has to"
                        + " begin with http:// without peer-tls.certificate",
                "default=http://h:1,b=http://h:1|kaptan.state.initial-cluster: lists a member or an"
                        + " address twice; each must be unique",
                "default=http://h:1,b=http://h:2|kaptan.state.peer-listen: is missing; set the"
                        + " host:port on which peers reach this member",
            })
    void explainsAnInvalidInitialCluster(String value, String message) {
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() ->
                        PeerSettingsFactory.members(
                                bind(Map.of("kaptan.state.initial-cluster", value))))
                .withMessage(message);
    }

    @Test
    void parsesMembersInEtcdFormat() {
        var properties =
                bind(
                        Map.of(
                                "kaptan.state.name",
                                "b",
                                "kaptan.state.allow-anonymous",
                                "true",
                                "kaptan.state.peer-listen",
                                "0.0.0.0:2380",
                                "kaptan.state.initial-cluster",
                                "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380"));
        assertThat(PeerSettingsFactory.members(properties))
                .containsExactly(
                        new RatisSettings.Peer("a", "10.0.0.1:2380"),
                        new RatisSettings.Peer("b", "10.0.0.2:2380"));
        assertThat(PeerSettingsFactory.transport(properties))
                .isEqualTo(
                        new RatisSettings.TransportSettings(
                                new InetSocketAddress("0.0.0.0", 2380),
                                null,
                                Duration.ofMillis(800)));
    }

    private static StateProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("kaptan.state", StateProperties.class);
    }
}
