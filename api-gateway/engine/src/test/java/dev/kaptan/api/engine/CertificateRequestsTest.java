package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.util.Base64;

/** Tests who may request, approve and sign certificates, with upstream's responses. */
class CertificateRequestsTest {

    private static final String REQUESTS =
            "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String CLIENT = "kubernetes.io/kube-apiserver-client";
    private static final String APPROVED =
            "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\"}]}}";
    private static final User ANN = User.of("ann", User.AUTHENTICATED_GROUP);

    private final TestServer cluster = new TestServer();
    private final KeyPair keys = TestServer.keys();

    @AfterEach
    void close() {
        cluster.close();
    }

    /**
     * Returns a CSR for the public key of {@code keys}, signed with the key pair {@code signed}.
     */
    private String request(String subject, KeyPair signed) {
        try {
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(signed.getPrivate());
            byte[] der =
                    new JcaPKCS10CertificationRequestBuilder(
                                    new X500Name(subject), keys.getPublic())
                            .build(signer)
                            .getEncoded();
            String pem =
                    "-----BEGIN CERTIFICATE REQUEST-----\n"
                            + Base64.getMimeEncoder().encodeToString(der)
                            + "\n-----END CERTIFICATE REQUEST-----\n";
            return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String object(String name, String signer, String request, String more) {
        return """
        {"metadata":{"name":"%s"},"spec":{"signerName":"%s","usages":["client auth"],"request":"%s"%s}}\
        """
                .formatted(name, signer, request, more);
    }

    private String rejection(String body) {
        return String.valueOf(cluster.failure(call("POST", REQUESTS, body)).getMessage());
    }

    @Test
    void rejectsRequestsThatCannotBeSigned() {
        String good = request("CN=ann", keys);
        assertThat(rejection(object("a", CLIENT, "AAAA", "")))
                .contains(
                        "spec.request: Invalid value: \"AAAA\": PEM block type must be CERTIFICATE"
                                + " REQUEST");
        assertThat(rejection(object("a", CLIENT, request("CN=ann", TestServer.keys()), "")))
                .contains("the signature was not made with the key of the request");
        assertThat(rejection(object("a", "nosigner", good, "")))
                .contains("must be a fully qualified domain and path of the form");
        assertThat(rejection(object("a", "example/x", good, "")))
                .contains("should be a domain with at least two segments separated by dots");
        assertThat(rejection(object("a", "kubernetes.io/legacy-unknown", good, "")))
                .contains("the legacy signerName is not allowed via this API version");
        assertThat(rejection(object("a", CLIENT, good, ",\"expirationSeconds\":599")))
                .contains("may not specify a duration less than 600 seconds (10 minutes)");
        assertThat(rejection(object("a", CLIENT, good, "").replace("client auth", "tea making")))
                .contains("spec.usages[0]: Unsupported value: \"tea making\"");
        assertThat(rejection(object("a", CLIENT, request("O=system:masters,CN=ann", keys), "")))
                .contains(
                        "use of kubernetes.io/kube-apiserver-client signer with system:masters"
                                + " group is not allowed");
    }

    @Test
    void approvalRequiresPermissionForTheSigner() {
        cluster.post(REQUESTS, object("r", CLIENT, request("CN=bob", keys), ""));
        grant("certificatesigningrequests/approval", "update", "patch", "");
        var approval =
                call("PATCH", REQUESTS + "/r/approval", APPROVED)
                        .typed("application/merge-patch+json")
                        .as(ANN);
        assertThat(cluster.failure(approval).getMessage())
                .contains(
                        "user not permitted to approve requests with signerName \""
                                + CLIENT
                                + "\"");
        grant("signers", "approve", "get", "kubernetes.io/*");
        ObjectNode approved = TestServer.tree(cluster.send(approval));
        assertThat(Json.objectsAt(approved, "status", "conditions")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"approval", "status"})
    void aSubresourceWriteKeepsItsAnnotations(String subresource) {
        cluster.post(REQUESTS, object("r", CLIENT, request("CN=bob", keys), ""));
        cluster.merge(
                REQUESTS + "/r/" + subresource, "{\"metadata\":{\"annotations\":{\"a\":\"b\"}}}");
        assertThat(Json.text(cluster.get(REQUESTS + "/r"), "metadata", "annotations", "a"))
                .isEqualTo("b");
    }

    @Test
    void signingRequiresPermissionForTheSigner() {
        cluster.post(REQUESTS, object("r", CLIENT, request("CN=bob", keys), ""));
        grant("certificatesigningrequests/status", "update", "patch", "");
        String failed = APPROVED.replace("Approved", "Failed");
        var signing =
                call("PATCH", REQUESTS + "/r/status", failed)
                        .typed("application/merge-patch+json")
                        .as(ANN);
        assertThat(cluster.failure(signing).getMessage())
                .contains("user not permitted to sign requests with signerName \"" + CLIENT + "\"");
        grant("signers", "sign", "get", CLIENT);
        cluster.send(signing);
    }

    private void grant(String resource, String verb, String other, String name) {
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterrole";
        String id = resource.replace('/', '-') + "-" + verb;
        String names = name.isEmpty() ? "" : ",\"resourceNames\":[\"" + name + "\"]";
        cluster.post(
                roles + "s",
                """
                {"metadata":{"name":"%s"},"rules":[{"apiGroups":["certificates.k8s.io"],"resources":["%s"],"verbs":["%s","%s"]%s}]}
                """
                        .formatted(id, resource, verb, other, names));
        cluster.post(
                roles + "bindings",
                """
                {"metadata":{"name":"%s"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"%s"},
                 "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"ann"}]}
                """
                        .formatted(id, id));
    }

    @Test
    void decisionsAreFinal() {
        cluster.post(REQUESTS, object("r", CLIENT, request("CN=bob", keys), ""));
        cluster.merge(REQUESTS + "/r/approval", APPROVED);
        var typed = "application/merge-patch+json";
        String both =
                "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\"},{\"type\":\"Denied\",\"status\":\"True\"}]}}";
        assertThat(
                        cluster.failure(call("PATCH", REQUESTS + "/r/approval", both).typed(typed))
                                .getMessage())
                .contains("must specify at most one of");
        assertThat(
                        cluster.failure(
                                        call(
                                                        "PATCH",
                                                        REQUESTS + "/r/approval",
                                                        "{\"status\":{\"conditions\":[]}}")
                                                .typed(typed))
                                .getMessage())
                .contains("updates may not remove a condition of type \"Approved\"");
        assertThat(
                        cluster.failure(
                                        call(
                                                        "PATCH",
                                                        REQUESTS + "/r/status",
                                                        "{\"status\":{\"certificate\":\"AAAA\"}}")
                                                .typed(typed))
                                .getMessage())
                .contains("status.certificate: Invalid value: \"<certificate data>\"");
    }
}
