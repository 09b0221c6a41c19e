package dev.kaptan.network.ingress;

import dev.kaptan.network.http.BackendProtocol;
import dev.kaptan.network.http.CorsPolicy;
import dev.kaptan.network.http.ForwardOptions;
import dev.kaptan.network.http.ProxyTimeouts;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What the annotations of an Ingress ask of the proxy, with the meaning that ingress-nginx gives
 * them.
 *
 * @param ingress its name
 * @param regex whether the paths are regular expressions
 * @param canary null unless the Ingress only gets some requests of another
 * @param passthrough whether TLS connections for its hosts go to the Pod unread
 * @param forwardedPrefix the header that only a rewritten request gets
 */
record IngressOptions(
        String ingress,
        Refusal refusal,
        SourceRanges sources,
        @Nullable RateLimits limits,
        @Nullable BasicAuth auth,
        @Nullable ExternalAuth externalAuth,
        HttpsRedirect httpsRedirect,
        Redirects redirects,
        @Nullable CorsPolicy cors,
        boolean regex,
        @Nullable RewriteTarget rewrite,
        @Nullable Canary canary,
        @Nullable CookieAffinity affinity,
        boolean passthrough,
        RequestHeaderRules requestHeaders,
        RequestHeaderRules forwardedPrefix,
        ForwardOptions forwarding) {

    /** The options of an Ingress whose annotations could not be read. */
    static final IngressOptions REFUSED = refused();

    /** Which requests get an error because a restriction cannot be enforced. */
    enum Refusal {
        NONE,
        OWN_RULES,
        WHOLE_HOSTS
    }

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,18})([bkmg]?)");
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");

    /**
     * Reads the annotations and reports those that have no effect.
     *
     * @param secrets looks up a Secret; throws {@link IllegalArgumentException} if it cannot
     */
    static IngressOptions of(
            Ingress ingress,
            IngressHostOwnership owners,
            Function<ObjectKey, Secret> secrets,
            IngressProblems problems) {
        var annotations = new NginxAnnotations(ingress, problems);
        var sources = SourceRanges.of(annotations);
        var auth = BasicAuth.of(ingress.getMetadata().getNamespace(), annotations, secrets);
        var redirect = HttpsRedirect.of(annotations, IngressClasses.isNginx(ingress));
        boolean regex = annotations.flag("use-regex", false);
        var rewrite = annotations.essentialUnlessEmpty("rewrite-target", RewriteTarget::parse);
        var limits = RateLimits.of(ingress, annotations);
        var externalAuth = ExternalAuth.of(ingress, annotations, owners);
        var redirects = Redirects.of(annotations);
        var cors = CorsAnnotations.read(annotations);
        var canary = Canary.of(annotations);
        var affinity = CookieAffinity.of(annotations);
        boolean passthrough = annotations.flag("ssl-passthrough", false);
        var forwarding = forwarding(annotations);
        var prefix = RequestHeaderRules.forwardedPrefix(annotations, rewrite != null);
        var requestHeaders =
                RequestHeaderRules.of(annotations, auth != null, IngressClasses.isNginx(ingress));
        boolean hostWide = UnsupportedAnnotations.report(annotations);
        var refusal =
                hostWide
                        ? Refusal.WHOLE_HOSTS
                        : annotations.isRefused() ? Refusal.OWN_RULES : Refusal.NONE;
        return new IngressOptions(
                ingress.getMetadata().getName(),
                refusal,
                sources,
                limits,
                auth,
                externalAuth,
                redirect,
                redirects,
                cors,
                regex,
                rewrite,
                canary,
                affinity,
                passthrough,
                requestHeaders,
                prefix,
                forwarding);
    }

    private static IngressOptions refused() {
        var none =
                new NginxAnnotations(
                        new IngressBuilder().withNewMetadata().endMetadata().build(),
                        (_, _, _) -> {});
        return new IngressOptions(
                "",
                Refusal.WHOLE_HOSTS,
                SourceRanges.of(none),
                null,
                null,
                null,
                HttpsRedirect.of(none, false),
                Redirects.of(none),
                null,
                false,
                null,
                null,
                null,
                false,
                RequestHeaderRules.NONE,
                RequestHeaderRules.NONE,
                ForwardOptions.DEFAULTS);
    }

    /** Returns the rewrite for a path. ingress-nginx does not rewrite a path to itself. */
    @Nullable RewriteTarget rewriteOf(String path) {
        return rewrite == null || rewrite.template().equals(path) ? null : rewrite;
    }

    boolean restrictsAccess() {
        return !sources.isOpen() || restrictsRequests();
    }

    /** Returns whether a restriction needs the proxy to read the requests. */
    boolean restrictsRequests() {
        return refusal != Refusal.NONE
                || authenticates()
                || limits != null
                || !requestHeaders.headers().isEmpty()
                || !forwardedPrefix.headers().isEmpty();
    }

    boolean authenticates() {
        return auth != null || externalAuth != null;
    }

    private static ForwardOptions forwarding(NginxAnnotations annotations) {
        var usual = ProxyTimeouts.DEFAULTS;
        return ForwardOptions.DEFAULTS
                .withProtocol(annotations.essential("backend-protocol", IngressOptions::protocol))
                .withMaxBodyBytes(
                        annotations.setting(
                                "proxy-body-size", IngressOptions::size, ForwardOptions.UNLIMITED))
                .withTimeouts(
                        usual.withConnect(
                                        annotations.setting(
                                                "proxy-connect-timeout",
                                                IngressOptions::seconds,
                                                usual.connect()))
                                .withRead(
                                        annotations.setting(
                                                "proxy-read-timeout",
                                                IngressOptions::seconds,
                                                usual.read()))
                                .withSend(
                                        annotations.setting(
                                                "proxy-send-timeout",
                                                IngressOptions::seconds,
                                                usual.send())));
    }

    private static BackendProtocol protocol(String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "HTTP" -> BackendProtocol.HTTP;
            case "HTTPS" -> BackendProtocol.HTTPS;
            case "GRPC" -> BackendProtocol.H2C;
            case "GRPCS" -> BackendProtocol.H2;
            default ->
                    throw new IllegalArgumentException(
                            "the supported protocols are HTTP, HTTPS, GRPC and GRPCS");
        };
    }

    private static long size(String text) {
        var size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("it must be a size such as 8m, or 0 for no limit");
        }
        long number = Long.parseLong(size.group(1));
        int shift = 10 * "bkmg".indexOf(size.group(2));
        return number == 0 || number > Long.MAX_VALUE >> shift
                ? ForwardOptions.UNLIMITED
                : number << shift;
    }

    private static Duration seconds(String text) {
        if (!SECONDS.matcher(text).matches() || Long.parseLong(text) == 0) {
            throw new IllegalArgumentException(
                    "it must be a positive number of seconds, without a unit");
        }
        return Duration.ofSeconds(Long.parseLong(text));
    }
}
