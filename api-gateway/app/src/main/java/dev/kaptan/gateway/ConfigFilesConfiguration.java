package dev.kaptan.gateway;

import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.gateway.authorization.AuthorizationConfigFile;
import dev.kaptan.gateway.authorization.ReloadingAuthorizerChainFactory;
import dev.kaptan.gateway.kms.KmsPluginPool;
import dev.kaptan.gateway.oidc.OidcAndAnonymousConfig;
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

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.authentication.AuthenticationProvider;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Spring configuration for the TLS, authentication, authorization and encryption files. Most of
 * them are reloaded without a restart.
 */
@Configuration(proxyBeanMethods = false)
class ConfigFilesConfiguration {

    @Bean
    ConfigFileWatcher files() {
        return new ConfigFileWatcher();
    }

    /** Loads the TLS files, and revokes all web UI sessions when the client CAs change. */
    @Bean
    ServerTlsMaterial serverTls(
            GatewayProperties properties, ConfigFileWatcher files, WebUiSessions sessions) {
        return ServerTlsMaterial.of(
                properties.tls(),
                files,
                usable -> {
                    if (usable) {
                        sessions.revokeAll();
                    }
                });
    }

    /** Creates all token authenticators except the one for ServiceAccount tokens. */
    @Bean
    AuthenticatorConfig tokens(
            GatewayProperties properties,
            WebUiSessions sessions,
            ConfigFileWatcher files,
            ObjectProvider<AuthenticationProvider> providers,
            MeterRegistry meters) {
        var all = new ArrayList<TokenAuthenticator>();
        all.add(sessions::authenticate);
        var file = properties.tokenFile();
        if (file != null) {
            all.add(StaticTokenAuthenticator.read(file));
        }
        Supplier<OidcAndAnonymousConfig> rules = authenticationRules(properties, files, meters);
        all.add((token, audiences) -> rules.get().tokens().authenticate(token, audiences));
        var remote = new ArrayList<TokenAuthenticator>();
        var beans = AuthenticationProviderAdapter.of(providers.orderedStream().toList());
        if (beans != null) {
            remote.add(TokenAuthenticators.guarded(beans.name(), beans));
        }
        remote.addAll(tokenWebhooks(properties, files));
        return new AuthenticatorConfig(all, remote, () -> anonymous(properties, rules.get()));
    }

    /**
     * Returns the token webhook's authenticator, which is rebuilt with an empty cache when its
     * kubeconfig changes.
     */
    private static List<TokenAuthenticator> tokenWebhooks(
            GatewayProperties properties, ConfigFileWatcher files) {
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
                                        webhook.cacheTtl()));
        return List.of((token, audiences) -> tokens.get().authenticate(token, audiences));
    }

    private static Supplier<OidcAndAnonymousConfig> authenticationRules(
            GatewayProperties properties, ConfigFileWatcher files, MeterRegistry meters) {
        var file = properties.authenticationConfig();
        if (file != null) {
            return files.watch(
                    List.of(file),
                    before -> authenticationRules(file, before, properties),
                    new ConfigReloadMetrics("authentication", meters, Clock.systemUTC()));
        }
        var provider = properties.oidc();
        var rules =
                OidcAndAnonymousConfig.of(
                        provider == null ? null : provider.settings(), Clock.systemUTC());
        return () -> rules;
    }

    private static OidcAndAnonymousConfig authenticationRules(
            Path file, @Nullable OidcAndAnonymousConfig before, GatewayProperties properties) {
        var rules = OidcAndAnonymousConfig.read(file, before, Clock.systemUTC());
        if (rules.anonymous() != null && properties.anonymous() != null) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.anonymous cannot be set when anonymous is in " + file);
        }
        return rules;
    }

    private static AnonymousAccess anonymous(
            GatewayProperties properties, OidcAndAnonymousConfig rules) {
        var configured = rules.anonymous();
        return configured == null
                ? AnonymousAccess.everywhere(!Boolean.FALSE.equals(properties.anonymous()))
                : configured;
    }

    @Bean
    AuthorizerChainFactory authorizers(
            GatewayProperties properties, ConfigFileWatcher files, MeterRegistry meters) {
        var file = properties.authorizationConfig();
        if (file == null) {
            return AuthorizerChainFactory.NODE_RBAC;
        }
        var policy = properties.authorizationPolicyFile();
        Supplier<AuthorizationConfigFile.LoadedConfig> contents =
                files.watch(
                        Stream.of(file, policy).filter(Objects::nonNull).toList(),
                        AuthorizationConfigFile.LoadedConfig::referencedFiles,
                        _ -> AuthorizationConfigFile.read(file, policy),
                        new ConfigReloadMetrics("authorization", meters, Clock.systemUTC()));
        return new ReloadingAuthorizerChainFactory(() -> contents.get().order());
    }

    @Bean
    KmsPluginPool kmsPlugins() {
        return KmsPluginPool.forServer();
    }

    /**
     * Returns the transformer for encryption at rest, which reloads its configuration file on use.
     */
    @Bean
    ValueTransformer storedValues(
            GatewayProperties properties, KmsPluginPool plugins, MeterRegistry meters) {
        var file = properties.encryptionProviderConfig();
        return file == null
                ? ValueTransformer.PLAIN
                : ReloadingEncryptionConfig.read(
                        file,
                        plugins,
                        new ConfigReloadMetrics("encryption", meters, Clock.systemUTC())::changed);
    }
}
