package dev.kaptan.gateway;

import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.gateway.audit.AuditSettings;
import dev.kaptan.gateway.etcd.EtcdEndpoints;
import dev.kaptan.gateway.login.LoginProperties;
import dev.kaptan.gateway.oidc.OidcSettings;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The configuration properties of the API gateway.
 *
 * @param listen the address of the HTTPS server; port 0 picks a free port
 * @param storeIdFile the file in which the gateway remembers its store, so that it refuses an empty
 *     or another one after a restart
 * @param uiLoginsFile the file from which open pages of the web UI resume the logins of one-time
 *     links after a restart. If absent, a restart ends those logins
 * @param encryptionProviderConfig upstream's {@code EncryptionConfiguration} file, shared by all
 *     gateways that use the same store and reloaded at runtime. If absent, objects are stored
 *     unencrypted
 * @param authenticationConfig upstream's {@code AuthenticationConfiguration} file with identity
 *     providers
 * @param allowedSystemNames the users and groups with the prefix {@code system:} that a source of
 *     users may name, as {@code SOURCE=NAME}. A source is {@code token-webhook}, {@code
 *     authentication-providers} or an issuer's URL. A final {@code *} matches any rest
 * @param authorizationConfig upstream's {@code AuthorizationConfiguration} file with the
 *     authorizers and their order. The default is {@code Node}, then {@code RBAC}
 * @param authorizationPolicyFile upstream's ABAC policy, for authorizers of type {@code ABAC}
 * @param tokenFile upstream's static token CSV: {@code token,user,uid,"group1,group2"}
 * @param serviceCidr the IP range of Services, or one range of each IP family with a comma between
 *     them
 * @param kubernetesVersion the Kubernetes release whose API is served, {@code 1.34} to {@code
 *     1.37}. The default is the latest
 * @param advertiseAddress the address at which Pods reach this server. Defaults to the listen
 *     address or, if that is a loopback or wildcard address, to the host's first address
 * @param bridgeAddress the host's address on the Pod bridge. Use it in a single-host cluster whose
 *     only API server listens on loopback. The server also listens on this address as soon as the
 *     bridge exists, and publishes this address instead of {@code advertiseAddress}
 * @param anonymous whether requests without credentials proceed as {@code system:anonymous}. By
 *     default they do, unless {@code authenticationConfig} specifies otherwise
 * @param components the health URLs of other components by name, which {@code kubectl get
 *     componentstatuses} shows in addition to the store
 * @param enabledAdmissionPlugins upstream names of plugins that are off by default, such as {@code
 *     OwnerReferencesPermissionEnforcement}
 * @param disabledAdmissionPlugins upstream plugin names, for example {@code
 *     DefaultTolerationSeconds}
 */
