package dev.kaptan.gateway;

import dev.kaptan.api.engine.auth.TokenAuthenticator;
import dev.kaptan.api.engine.authorization.AuthorizerOrder;
import dev.kaptan.api.engine.encryption.EncryptionFile;
import dev.kaptan.api.engine.store.StoredValues;
import dev.kaptan.gateway.authorization.AuthorizationFile;
import dev.kaptan.gateway.authorization.FollowedOrder;
import dev.kaptan.gateway.kms.KmsPlugins;
import dev.kaptan.gateway.oidc.AuthenticationRules;
import dev.kaptan.gateway.reload.Derived;
import dev.kaptan.gateway.reload.FollowedFiles;
import dev.kaptan.gateway.reload.ReloadMeters;
import dev.kaptan.gateway.security.AnonymousAccess;
import dev.kaptan.gateway.security.SignIn;
import dev.kaptan.gateway.security.TokenFile;
import dev.kaptan.gateway.ui.PageSessions;
import dev.kaptan.gateway.webhook.WebhookServer;
import dev.kaptan.gateway.webhook.WebhookTokens;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Who gets in and may do what, by files most of which hold without a restart when they change. */
@Configuration(proxyBeanMethods = false)
class FilesConfiguration {

    @Bean
    FollowedFiles files() {
        return new FollowedFiles();
    }

    /** Sessions of the page end with the authorities that have signed for their users. */
    @Bean
    ServerTls serverTls(GatewayProperties properties, FollowedFiles files, PageSessions sessions) {
        return ServerTls.of(
                properties.tls(),
                files,
                usable -> {
                    if (usable) {
                        sessions.endAll();
                    }
                });
    }

    /** Those besides service accounts. */
    @Bean
    SignIn tokens(
            GatewayProperties properties,
            PageSessions sessions,
            FollowedFiles files,
            MeterRegistry meters) {
        var all = new ArrayList<TokenAuthenticator>();
        all.add(sessions::authenticate);
        var file = properties.tokenFile();
        if (file != null) {
            all.add(TokenFile.read(file));
        }
        Supplier<AuthenticationRules> rules = authenticationRules(properties, files, meters);
        all.add((token, audiences) -> rules.get().tokens().authenticate(token, audiences));
        return new SignIn(
                all, tokenWebhooks(properties, files), () -> anonymous(properties, rules.get()));
    }

    /** A changed server knows nothing of its predecessor's answers. */
    private static List<TokenAuthenticator> tokenWebhooks(
            GatewayProperties properties, FollowedFiles files) {
        var webhook = properties.authenticationTokenWebhook();
        if (webhook == null) {
            return List.of();
        }
        var tokens =
                new Derived<>(
                        WebhookServer.follow(webhook.configFile(), files),
                        server ->
                                WebhookTokens.of(
                                        server,
                                        webhook.version(),
                                        properties.serviceAccount().issuer(),
                                        webhook.cacheTtl()));
        return List.of((token, audiences) -> tokens.get().authenticate(token, audiences));
    }

    private static Supplier<AuthenticationRules> authenticationRules(
            GatewayProperties properties, FollowedFiles files, MeterRegistry meters) {
        var file = properties.authenticationConfig();
        if (file != null) {
            return files.follow(
                    List.of(file),
                    before -> authenticationRules(file, before, properties),
                    new ReloadMeters("authentication", meters, Clock.systemUTC()));
        }
        var provider = properties.oidc();
        var rules =
                AuthenticationRules.of(
                        provider == null ? null : provider.settings(), Clock.systemUTC());
        return () -> rules;
    }

    private static AuthenticationRules authenticationRules(
            Path file, @Nullable AuthenticationRules before, GatewayProperties properties) {
        var rules = AuthenticationRules.read(file, before, Clock.systemUTC());
        if (rules.anonymous() != null && properties.anonymous() != null) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.anonymous cannot be set when anonymous is in " + file);
        }
        return rules;
    }

    private static AnonymousAccess anonymous(
            GatewayProperties properties, AuthenticationRules rules) {
        var said = rules.anonymous();
        return said == null
                ? AnonymousAccess.everywhere(!Boolean.FALSE.equals(properties.anonymous()))
                : said;
    }

    @Bean
    AuthorizerOrder authorizers(
            GatewayProperties properties, FollowedFiles files, MeterRegistry meters) {
        var file = properties.authorizationConfig();
        if (file == null) {
            return AuthorizerOrder.USUAL;
        }
        var policy = properties.authorizationPolicyFile();
        Supplier<AuthorizationFile.Contents> contents =
                files.follow(
                        Stream.of(file, policy).filter(Objects::nonNull).toList(),
                        AuthorizationFile.Contents::further,
                        _ -> AuthorizationFile.read(file, policy),
                        new ReloadMeters("authorization", meters, Clock.systemUTC()));
        return new FollowedOrder(() -> contents.get().order());
    }

    @Bean
    KmsPlugins kmsPlugins() {
        return KmsPlugins.patient();
    }

    /** Its file is looked at whenever a key is needed. */
    @Bean
    StoredValues storedValues(
            GatewayProperties properties, KmsPlugins plugins, MeterRegistry meters) {
        var file = properties.encryptionProviderConfig();
        return file == null
                ? StoredValues.PLAIN
                : EncryptionFile.read(
                        file,
                        plugins,
                        new ReloadMeters("encryption", meters, Clock.systemUTC())::changed);
    }
}
