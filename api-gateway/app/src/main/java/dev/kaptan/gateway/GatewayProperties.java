package dev.kaptan.gateway;

import dev.kaptan.api.engine.admission.podsecurity.LevelVersion;
import dev.kaptan.api.engine.admission.podsecurity.NamespacePolicy;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.gateway.audit.AuditSettings;
import dev.kaptan.gateway.etcd.EtcdEndpoints;
import dev.kaptan.gateway.oidc.OidcSettings;
import dev.kaptan.gateway.server.ListenAddress;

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

/**
 * All that can be set of the API gateway.
 *
 * @param listen address of the HTTPS server; port 0 takes any free one
 * @param encryptionProviderConfig upstream's {@code EncryptionConfiguration}, a file that all
 *     gateways of a store share; changes are taken up while they run. Absent: objects are stored
 *     plainly
 * @param audit absent: nothing is written down
 * @param authenticationConfig upstream's {@code AuthenticationConfiguration} of identity providers
 * @param oidc one identity provider, in place of that file
 * @param authenticationTokenWebhook asked about tokens that nobody else knows; absent: nobody is
 * @param authorizationConfig upstream's {@code AuthorizationConfiguration}: who decides what users
 *     may do, in which order. Absent: {@code Node}, then {@code RBAC}
 * @param authorizationPolicyFile upstream's ABAC policy, for authorizers of the type {@code ABAC}
 * @param tokenFile upstream's static token CSV: {@code token,user,uid,"group1,group2"}
 * @param serviceCidr addresses of Services
 * @param advertiseAddress where pods reach this server; absent: the listen address, or this
 *     machine's first own address where that is a loopback or wildcard one
 * @param bridgeAddress the host's address on the Pod bridge, for the only API server of a
 *     single-host cluster that listens on loopback. The server also listens there, as soon as the
 *     bridge exists, and publishes this address instead of {@code advertiseAddress}
 * @param anonymous whether requests without credentials go on as {@code system:anonymous}; absent:
 *     they do, unless {@code authenticationConfig} says otherwise
 * @param components URLs of the health of further components, by their names; what {@code kubectl
 *     get componentstatuses} shows beside the store
 * @param enabledAdmissionPlugins those that are off by default, by upstream's names: {@code
 *     OwnerReferencesPermissionEnforcement}
 * @param disabledAdmissionPlugins upstream's names, for example {@code DefaultTolerationSeconds}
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
        @Nullable Audit audit,
        @Nullable Path authenticationConfig,
        @Nullable Oidc oidc,
        @Nullable AuthenticationTokenWebhook authenticationTokenWebhook,
        @Nullable Path authorizationConfig,
        @Nullable Path authorizationPolicyFile,
        @Nullable Path tokenFile,
        @DefaultValue("10.96.0.0/16") String serviceCidr,
        @Nullable String advertiseAddress,
        @Nullable String bridgeAddress,
        @Nullable Boolean anonymous,
        @DefaultValue Limits limits,
        @DefaultValue Shutdown shutdown,
        @DefaultValue Map<String, URI> components,
        @DefaultValue Set<String> enabledAdmissionPlugins,
        @DefaultValue Set<String> disabledAdmissionPlugins,
        @DefaultValue PodSecurity podSecurity) {

    public GatewayProperties {
        PropertyChecks.value("tls.certificate", tls, "the path of the server's certificate (PEM)");
        PropertyChecks.value("store.endpoints", store, "https://host:port of the state service");
        PropertyChecks.value(
                "service-account.signing-key",
                serviceAccount,
                "the path of the key that signs service account tokens (PEM)");
        if (oidc != null && authenticationConfig != null) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.authentication-config and kaptan.gateway.oidc.* are mutually"
                            + " exclusive: put the provider into the file");
        }
    }

    /**
     * Upstream's {@code PodSecurityConfiguration}. Levels are written {@code baseline:latest} or
     * {@code restricted:v1.30} and hold for Namespaces without labels.
     *
     * @param exemptNamespaces whose Pods may be as they like, as may those of {@code exemptUsers}
     */
    public record PodSecurity(
            @DefaultValue(PRIVILEGED) String enforce,
            @DefaultValue(PRIVILEGED) String audit,
            @DefaultValue(PRIVILEGED) String warn,
            @DefaultValue Set<String> exemptNamespaces,
            @DefaultValue Set<String> exemptUsers,
            @DefaultValue Set<String> exemptRuntimeClasses) {

        private static final String PRIVILEGED = "privileged:latest";

        public PodSecurity {
            level("enforce", enforce);
            level("audit", audit);
            level("warn", warn);
        }

        PodSecurityConfig config() {
            return new PodSecurityConfig(
                    new NamespacePolicy(
                            level("enforce", enforce), level("audit", audit), level("warn", warn)),
                    exemptNamespaces,
                    exemptUsers,
                    exemptRuntimeClasses);
        }

        private static LevelVersion level(String mode, String text) {
            try {
                return LevelVersion.parse(text);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "kaptan.gateway.pod-security.%s: %s".formatted(mode, e.getMessage()), e);
            }
        }
    }

    /** PEM files: the server's certificate chain with its key, and the clients' authority. */
    public record Tls(Path certificate, Path key, Path clientCa) {
        public Tls {
            PropertyChecks.file("tls.certificate", certificate);
            PropertyChecks.file("tls.key", key);
            PropertyChecks.file("tls.client-ca", clientCa);
        }
    }

    /**
     * etcd v3 endpoints.
     *
     * @param certificate with {@code key}, where the store demands certificates
     * @param ca of the servers; for https alone
     */
    public record Store(
            List<URI> endpoints,
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable Path ca) {
        public Store {
            PropertyChecks.value("store.endpoints", endpoints, "https://host:port of the state service");
            endpoints = List.copyOf(endpoints);
            boolean identified = certificate != null || key != null;
            if (identified) {
                PropertyChecks.file("store.certificate", certificate);
                PropertyChecks.file("store.key", key);
            }
            if (identified || ca != null) {
                PropertyChecks.file("store.ca", ca);
            }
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
     * Tokens of service accounts.
     *
     * @param verificationKey absent: beside the signing key, with {@code .pub} for {@code .key}
     */
    public record ServiceAccount(
            Path signingKey,
            @Nullable Path verificationKey,
            @DefaultValue("https://kubernetes.default.svc.cluster.local") String issuer) {
        public ServiceAccount {
            PropertyChecks.file("service-account.signing-key", signingKey);
            PropertyChecks.file(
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
     * Upstream's {@code --audit-policy-file} and {@code --audit-log-*}.
     *
     * @param logPath absent: only the webhook gets events
     * @param logMaxsize megabytes of one file
     * @param logMaxbackup how many full files are kept; 0 keeps all
     */
    public record Audit(
            Path policyFile,
            @Nullable Path logPath,
            @DefaultValue("100") int logMaxsize,
            @DefaultValue("10") int logMaxbackup,
            @Nullable AuditWebhook webhook) {
        public Audit {
            PropertyChecks.file("audit.policy-file", policyFile);
            if (webhook == null) {
                PropertyChecks.value("audit.log-path", logPath, "the file to write events to");
            }
            PropertyChecks.positive("audit.log-maxsize", logMaxsize);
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
     * Upstream's {@code --audit-webhook-*} of the mode {@code batch}.
     *
     * @param configFile in the format of kubeconfig files
     * @param initialBackoff before a batch that failed is sent again
     * @param batchBufferSize events that wait before further ones are dropped
     * @param batchMaxSize events that are sent together
     * @param batchMaxWait for a batch to be full
     * @param batchThrottleQps batches a second, on average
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
            PropertyChecks.file("audit.webhook.config-file", configFile);
            PropertyChecks.positive("audit.webhook.initial-backoff", initialBackoff.toMillis());
            PropertyChecks.positive("audit.webhook.batch-buffer-size", batchBufferSize);
            PropertyChecks.positive("audit.webhook.batch-max-size", batchMaxSize);
            PropertyChecks.positive("audit.webhook.batch-max-wait", batchMaxWait.toMillis());
            if (batchThrottleEnable) {
                PropertyChecks.positive("audit.webhook.batch-throttle-qps", batchThrottleQps);
                PropertyChecks.positive("audit.webhook.batch-throttle-burst", batchThrottleBurst);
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
     * Upstream's {@code --oidc-*}; see {@link OidcSettings}.
     *
     * @param requiredClaim each as {@code claim=value}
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
            PropertyChecks.value("oidc.issuer-url", issuerUrl, "the provider's https URL");
            PropertyChecks.value("oidc.client-id", clientId, "the audience of its tokens");
            if (caFile != null) {
                PropertyChecks.file("oidc.ca-file", caFile);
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
                    throw new IllegalArgumentException(
                            "kaptan.gateway.oidc.required-claim must be claim=value, not " + each);
                }
                claims.put(each.substring(0, equals), each.substring(equals + 1));
            }
            return claims;
        }
    }

    /**
     * Upstream's {@code --authentication-token-webhook-*}.
     *
     * @param configFile in the format of kubeconfig files
     * @param cacheTtl how long an answer holds
     * @param version of the TokenReviews: {@code v1} or {@code v1beta1}
     */
    public record AuthenticationTokenWebhook(
            Path configFile,
            @DefaultValue("2m") Duration cacheTtl,
            @DefaultValue("v1") String version) {
        public AuthenticationTokenWebhook {
            PropertyChecks.file("authentication-token-webhook.config-file", configFile);
            if (!version.equals("v1") && !version.equals("v1beta1")) {
                throw new IllegalArgumentException(
                        "kaptan.gateway.authentication-token-webhook.version must be v1 or v1beta1,"
                                + " not "
                                + version);
            }
        }
    }

    /** What the node agents ask of us, and what we ask of them. Absent: no streams to nodes. */
    public record Kubelet(Path certificate, Path key, Path ca) {
        public Kubelet {
            PropertyChecks.file("kubelet.certificate", certificate);
            PropertyChecks.file("kubelet.key", key);
            PropertyChecks.file("kubelet.ca", ca);
        }
    }

    /**
     * How extension servers (APIServices) know this one, whose word on users they trust. Absent:
     * they cannot.
     *
     * @param certificate with {@code key}, shown to them; signed by {@code ca} for nothing else
     */
    public record FrontProxy(Path certificate, Path key, Path ca) {
        public FrontProxy {
            PropertyChecks.file("front-proxy.certificate", certificate);
            PropertyChecks.file("front-proxy.key", key);
            PropertyChecks.file("front-proxy.ca", ca);
        }
    }

    /**
     * How the server stops.
     *
     * @param delayDuration upstream's {@code --shutdown-delay-duration}: how long it goes on as
     *     before once {@code /readyz} fails. Balancers that ask it need some time to notice
     * @param timeout how long running requests may take after that; then they are cut off
     */
    public record Shutdown(
            @DefaultValue("0s") Duration delayDuration, @DefaultValue("5s") Duration timeout) {
        public Shutdown {
            if (delayDuration.isNegative()) {
                throw new IllegalArgumentException(
                        "kaptan.gateway.shutdown.delay-duration must not be negative");
            }
            PropertyChecks.positive("shutdown.timeout", timeout.toMillis());
        }
    }

    /**
     * Bounds of what is served at a time; upstream's defaults. Priority levels share the sum of
     * {@code max-requests-inflight} and {@code max-mutating-requests-inflight}.
     *
     * @param requests longest time of a request that is no watch and no stream
     * @param fullHeap part of the heap that live objects may fill before new ones are refused
     */
    public record Limits(
            @DefaultValue("400") @Name("max-requests-inflight") int reading,
            @DefaultValue("200") @Name("max-mutating-requests-inflight") int mutating,
            @DefaultValue("60s") @Name("request-timeout") Duration requests,
            @DefaultValue("0.85") double fullHeap) {
        public Limits {
            PropertyChecks.positive("limits.max-requests-inflight", reading);
            PropertyChecks.positive("limits.max-mutating-requests-inflight", mutating);
            PropertyChecks.positive("limits.request-timeout", requests.toMillis());
        }
    }
}
