package dev.kaptan.gateway;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.authorization.AddedAuthorizers;
import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.server.Auditor;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.gateway.audit.PolicyAuditor;
import dev.kaptan.gateway.authorization.AuthorizationConfigFile;
import dev.kaptan.gateway.authorization.AuthorizerChainFactory;
import dev.kaptan.gateway.kms.KmsPluginPool;
import dev.kaptan.gateway.oidc.OidcAndAnonymousConfig;
import dev.kaptan.gateway.oidc.OidcProvider;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ConfigReloadMetrics;
import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.gateway.security.AnonymousAccess;
import dev.kaptan.gateway.security.AuthenticatorConfig;
import dev.kaptan.gateway.security.StaticTokenAuthenticator;
import dev.kaptan.gateway.ui.WebUiSessions;
import dev.kaptan.gateway.webhook.KubeconfigWebhookClient;
import dev.kaptan.gateway.webhook.WebhookTokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.spring.AuthenticationProviderAdapter;
import dev.kaptan.plugin.spring.SpringSecurityAuthorizer;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.Sha256;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the TLS, authentication, authorization, encryption and audit files. Most of them are
 * reloaded without a restart.
 */
final class GatewaySecurity {

    private final GatewayProperties properties;
    private final MeterRegistry meters;
    private final ConfigFileWatcher files;
    private final WebUiSessions sessions;
    private final Cleanups stop;
    private final @Nullable Supplier<OidcAndAnonymousConfig> rules;

    GatewaySecurity(
            GatewayProperties properties,
            MeterRegistry meters,
            WebUiSessions sessions,
            Cleanups stop) {
        this.properties = properties;
        this.meters = meters;
        this.files = stop.own(new ConfigFileWatcher());
        this.sessions = sessions;
        this.stop = stop;
        this.rules = authenticationRules();
    }

    /** Loads the TLS files, and revokes all web UI sessions when the client CAs change. */
    ServerTlsMaterial serverTls() {
        var tls =
                ServerTlsMaterial.of(
                        properties.tls(),
                        files,
                        usable -> {
                            if (usable) {
                                sessions.revokeAll();
                            }
                        });
        var logins = properties.uiLoginsFile();
        if (logins != null) {
            sessions.keepIn(logins, () -> loginScope(tls));
        }
        return tls;
    }

    private String loginScope(ServerTlsMaterial tls) {
        return tls.clientAuthorities().get().stream()
                .map(authority -> Sha256.hex(authority.getSignature()))
                .collect(Collectors.joining(" ", properties.listen() + " ", ""));
    }

    /** Creates all token authenticators except the one for ServiceAccount tokens. */
    AuthenticatorConfig tokens(List<AuthenticationProvider> providers) {
        var local = new ArrayList<TokenAuthenticator>();
        local.add(sessions::authenticate);
        var file = properties.tokenFile();
        if (file != null) {
            local.add(StaticTokenAuthenticator.read(file));
        }
        if (rules != null) {
            local.add((token, audiences) -> rules.get().tokens().authenticate(token, audiences));
        }
        var remote = new ArrayList<TokenAuthenticator>();
        var added = AuthenticationProviderAdapter.of(providers);
        if (added != null) {
            remote.add(
                    TokenAuthenticators.guarded(
                            added, reservedNames(GatewayProperties.AUTHENTICATION_PROVIDERS)));
        }
        remote.addAll(tokenWebhooks());
        return new AuthenticatorConfig(
                local, remote, () -> anonymous(rules == null ? null : rules.get().anonymous()));
    }

    private ReservedNames reservedNames(String source) {
        return ReservedNames.fromEntries(source, properties.allowedSystemNames());
    }

    /** Returns the OIDC providers that are trusted now. */
    List<OidcProvider> oidcProviders() {
        return rules == null ? List.of() : rules.get().tokens().providers();
    }

