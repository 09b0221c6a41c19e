package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;

/** ClusterTrustBundles and PodCertificateRequests. */
class PodCertificatesTest {

    private static final String BUNDLES = "/apis/certificates.k8s.io/v1/clustertrustbundles";
    private static final String REQUESTS =
            "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests";
    private static final User NODE = User.of("system:node:n1", "system:nodes");
    private static final User ALICE = User.of("alice");
    private static final X500Name NAME = new X500Name("CN=test");

    private final KeyPair keys = TestServer.keys();
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    @AutoClose private final TestServer cluster = new TestServer();

    private static ContentSigner signer(KeyPair pair) throws Exception {
        return new JcaContentSignerBuilder(
                        pair.getPublic().getAlgorithm().equals("EC")
                                ? "SHA256withECDSA"
                                : "SHA256withRSA")
                .build(pair.getPrivate());
    }

    private String certificate(PublicKey key, boolean ca, Instant from, Duration lifetime)
            throws Exception {
        var certificate =
                new X509v3CertificateBuilder(
                                NAME,
                                BigInteger.ONE,
                                Date.from(from),
                                Date.from(from.plus(lifetime)),
                                NAME,
                                SubjectPublicKeyInfo.getInstance(key.getEncoded()))
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(ca))
                        .build(signer(keys));
        return PemBlock.of(PemBlock.CERTIFICATE, certificate.getEncoded()).text();
    }

    private String anchor() throws Exception {
        return certificate(keys.getPublic(), true, now, Duration.ofDays(1));
    }

    private static TestServer.Call bundle(String name, String signer, String pem) {
        ObjectNode bundle = Json.object();
        bundle.putObject("metadata").put("name", name);
        bundle.putObject("spec").put("signerName", signer).put("trustBundle", pem);
        return TestServer.call("POST", BUNDLES, bundle.toString());
    }

    @Test
    void aBundleHoldsDistinctCaCertificatesOnly() throws Exception {
        String anchor = anchor();
        Map.of(
                        "",
                        "at least one trust anchor",
                        anchor + anchor,
                        "duplicate trust anchor (indices [0 1])",
                        anchor + certificate(keys.getPublic(), false, now, Duration.ofDays(1)),
                        "entry 1 does not have the CA bit set",
                        anchor.replace("CERTIFICATE", "PRIVATE KEY"),
                        "entry 0 has bad block type: PRIVATE KEY",
                        anchor.replaceFirst("\n", "\nComment: x\n\n"),
                        "entry 0 has PEM block headers",
                        PemBlock.of(PemBlock.CERTIFICATE, new byte[3]).text(),
                        "entry 0 does not parse as X.509")
                .forEach((pem, message) ->
                        assertThat(cluster.failure(bundle("b", "", pem)))
                                .hasMessageContaining(message));
        assertThat(TestServer.code(cluster.send(bundle("b", "", "comment\n" + anchor))))
                .isEqualTo(201);
    }

    @Test
    void aSignersBundleNeedsItsPrefixAndTheAttestPermission() throws Exception {
        var valid = bundle("example.com:s:1", "example.com/s", anchor());

        assertThat(cluster.failure(bundle("b", "example.com/s", anchor())))
                .hasMessageContaining("must be named with prefix example.com:s:");
        assertThat(cluster.failure(bundle("example.com:s:1", "", anchor())))
                .hasMessageContaining("without signer name must not have");
        assertThat(cluster.failure(valid.as(ALICE)))
                .hasMessageContaining("user not permitted to attest");
        cluster.send(valid);
        assertThat(
                        cluster.get(BUNDLES + "?fieldSelector=spec.signerName%3Dexample.com/s")
                                .path("items"))
                .hasSize(1);
    }

    /** Creates a Pod on the node n1, and returns a valid request for it. */
    private ObjectNode request() throws Exception {
        var node = cluster.post("/api/v1/nodes", "{\"metadata\": {\"name\": \"n1\"}}");
        var account =
                cluster.post(
                        "/api/v1/namespaces/default/serviceaccounts",
                        "{\"metadata\": {\"name\": \"default\"}}");
        var pod =
                cluster.post(
                        "/api/v1/namespaces/default/pods",
                        """
                        {"metadata": {"name": "p"}, "spec": {"nodeName": "n1",
                          "containers": [{"name": "c", "image": "i"}],
                          "volumes": [{"name": "v", "projected": {"sources": [{"podCertificate":
                            {"signerName": "example.com/s", "keyType": "ECDSAP256", "keyPath": "key"}}]}}]}}
                        """);
        ObjectNode request = Json.object();
        request.putObject("metadata").put("name", "r");
        request.putObject("spec")
                .put("signerName", "example.com/s")
                .put("podName", "p")
                .put("podUID", Json.text(pod, "metadata", "uid"))
                .put("serviceAccountName", "default")
                .put("serviceAccountUID", Json.text(account, "metadata", "uid"))
                .put("nodeName", "n1")
                .put("nodeUID", Json.text(node, "metadata", "uid"))
                .put("stubPKCS10Request", stub(keys, keys));
        return request;
    }

    private static String stub(KeyPair subject, KeyPair signing) throws Exception {
        return Base64.getEncoder()
                .encodeToString(
                        new JcaPKCS10CertificationRequestBuilder(NAME, subject.getPublic())
                                .build(signer(signing))
                                .getEncoded());
    }

    private static TestServer.Call create(ObjectNode request, String field, String value) {
        ObjectNode changed = request.deepCopy();
        Json.ensureObject(changed, "spec").put(field, value);
        return TestServer.call("POST", REQUESTS, changed.toString());
    }

    @Test
    void aNodeRequestsCertificatesOnlyWithTheIdentityOfItsOwnPods() throws Exception {
        ObjectNode request = request();
        for (String field :
                List.of(
                        "podName",
                        "podUID",
                        "serviceAccountName",
                        "serviceAccountUID",
                        "nodeName",
                        "nodeUID")) {
            assertThat(cluster.failure(create(request, field, "other").as(NODE)).code())
                    .as(field)
                    .isEqualTo(403);
        }
        assertThat(
                        cluster.failure(create(request, "signerName", "example.com/other").as(NODE))
                                .code())
                .isEqualTo(403);
        assertThat(TestServer.code(cluster.send(create(request, "podName", "p").as(NODE))))
                .isEqualTo(201);

        var get = RequestInfoFactory.parse("GET", REQUESTS + "/r", QueryParameters.NONE);
        assertThat(cluster.server.authorizer().authorize(NODE, get))
                .isInstanceOf(Authorizer.Decision.Allowed.class);
        assertThat(
                        cluster.server
                                .authorizer()
                                .authorize(User.of("system:node:n2", "system:nodes"), get))
                .isNotInstanceOf(Authorizer.Decision.Allowed.class);
    }

    @Test
    void aRequestProvesPossessionOfASupportedKey() throws Exception {
        ObjectNode request = request();
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair weak = generator.generateKeyPair();
        for (String stub : List.of("", "AAAA", stub(keys, TestServer.keys()), stub(weak, weak))) {
            assertThat(cluster.failure(create(request, "stubPKCS10Request", stub)))
                    .hasMessageContaining(
                            stub.isEmpty()
                                    ? "exactly one of (stubPKCS10Request)"
                                    : "is invalid: spec.stubPKCS10Request");
        }
    }

    private TestServer.Call issue(
            PublicKey key, Instant from, Duration lifetime, Duration refreshAfter)
            throws Exception {
        ObjectNode patch = Json.object();
        patch.putObject("status")
                .put("certificateChain", certificate(key, false, from, lifetime))
                .put("notBefore", from.toString())
                .put("notAfter", from.plus(lifetime).toString())
                .put("beginRefreshAt", from.plus(refreshAfter).toString())
                .putArray("conditions")
                .addObject()
                .put("type", "Issued")
                .put("status", "True")
                .put("reason", "Done")
                .put("lastTransitionTime", now.toString());
        return TestServer.call("PATCH", REQUESTS + "/r/status", patch.toString())
                .typed("application/merge-patch+json");
    }

    @Test
    void aPermittedSignerIssuesOneCertificateThatMatchesTheRequest() throws Exception {
        cluster.post(REQUESTS, request().toString());
        PublicKey key = keys.getPublic();
        Duration day = Duration.ofDays(1);
        Duration hour = Duration.ofHours(1);

        Map.of(
                        issue(key, now, day, hour).as(ALICE),
                        "is not permitted to \"sign\"",
                        issue(TestServer.keys().getPublic(), now, day, hour),
                        "not issued to the requested public key",
                        issue(key, now, day.plus(hour), hour),
                        "must be <= spec.maxExpirationSeconds (86400)",
                        issue(key, now, hour.dividedBy(2), hour.dividedBy(4)),
                        "must be >= 1 hour",
                        issue(key, now.minus(hour), day, hour),
                        "within 5 minutes",
                        issue(key, now, day, Duration.ZERO),
                        "10 minutes after status.notBefore",
                        issue(key, now, day, day),
                        "10 minutes before status.notAfter")
                .forEach((call, message) ->
                        assertThat(cluster.failure(call)).hasMessageContaining(message));
        cluster.send(issue(key, now, day, hour));
        assertThat(cluster.failure(issue(key, now, day, hour.plus(hour))))
                .hasMessageContaining("immutable after PodCertificateRequest is issued");
    }
}