@ConfigurationProperties("kaptan.gateway")
public record GatewayProperties(
        @DefaultValue("127.0.0.1:6443") ListenAddress listen,
        Tls tls,
        Store store,
        ServiceAccount serviceAccount,
        @Nullable Kubelet kubelet,
        @Nullable FrontProxy frontProxy,
        @Nullable Path encryptionProviderConfig,
        @Nullable Path storeIdFile,
        @Nullable Path uiLoginsFile,
        @Nullable Audit audit,
        @Nullable Path authenticationConfig,
        @Nullable Oidc oidc,
        @DefaultValue LoginProperties login,
        @Nullable AuthenticationTokenWebhook authenticationTokenWebhook,
        @DefaultValue List<String> allowedSystemNames,
        @Nullable Path authorizationConfig,
        @Nullable Path authorizationPolicyFile,
        @Nullable Path tokenFile,
        @DefaultValue("10.96.0.0/16") String serviceCidr,
        @Nullable String kubernetesVersion,
        @Nullable String advertiseAddress,
        @Nullable String bridgeAddress,
        @Nullable Boolean anonymous,
        @DefaultValue Limits limits,
        @DefaultValue Shutdown shutdown,
        @DefaultValue Map<String, URI> components,
        @DefaultValue Set<String> enabledAdmissionPlugins,
        @DefaultValue Set<String> disabledAdmissionPlugins,
        @DefaultValue PodSecurityProperties podSecurity) {
    static final String TOKEN_WEBHOOK = "token-webhook";
    static final String AUTHENTICATION_PROVIDERS = "authentication-providers";

    public GatewayProperties {
        PropertyChecks.requireValue(
                "tls.certificate", tls, "the path of the server's certificate (PEM)");
        PropertyChecks.requireValue(
                "store.endpoints", store, "https://host:port of the state service");
        PropertyChecks.requireValue(
                "service-account.signing-key",
                serviceAccount,
                "the path of the key that signs service account tokens (PEM)");
        release(kubernetesVersion);
        for (var entry : allowedSystemNames) {
            if (!entry.matches(
                    "(%s|%s|https://.+)=system:.+"
                            .formatted(TOKEN_WEBHOOK, AUTHENTICATION_PROVIDERS))) {
                throw new UserException(
                        "kaptan.gateway.allowed-system-names must be like %s=system:nodes, not %s"
                                .formatted(TOKEN_WEBHOOK, entry));
            }
        }
        if (oidc != null && authenticationConfig != null) {
            throw new UserException(
                    "kaptan.gateway.authentication-config and kaptan.gateway.oidc.* are mutually"
                            + " exclusive: put the provider into the file");
        }
    }

    KubernetesRelease release() {
        return release(kubernetesVersion);
    }

    private static KubernetesRelease release(@Nullable String version) {
        try {
            return version == null ? KubernetesRelease.DEFAULT : KubernetesRelease.parse(version);
        } catch (IllegalArgumentException e) {
            throw new UserException("kaptan.gateway.kubernetes-version: " + e.getMessage(), e);
        }
    }

    /**
     * The PEM files of the HTTPS server.
     *
     * @param certificate the serving certificate chain
     * @param key the private key of that certificate
     * @param clientCa the CAs of client certificates
     */
    public record Tls(Path certificate, Path key, Path clientCa) {
        public Tls {
            PropertyChecks.requireFile("tls.certificate", certificate);
            PropertyChecks.requireFile("tls.key", key);
            PropertyChecks.requireFile("tls.client-ca", clientCa);
        }
    }

    /**
     * The connection to the store.
     *
     * @param endpoints the URLs of its etcd v3 endpoints
     * @param certificate the client certificate, if the store requires one
     * @param key the private key of that certificate
     * @param ca the CA that verifies the endpoints; only for https
     * @param compactionInterval how often the store's history is compacted, to that age; 0s for
     *     never
     */
    public record Store(
            List<URI> endpoints,
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable Path ca,
            @DefaultValue("5m") Duration compactionInterval) {
        public Store {
            PropertyChecks.requireValue(
                    "store.endpoints", endpoints, "https://host:port of the state service");
            endpoints = List.copyOf(endpoints);
            boolean identified = certificate != null || key != null;
            if (identified) {
                PropertyChecks.requireFile("store.certificate", certificate);
                PropertyChecks.requireFile("store.key", key);
            }
            if (identified || ca != null) {
                PropertyChecks.requireFile("store.ca", ca);
            }
        }

        String location() {
            return endpoints.stream().map(URI::toString).sorted().collect(Collectors.joining(","));
        }

        EtcdEndpoints etcd() {
            var tls = ca == null ? null : new EtcdEndpoints.Tls(ca, identity());
            return new EtcdEndpoints(endpoints, tls);
        }

        private EtcdEndpoints.@Nullable Identity identity() {
            return certificate == null || key == null
                    ? null
                    : new EtcdEndpoints.Identity(certificate, key);
        }
    }

    /**
     * The settings for service account tokens.
     *
     * @param signingKey the PEM file of the key that signs tokens
     * @param verificationKey the public key file; defaults to the signing key's path with {@code
     *     .pub} instead of {@code .key}
     * @param issuer the {@code iss} claim of tokens
     */
    public record ServiceAccount(
            Path signingKey,
            @Nullable Path verificationKey,
            @DefaultValue("https://kubernetes.default.svc.cluster.local") String issuer) {
        public ServiceAccount {
            PropertyChecks.requireFile("service-account.signing-key", signingKey);
            PropertyChecks.requireFile(
                    "service-account.verification-key", publicKey(signingKey, verificationKey));
        }

        public Path publicKey() {
            return publicKey(signingKey, verificationKey);
        }

        private static Path publicKey(Path signingKey, @Nullable Path verificationKey) {
            if (verificationKey != null) {
                return verificationKey;
            }
            var name = signingKey.getFileName().toString().replaceFirst("\\.(key|pem)$", "");
            return signingKey.resolveSibling(name + ".pub");
        }
    }

    /**
     * Upstream's {@code --audit-*} flags. If absent, auditing is disabled.
     *
     * @param policyFile the audit policy
     * @param logPath the log file, or {@code -} for standard output; if absent, events go only to
     *     the webhook
     * @param logMaxsize the maximum size of one file in megabytes
     * @param logMaxbackup the number of rotated files to keep; 0 keeps all
     */
    public record Audit(
            Path policyFile,
            @Nullable Path logPath,
            @DefaultValue("100") int logMaxsize,
            @DefaultValue("10") int logMaxbackup,
            @Nullable AuditWebhook webhook) {
        public Audit {
            PropertyChecks.requireFile("audit.policy-file", policyFile);
            if (webhook == null) {
                PropertyChecks.requireValue(
                        "audit.log-path", logPath, "the file to write events to");
            }
            PropertyChecks.requirePositive("audit.log-maxsize", logMaxsize);
        }

        AuditSettings settings() {
            var log =
                    logPath == null
                            ? null
                            : new AuditSettings.LogSettings(
                                    logPath, logMaxsize * 1024L * 1024, logMaxbackup);
            return new AuditSettings(policyFile, log, webhook == null ? null : webhook.settings());
        }
    }

    /**
     * Upstream's {@code --audit-webhook-*} flags in {@code batch} mode.
     *
     * @param configFile a file in kubeconfig format
     * @param initialBackoff the delay before a failed batch is retried
     * @param batchBufferSize the number of events to buffer before dropping new ones
     * @param batchMaxSize the maximum number of events per batch
     * @param batchMaxWait how long to wait for a batch to fill
     * @param batchThrottleEnable whether batches are rate-limited
     * @param batchThrottleQps the average number of batches per second
     * @param batchThrottleBurst the maximum number of batches in a burst
     */
    public record AuditWebhook(
            Path configFile,
            @DefaultValue("10s") Duration initialBackoff,
            @DefaultValue("10000") int batchBufferSize,
            @DefaultValue("400") int batchMaxSize,
            @DefaultValue("30s") Duration batchMaxWait,
            @DefaultValue("true") boolean batchThrottleEnable,
            @DefaultValue("10") double batchThrottleQps,
            @DefaultValue("15") int batchThrottleBurst) {
        public AuditWebhook {
            PropertyChecks.requireFile("audit.webhook.config-file", configFile);
            PropertyChecks.requirePositive(
                    "audit.webhook.initial-backoff", initialBackoff.toMillis());
            PropertyChecks.requirePositive("audit.webhook.batch-buffer-size", batchBufferSize);
            PropertyChecks.requirePositive("audit.webhook.batch-max-size", batchMaxSize);
            PropertyChecks.requirePositive("audit.webhook.batch-max-wait", batchMaxWait.toMillis());
            if (batchThrottleEnable) {
                PropertyChecks.requirePositive(
                        "audit.webhook.batch-throttle-qps", batchThrottleQps);
                PropertyChecks.requirePositive(
                        "audit.webhook.batch-throttle-burst", batchThrottleBurst);
            }
        }

        AuditSettings.WebhookSettings settings() {
            return new AuditSettings.WebhookSettings(
                    configFile,
                    initialBackoff,
                    batchBufferSize,
                    batchMaxSize,
                    batchMaxWait,
                    batchThrottleEnable
                            ? new AuditSettings.Throttle(batchThrottleQps, batchThrottleBurst)
                            : null);
        }
    }

    /**
     * Upstream's {@code --oidc-*} flags, which configure a single identity provider without a
     * configuration file.
     *
     * @param issuerUrl the provider's HTTPS URL
     * @param clientId the audience of its tokens
     * @param usernameClaim the claim with the user name
     * @param usernamePrefix the prefix for user names
     * @param groupsClaim the claim with the user's groups
     * @param groupsPrefix the prefix for group names
     * @param signingAlgs the accepted signature algorithms
     * @param requiredClaim required claims, each as {@code claim=value}
     * @param caFile the CA of the provider's serving certificate
     */
    public record Oidc(
            String issuerUrl,
            String clientId,
            @DefaultValue("sub") String usernameClaim,
            @DefaultValue("") String usernamePrefix,
            @DefaultValue("") String groupsClaim,
            @DefaultValue("") String groupsPrefix,
            @DefaultValue("RS256") Set<String> signingAlgs,
            @DefaultValue List<String> requiredClaim,
            @Nullable Path caFile) {
        public Oidc {
            PropertyChecks.requireValue("oidc.issuer-url", issuerUrl, "the provider's https URL");
            PropertyChecks.requireValue("oidc.client-id", clientId, "the audience of its tokens");
            if (caFile != null) {
                PropertyChecks.requireFile("oidc.ca-file", caFile);
            }
        }

        OidcSettings settings() {
            return new OidcSettings(
                    issuerUrl,
                    clientId,
                    usernameClaim,
                    usernamePrefix,
                    groupsClaim,
                    groupsPrefix,
                    signingAlgs,
                    requiredClaims(),
                    caFile);
        }

        private Map<String, String> requiredClaims() {
            var claims = new HashMap<String, String>();
            for (String each : requiredClaim) {
                int equals = each.indexOf('=');
                if (equals < 1) {
                    throw new UserException(
                            "kaptan.gateway.oidc.required-claim must be claim=value, not " + each);
                }
                claims.put(each.substring(0, equals), each.substring(equals + 1));
            }
            return claims;
        }
    }

    /**
     * The optional webhook for tokens that no other authenticator recognizes.
     *
     * @param configFile a file in kubeconfig format
     * @param cacheTtl how long a response is cached
     * @param version the TokenReview version: {@code v1} or {@code v1beta1}
     */
    public record AuthenticationTokenWebhook(
            Path configFile,
            @DefaultValue("2m") Duration cacheTtl,
            @DefaultValue("v1") String version) {
        public AuthenticationTokenWebhook {
            PropertyChecks.requireFile("authentication-token-webhook.config-file", configFile);
            if (!version.equals("v1") && !version.equals("v1beta1")) {
                throw new UserException(
                        "kaptan.gateway.authentication-token-webhook.version must be v1 or v1beta1,"
                                + " not "
                                + version);
            }
        }
    }

    /**
     * The credentials for connecting to kubelets. If absent, logs, exec, attach and port-forward
     * are unavailable.
     *
     * @param certificate the client certificate
     * @param key the private key of that certificate
     * @param ca the CA that verifies kubelets
     */
    public record Kubelet(Path certificate, Path key, Path ca) {
        public Kubelet {
            PropertyChecks.requireFile("kubelet.certificate", certificate);
            PropertyChecks.requireFile("kubelet.key", key);
            PropertyChecks.requireFile("kubelet.ca", ca);
        }
    }

    /**
     * The credentials with which this server authenticates to extension API servers (APIServices).
     * Without them, those servers cannot trust the user identities that this server forwards.
     *
     * @param certificate the client certificate
     * @param key the private key of that certificate
     * @param ca the CA of that certificate, used for no other purpose
     */
    public record FrontProxy(Path certificate, Path key, Path ca) {
        public FrontProxy {
            PropertyChecks.requireFile("front-proxy.certificate", certificate);
            PropertyChecks.requireFile("front-proxy.key", key);
            PropertyChecks.requireFile("front-proxy.ca", ca);
        }
    }

    /**
     * The graceful shutdown settings.
     *
     * @param delayDuration upstream's {@code --shutdown-delay-duration}: how long the server keeps
     *     serving after {@code /readyz} fails, so that load balancers can notice
     * @param timeout how long in-flight requests may run after the delay before they are aborted
     */
    public record Shutdown(
            @DefaultValue("0s") Duration delayDuration, @DefaultValue("5s") Duration timeout) {
        public Shutdown {
            if (delayDuration.isNegative()) {
                throw new UserException(
                        "kaptan.gateway.shutdown.delay-duration must not be negative");
            }
            PropertyChecks.requirePositive("shutdown.timeout", timeout.toMillis());
        }
    }

    /**
     * Concurrency and resource limits, with upstream's defaults. Priority levels share the sum of
     * {@code max-requests-inflight} and {@code max-mutating-requests-inflight}.
     *
     * @param reading upstream's limit for concurrent reads
     * @param mutating upstream's limit for concurrent writes
     * @param requests the timeout for requests other than watches and streams
     * @param fullHeap the fraction of the heap that live objects may use before new objects are
     *     rejected
     */
    public record Limits(
            @DefaultValue("400") @Name("max-requests-inflight") int reading,
            @DefaultValue("200") @Name("max-mutating-requests-inflight") int mutating,
            @DefaultValue("60s") @Name("request-timeout") Duration requests,
            @DefaultValue("0.85") double fullHeap) {
        public Limits {
            PropertyChecks.requirePositive("limits.max-requests-inflight", reading);
            PropertyChecks.requirePositive("limits.max-mutating-requests-inflight", mutating);
            PropertyChecks.requirePositive("limits.request-timeout", requests.toMillis());
        }
    }
}
