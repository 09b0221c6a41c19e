package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.pki.TestCredentials;
import dev.kaptan.testing.ExternalCommand;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tests the errors that kubectl shows for invalid input and invalid credentials, and that nothing
 * is written.
 */
@NeedsEngine
@Tag("nightly")
class RejectedRequestsIT {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String INVALID_NAME_MESSAGE =
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-'"
                    + " or '.', and must start and end with an alphanumeric character (e.g."
                    + " 'example.com', regex used for validation is"
                    + " '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";

    @TempDir static Path folder;
    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.on(StoreBackend.chosen(), Map.of(), 1);
    }

    @AfterEach
    void assertNothingWasCreated() {
        assertThat(cluster.get("get", "configmaps", "-A", "-o", "name"))
                .doesNotContainIgnoringCase("bad");
    }

    private static String map(String name, String more) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n" + more + "\n";
    }

    /** Creates invalid YAML with kubectl and returns the error. */
    private static String createExpectingError(String yaml, String... options) {
        var result = cluster.kubectlWithInput(yaml, createArgs(options));
        assertThat(result.exitCode()).isEqualTo(1);
        return result.errors();
    }

    private static String[] createArgs(String... options) {
        return Stream.concat(Stream.of("create", "-f", "-"), Arrays.stream(options))
                .toArray(String[]::new);
    }

    /** Sends raw bytes through kubectl and returns the API server's error. */
    private static String postExpectingError(String path, String body) throws IOException {
        var file = Files.writeString(folder.resolve("body"), body);
        var result = cluster.kubectl("create", "--raw", path, "-f", file.toString());
        assertThat(result.exitCode()).isEqualTo(1);
        return result.errors();
    }

    @Test
    void rejectsTextThatIsNotAnObject() throws IOException {
        assertThat(createExpectingError("apiVersion: v1\nkind: ConfigMap\n  metadata: x"))
                .contains("error converting YAML to JSON");
        assertThat(postExpectingError(MAPS, "{\"metadata\":"))
                .isEqualTo(
                        "Error from server (BadRequest): the object provided is unrecognized (must"
                                + " be of type ConfigMap): couldn't get version/kind; json parse"
                                + " error: unexpected end of JSON input ({\"metadata\":)\n");
    }

    @Test
    void unknownFieldsAreRejectedWarnedAboutOrIgnored() {
        var unknown =
                "Error from server (BadRequest): error when creating \"STDIN\": ConfigMap in"
                        + " version \"v1\" cannot be handled as a ConfigMap: strict decoding error:"
                        + " unknown field \"colour\"\n";
        assertThat(createExpectingError(map("bad", "colour: blue"))).isEqualTo(unknown);
        assertThat(createExpectingError(map("bad", "colour: blue"), "--validate=strict"))
                .isEqualTo(unknown);
        assertThat(createWithUnknownField("warned", "--validate=warn"))
                .isEqualTo("Warning: unknown field \"colour\"\n");
        assertThat(createWithUnknownField("quiet", "--validate=ignore")).isEmpty();
    }

    /** Creates a ConfigMap with an unknown field and returns kubectl's warnings. */
    private static String createWithUnknownField(String name, String validate) {
        var result =
                cluster.kubectlWithInput(map(name, "colour: blue"), "create", "-f", "-", validate);
        result.orThrow();
        assertThat(cluster.get("get", "configmap", name, "-o", "yaml")).doesNotContain("colour");
        return result.errors();
    }

    @Test
    void rejectsValuesOfTheWrongType() {
        assertThat(createExpectingError(map("bad", "data: {a: 1}")))
                .isEqualTo(
                        "Error from server (BadRequest): error when creating \"STDIN\": ConfigMap"
                            + " in version \"v1\" cannot be handled as a ConfigMap: json: cannot"
                            + " unmarshal number into Go struct field ConfigMap.data of type"
                            + " string\n");
    }

    @Test
    void rejectsNamesThatAreNotDnsNames() {
        assertThat(createExpectingError(map("Bad_Name", "")))
                .isEqualTo(
                        "The ConfigMap \"Bad_Name\" is invalid: metadata.name: Invalid value:"
                                + " \"Bad_Name\": "
                                + INVALID_NAME_MESSAGE
                                + "\n");
    }

    @Test
    void rejectsBodiesOverThreeMebibytes() throws IOException {
        var big =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"bad\"},"
                        + "\"data\":{\"a\":\""
                        + "x".repeat(3 << 20)
                        + "\"}}";
        assertThat(postExpectingError(MAPS, big))
                .isEqualTo(
                        "Error from server (RequestEntityTooLarge): Request entity too large: limit"
                                + " is 3145728\n");
    }

    @Test
    void rejectsKindsThatAreNotServed() throws IOException {
        assertThat(
                        createExpectingError(
                                "apiVersion: example.com/v1\nkind: Bad\nmetadata: {name: bad}"))
                .contains("no matches for kind \"Bad\" in version \"example.com/v1\"");
        assertThat(createExpectingError("apiVersion: apps/v1\nkind: Bad\nmetadata: {name: bad}"))
                .contains("no matches for kind \"Bad\" in version \"apps/v1\"");
        assertThat(postExpectingError("/api/v1/namespaces/default/bads", "{}"))
                .isEqualTo(
                        "Error from server (NotFound): the server could not find the requested"
                                + " resource\n");
        assertThat(cluster.kubectl("get", "bads").errors())
                .isEqualTo("error: the server doesn't have a resource type \"bads\"\n");
    }

    @Test
    void rejectsANamespaceThatDiffersFromTheRequest() throws IOException {
        var elsewhere = map("bad, namespace: elsewhere", "");
        assertThat(createExpectingError(elsewhere, "-n", "default"))
                .contains("the namespace from the provided object \"elsewhere\" does not match");
        assertThat(
                        postExpectingError(
                                MAPS,
                                "{\"metadata\":{\"name\":\"bad\",\"namespace\":\"kube-system\"}}"))
                .isEqualTo(
                        "Error from server (BadRequest): the namespace of the provided object does"
                                + " not match the namespace sent on the request\n");
        assertThat(createExpectingError(elsewhere))
                .isEqualTo(
                        "Error from server (NotFound): error when creating \"STDIN\": namespaces"
                                + " \"elsewhere\" not found\n");
    }

    @Test
    void aStaleVersionIsAConflictAndNothingIsWritten() {
        cluster.get("create", "configmap", "raced", "--from-literal=a=1");
        var stale = cluster.get("get", "configmap", "raced", "-o", "yaml");
        cluster.get("patch", "configmap", "raced", "-p", "{\"data\":{\"a\":\"2\"}}");
        var replaced = cluster.kubectlWithInput(stale, "replace", "-f", "-");
        assertThat(replaced.exitCode()).isEqualTo(1);
        assertThat(replaced.errors())
                .isEqualTo(
                        "Error from server (Conflict): error when replacing \"STDIN\": Operation"
                                + " cannot be fulfilled on configmaps \"raced\": the object has"
                                + " been modified; please apply your changes to the latest version"
                                + " and try again\n");
        assertThat(cluster.get("get", "configmap", "raced", "-o", "jsonpath={.data.a}"))
                .isEqualTo("2");
    }

    @Test
    void rejectsMissingAndUnknownCredentials() {
        var unauthorized = rejection("not-a-token");
        assertThat(unauthorized.getCode()).isEqualTo(401);
        assertThat(unauthorized.getStatus().getReason()).isEqualTo("Unauthorized");
        assertThat(unauthorized.getStatus().getMessage()).isEqualTo("Unauthorized");
        assertThat(withToken("not-a-token")).isEqualTo(LOGGED_OUT);

        var forbidden = rejection(null);
        assertThat(forbidden.getCode()).isEqualTo(403);
        assertThat(forbidden.getStatus().getMessage())
                .isEqualTo(
                        "pods is forbidden: User \"system:anonymous\" cannot list resource"
                                + " \"pods\" in API group \"\" in the namespace \"default\"");
        assertThat(cluster.kubectl("get", "pods", "--as=somebody").errors())
                .isEqualTo(
                        "Error from server (Forbidden): pods is forbidden: User \"somebody\" cannot"
                                + " list resource \"pods\" in API group \"\" in the namespace"
                                + " \"default\"\n");
    }

    private static final String LOGGED_OUT =
            "error: You must be logged in to the server (Unauthorized)\n";

    @Test
    void rejectsAnExpiredServiceAccountToken() throws Exception {
        var token = cluster.get("create", "token", "default");
        var credentials = new TestCredentials(cluster.dataDirectory());
        assertThat(withToken(credentials.withExpiry(token, Instant.now().plusSeconds(600))))
                .contains("User \"system:serviceaccount:default:default\" cannot list");
        var expired = credentials.withExpiry(token, Instant.now().minusSeconds(60));
        assertThat(withToken(expired)).isEqualTo(LOGGED_OUT);
        assertThat(rejection(expired).getStatus().getMessage()).isEqualTo("Unauthorized");
    }

    @Test
    void rejectsAnExpiredClientCertificate() throws Exception {
        assertThat(asAdminUntil("tomorrow", Instant.now().plus(Duration.ofDays(1))).exitCode())
                .isZero();
        assertThat(asAdminUntil("yesterday", Instant.now().minus(Duration.ofDays(1))).errors())
                .isEqualTo(LOGGED_OUT);
    }

    private static ExternalCommand.Result asAdminUntil(String name, Instant expiry)
            throws IOException {
        var kubeconfig =
                new TestCredentials(cluster.dataDirectory())
                        .admin(folder.resolve(name), cluster.server().toString(), expiry);
        return cluster.kubectl("--kubeconfig=" + kubeconfig, "get", "pods");
    }

    /** Runs kubectl with a token as its only credential and returns the output. */
    private static String withToken(String token) {
        return cluster.kubectl(
                        "--kubeconfig=/dev/null",
                        "--server=" + cluster.server(),
                        "--certificate-authority=" + cluster.dataDirectory().resolve("pki/ca.crt"),
                        "--token=" + token,
                        "get",
                        "pods")
                .errors();
    }

    private static KubernetesClientException rejection(String token) {
        try (var client = new KubernetesClientBuilder().withConfig(config(token)).build()) {
            client.pods().inNamespace("default").list();
            throw new AssertionError("not refused");
        } catch (KubernetesClientException rejected) {
            return rejected;
        }
    }

    private static Config config(String token) {
        try {
            var config = Config.fromKubeconfig(Files.readString(cluster.kubeconfig()));
            config.setClientCertData(null);
            config.setClientKeyData(null);
            config.setOauthToken(token);
            return config;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
