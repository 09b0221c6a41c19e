package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;
import dev.kaptan.gateway.node.ExtensionServerClient;
import dev.kaptan.gateway.node.ExtensionTlsContextCache;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPublicKeySpec;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import javax.net.ssl.SSLContext;

/** The flags of kube-apiserver that the envtest server understands. */
final class ApiServerFlags {

    private static final Set<String> MODES = Set.of("RBAC", "Node", "AlwaysAllow");

    /** Flags that no client of a test's API server can tell from their defaults. */
    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile(
                    "--?(v|vmodule|(etcd|log|logging|storage|shutdown|kubelet|audit-log-batch"
                            + "|audit-webhook-batch-throttle)-[a-z-]+|advertise-address"
                            + "|external-hostname|endpoint-reconciler-type|(contention-)?profiling"
                            + "|watch-cache(-sizes)?|max-(mutating-)?requests-inflight"
                            + "|delete-collection-workers|enable-aggregator-routing"
                            + "|audit-log-(maxage|mode)|insecure-bind-address)(=.*)?");

    /** Flags that are supported only with the value that describes what Kaptan does. */
    private static final Set<String> FIXED =
            Set.of(
                    "--allow-privileged=true",
                    "--audit-log-compress=false",
                    "--audit-log-format=json",
                    "--audit-log-version=audit.k8s.io/v1",
                    "--audit-webhook-mode=batch",
                    "--audit-webhook-version=audit.k8s.io/v1",
                    "--enable-garbage-collector=true",
                    "--enable-priority-and-fairness=true",
                    "--insecure-port=0",
                    "--service-account-lookup=true",
                    "--service-node-port-range=30000-32767");

    @Mixin final AggregationFlags aggregation = new AggregationFlags();
    @Mixin final ApiSelectionFlags apis = new ApiSelectionFlags();
    @Mixin private final AuditFlags audit = new AuditFlags();

    @Option(names = "--bind-address")
    String bindAddress = "127.0.0.1";

    @Option(names = "--secure-port")
    int securePort = 6443;

    @Option(names = "--anonymous-auth", arity = "0..1", fallbackValue = "true")
    boolean anonymous = true;

    @Option(names = "--cert-dir")
    private Path certificates = Path.of("");

    @Option(names = "--tls-cert-file")
    private @Nullable Path certificate;

    @Option(names = "--tls-private-key-file")
    private @Nullable Path key;

    @Option(names = "--client-ca-file")
    private @Nullable Path clientCa;

    @Option(names = "--authorization-mode", split = ",")
    private List<String> modes = List.of("RBAC");

    @Option(names = "--service-cluster-ip-range")
    private String serviceCidr = "10.0.0.0/24";

    @Option(names = "--enable-admission-plugins", split = ",")
    private Set<String> enabledPlugins = Set.of();

    @Option(names = "--disable-admission-plugins", split = ",")
    private Set<String> disabledPlugins = Set.of();

    @Option(names = "--service-account-issuer", required = true)
    private List<String> issuers = List.of();

    @Option(names = "--service-account-signing-key-file", required = true)
    private Path signingKey = Path.of("");

    @Option(names = "--service-account-key-file", required = true)
    private List<Path> verificationKeys = List.of();

    @Unmatched private List<String> others = new ArrayList<>();

    /**
     * @throws UserException if a flag is missing, invalid or unsupported
     */
    static ApiServerFlags parse(String... arguments) {
        var flags = new ApiServerFlags();
        try {
            new CommandLine(flags)
                    .setOverwrittenOptionsAllowed(true)
                    .setExpandAtFiles(false)
                    .parseArgs(arguments);
        } catch (CommandLine.ParameterException invalid) {
            throw new UserException(invalid.getMessage(), invalid);
        }
        if (!MODES.containsAll(flags.modes)) {
            throw new UserException(
                    "--authorization-mode supports only RBAC, Node and AlwaysAllow, not "
                            + flags.modes);
        }
        var unsupported = flags.unsupported();
        if (!unsupported.isEmpty()) {
            throw new UserException(
                    "these flags are not supported: " + String.join(" ", unsupported));
        }
        return flags;
    }

    /** A value follows its flag after an equals sign, or as the next argument. */
    private List<String> unsupported() {
        var joined = new ArrayList<String>();
        for (var argument : others) {
            boolean isValue = !argument.startsWith("-") && !joined.isEmpty();
            joined.add(isValue ? joined.removeLast() + "=" + argument : argument);
        }
        return joined.stream()
                .filter(flag -> !FIXED.contains(flag) && !FIXED.contains(flag + "=true"))
                .filter(flag -> !WITHOUT_EFFECT.matcher(flag).matches())
                .toList();
    }

    /**
     * @throws UserException if a value is unsupported, or a file is invalid
     */
    InMemoryServerSettings settings(Clock clock, ExtensionTlsContextCache extensionTls) {
        var admission =
                new AdmissionConfig(enabledPlugins, disabledPlugins, PodSecurityConfig.PRIVILEGED);
        var signing = PemFiles.privateKey(signingKey);
        var keys = new ServiceAccountKeys(signing, publicKey(signing), issuers.getFirst());
        return new InMemoryServerSettings(
                clock,
                "127.0.0.1",
                securePort,
                !modes.contains("AlwaysAllow"),
                serviceCidr,
                admission,
                keys,
                apis.apis(),
                Plugins.NONE,
                audit.open(),
                new AggregationConfig(
                        new ExtensionServerClient(extensionTls),
                        aggregation.authentication(clientCa)));
    }

    /** kube-api-test passes its RSA private key as the key file, and envtest a certificate. */
    private PublicKey publicKey(PrivateKey signing) {
        var file = verificationKeys.getFirst();
        try {
            if (signing instanceof RSAPrivateCrtKey rsa) {
                return KeyFactory.getInstance("RSA")
                        .generatePublic(
                                new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
            }
            return PemBlock.first(FileLimit.SETTINGS.readString(file), PemBlock.CERTIFICATE) != null
                    ? PemFiles.certificates(file).getFirst().getPublicKey()
                    : PemFiles.publicKey(file);
        } catch (IOException | GeneralSecurityException e) {
            throw new UserException("cannot read the public key in " + file, e);
        }
    }

    /**
     * Returns the serving certificate. As in upstream, the handshake accepts any client
     * certificate.
     */
    SSLContext tls() {
        var identity =
                PemFiles.identity(
                        Objects.requireNonNullElse(
                                certificate, certificates.resolve("apiserver.crt")),
                        Objects.requireNonNullElse(key, certificates.resolve("apiserver.key")));
        var authorities =
                clientCa == null ? List.<X509Certificate>of() : PemFiles.certificates(clientCa);
        return TlsContexts.server(() -> identity, () -> authorities);
    }

    CertificateAuthenticator clientCertificates() {
        return clientCa == null
                ? CertificateAuthenticator.NONE
                : new ClientCertificateVerifier(
                        TlsContexts.trustManager(PemFiles.certificates(clientCa)),
                        Clock.systemUTC());
    }
}
