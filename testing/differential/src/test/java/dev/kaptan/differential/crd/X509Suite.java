package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;
import dev.kaptan.helpers.PemBlock;

import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Sends unusual certificates, requests and keys to the kinds that parse them. Each alternative of
 * {@link X509Samples} is a case, and {@code -Dkaptan.seed} chooses certificates with one changed
 * byte. Go's details of a parse error are not compared.
 */
final class X509Suite implements CrdSuite {
    private static final String GROUP = "/apis/certificates.k8s.io/v1/";
    private static final String REQUESTS = GROUP + "certificatesigningrequests";
    private static final String DRY_RUN = "?dryRun=All";
    private static final int CHANGED_BYTES = 1000;
    private static final KeyPair USUAL = X509Samples.KEYS.get("Ed25519");

    private final List<CrdCase> cases = new ArrayList<>();

    @Override
    public String name() {
        return "crd x509";
    }

    /** Earlier releases were built with versions of Go whose parsers differ. */
    @Override
    public boolean appliesTo(KubernetesRelease release) {
        return release.isAtLeast(KubernetesRelease.V1_37);
    }

    @Override
    public void prepare(ApiClient server) {
        server.send(
                        Request.post(
                                REQUESTS,
                                request(
                                        "pending",
                                        X509Samples.request(Map.of(), USUAL, "Ed25519"))))
                .orThrow();
    }

    @Override
    public List<CrdCase> cases() {
        cases.clear();
        X509Samples.PARTS.forEach((part, alternatives) ->
                alternatives
                        .keySet()
                        .forEach(name -> {
                            var choice = Map.of(part, name);
                            certificate(part + " " + name, X509Samples.certificate(choice), 3);
                            if (part.equals("subject") || part.equals("extensions")) {
                                signed(
                                        part + " " + name,
                                        X509Samples.request(choice, USUAL, "Ed25519"),
                                        8);
                            }
                        }));
        X509Samples.KEYS.forEach(this::signatures);
        keyPairs();
        changedBytes();
        return List.copyOf(cases);
    }

    private void changedBytes() {
        long seed = Long.getLong("kaptan.seed", 1);
        var random = new SplittableRandom(seed);
        for (int i = 0; i < CHANGED_BYTES; i++) {
            var choices = new LinkedHashMap<String, String>();
            for (String part : List.of("key", "extensions")) {
                var names = List.copyOf(X509Samples.PARTS.get(part).keySet());
                choices.put(part, names.get(random.nextInt(part.equals("key") ? 3 : names.size())));
            }
            byte[] der = X509Samples.certificate(choices);
            int position = random.nextInt(der.length - 64);
            der[position] ^= (byte) (1 << random.nextInt(8));
            certificate(
                    "seed %d %s byte %d is %d".formatted(seed, choices, position, der[position]),
                    der,
                    0);
        }
    }

    private void certificate(String name, byte[] der, int oneIn) {
        String pem = PemBlock.of(PemBlock.CERTIFICATE, der).text();
        var status = Json.object();
        status.putObject("status").put("certificate", base64(pem));
        add(
                "issued " + name,
                Request.patch("merge", REQUESTS + "/pending/status" + DRY_RUN, status),
                oneIn);
        var bundle = object("certificates.k8s.io/v1", "ClusterTrustBundle", "bundle");
        bundle.putObject("spec").put("trustBundle", pem);
        add(
                "bundle " + name,
                Request.post(GROUP + "clustertrustbundles" + DRY_RUN, bundle),
                oneIn * 3);
    }

    private void signatures(String name, KeyPair key) {
        String type = key.getPublic().getAlgorithm();
        var algorithms =
                switch (type) {
                    case "RSA" ->
                            List.of(
                                    "MD5withRSA",
                                    "SHA1withRSA",
                                    "SHA224withRSA",
                                    "SHA256withRSA",
                                    "SHA512withRSA");
                    case "EC" ->
                            List.of(
                                    "SHA1withECDSA",
                                    "SHA224withECDSA",
                                    "SHA256withECDSA",
                                    "SHA512withECDSA");
                    default -> List.of(name);
                };
        algorithms.forEach(
                each -> signed(name + " " + each, X509Samples.request(Map.of(), key, each), 1));
    }

    private void signed(String name, byte[] der, int oneIn) {
        add("request " + name, Request.post(REQUESTS + DRY_RUN, request("new", der)), oneIn);
    }

    private void keyPairs() {
        var texts = new LinkedHashMap<String, String>();
        var keys = new LinkedHashMap<>(X509Samples.KEYS);
        keys.put("other Ed25519", X509Samples.key("Ed25519", NamedParameterSpec.ED25519));
        keys.put("other secp256r1", X509Samples.key("EC", new ECGenParameterSpec("secp256r1")));
        keys.forEach((name, key) ->
                texts.put(
                        "key " + name,
                        PemBlock.of("PRIVATE KEY", key.getPrivate().getEncoded()).text()));
        texts.put("PKCS #1", PemBlock.of("RSA PRIVATE KEY", inner(keys.get("RSA2048"))).text());
        texts.put("damaged key", PemBlock.of("PRIVATE KEY", new byte[8]).text());
        texts.put("other block", PemBlock.of("EC PARAMETERS", new byte[8]).text());
        texts.put("no PEM", "text");
        for (String name : List.of("Ed25519", "Ed448", "secp256r1", "RSA2048")) {
            texts.put(
                    "certificate " + name,
                    PemBlock.of(PemBlock.CERTIFICATE, X509Samples.certificate(Map.of("key", name)))
                            .text());
        }
        texts.forEach((first, chain) ->
                texts.forEach((second, key) -> {
                    var secret = object("v1", "Secret", "pair").put("type", "kubernetes.io/tls");
                    secret.putObject("data")
                            .put("tls.crt", base64(chain))
                            .put("tls.key", base64(key));
                    add(
                            "pair " + first + ", " + second,
                            Request.post("/api/v1/namespaces/default/secrets" + DRY_RUN, secret),
                            first.startsWith("certificate") ? 1 : 20);
                }));
    }

    private static byte[] inner(KeyPair key) {
        try {
            return PrivateKeyInfo.getInstance(key.getPrivate().getEncoded())
                    .parsePrivateKey()
                    .toASN1Primitive()
                    .getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Records one in so many cases, or none for 0. */
    private void add(String name, Request request, int oneIn) {
        cases.add(
                new CrdCase(
                        name,
                        request,
                        X509Suite::view,
                        oneIn > 0 && CrdCase.isSampled(name, oneIn)));
    }

    private static JsonNode view(Response response) {
        ObjectNode outcome = response.outcomeWithoutMessages();
        outcome.remove("object");
        return outcome;
    }

    private static ObjectNode request(String name, byte[] der) {
        var request = object("certificates.k8s.io/v1", "CertificateSigningRequest", name);
        request.putObject("spec")
                .put("signerName", "example.com/signer")
                .put("request", base64(PemBlock.of("CERTIFICATE REQUEST", der).text()))
                .putArray("usages")
                .add("client auth");
        return request;
    }

    private static ObjectNode object(String apiVersion, String kind, String name) {
        var object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