    /**
     * Returns the token webhook's authenticator, which is rebuilt with an empty cache when its
     * kubeconfig changes.
     */
    private List<TokenAuthenticator> tokenWebhooks() {
        var webhook = properties.authenticationTokenWebhook();
        if (webhook == null) {
            return List.of();
        }
        var tokens =
                new DerivedValue<>(
                        KubeconfigWebhookClient.watch(webhook.configFile(), files),
                        server ->
                                WebhookTokenAuthenticator.of(
                                        server,
                                        webhook.version(),
                                        properties.serviceAccount().issuer(),
                                        webhook.cacheTtl(),
                                        reservedNames(GatewayProperties.TOKEN_WEBHOOK)));
        return List.of((token, audiences) -> tokens.get().authenticate(token, audiences));
    }

    /** Returns null if neither a file nor a provider is configured. */
    private @Nullable Supplier<OidcAndAnonymousConfig> authenticationRules() {
        var file = properties.authenticationConfig();
        if (file != null) {
            return files.watch(
                    List.of(file),
                    before -> authenticationRules(file, before),
                    reloadMetrics("authentication"));
        }
        var provider = properties.oidc();
        if (provider == null) {
            return null;
        }
        var fixed =
                OidcAndAnonymousConfig.of(
                        provider.settings(), this::reservedNames, Clock.systemUTC());
        return () -> fixed;
    }

    private OidcAndAnonymousConfig authenticationRules(
            Path file, @Nullable OidcAndAnonymousConfig before) {
        var loaded =
                OidcAndAnonymousConfig.read(file, before, this::reservedNames, Clock.systemUTC());
        if (loaded.anonymous() != null && properties.anonymous() != null) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.anonymous cannot be set when anonymous is in " + file);
        }
        return loaded;
    }

    private AnonymousAccess anonymous(@Nullable AnonymousAccess fromFile) {
        return fromFile == null
                ? AnonymousAccess.everywhere(!Boolean.FALSE.equals(properties.anonymous()))
                : fromFile;
    }

    /** Returns the factory of Spring Security's managers, which follow the configuration file. */
    AuthorizerFactory authorizer() {
        var modes = authorizationModes();
        return (node, rbac, added) -> {
            var current =
                    new DerivedValue<>(
                            modes,
                            order ->
                                    AddedAuthorizers.around(
                                            order.of(node, rbac),
                                            added,
                                            SpringSecurityAuthorizer::new));
            return (user, request) -> current.get().authorize(user, request);
        };
    }

    private Supplier<AuthorizerChainFactory> authorizationModes() {
        var file = properties.authorizationConfig();
        if (file == null) {
            return () -> AuthorizerChainFactory.NODE_RBAC;
        }
        var policy = properties.authorizationPolicyFile();
        Supplier<AuthorizationConfigFile.LoadedConfig> contents =
                files.watch(
                        Stream.of(file, policy).filter(Objects::nonNull).toList(),
                        AuthorizationConfigFile.LoadedConfig::referencedFiles,
                        _ -> AuthorizationConfigFile.read(file, policy),
                        reloadMetrics("authorization"));
        return () -> contents.get().order();
    }

    /**
     * Returns the transformer for encryption at rest, which reloads its configuration file on use.
     */
    ValueTransformer storedValues() {
        var file = properties.encryptionProviderConfig();
        return file == null
                ? ValueTransformer.PLAIN
                : ReloadingEncryptionConfig.read(
                        file,
                        stop.own(KmsPluginPool.forServer()),
                        reloadMetrics("encryption")::changed);
    }

    Auditor auditor() {
        var audit = properties.audit();
        if (audit == null) {
            return Auditor.NONE;
        }
        return stop.own(PolicyAuditor.of(audit.settings(), files, Clock.systemUTC(), meters));
    }

    private ConfigReloadMetrics reloadMetrics(String configuration) {
        return new ConfigReloadMetrics(configuration, meters, Clock.systemUTC());
    }
}
