package dev.kaptan.api.engine.admission.address;

import dev.kaptan.api.engine.admission.address.HostClaim.Host;
import dev.kaptan.api.engine.admission.address.HostClaim.Kind;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads the claims of an Ingress of any class, with the annotations of ingress-nginx. */
final class IngressHostClaims {

    private static final String NGINX = "nginx.ingress.kubernetes.io/";

    /** The annotations whose values affect the paths of other Ingresses of a host. */
    private static final Pattern HOST_WIDE =
            Pattern.compile(
                    ".*/(canary.*|use-regex|app-root|ssl-passthrough|server-snippets?|auth-tls-.*)");

    private final JsonNode spec;
    private final JsonNode annotations;
    private final String className;
    private final Set<String> hostWide = new TreeSet<>();
    private final Set<HostClaim> claims = new HashSet<>();

    private IngressHostClaims(JsonNode ingress) {
        spec = ingress.path("spec");
        annotations = Json.at(ingress, "metadata", "annotations");
        className =
                spec.path("ingressClassName")
                        .asString(Json.text(annotations, "kubernetes.io/ingress.class"));
        annotations.properties().stream()
                .filter(each -> HOST_WIDE.matcher(each.getKey()).matches())
                .forEach(each -> hostWide.add(each.toString()));
        if (annotations.has(NGINX + "rewrite-target")) {
            hostWide.add("rewrite-target"); // it makes the paths regular expressions
        }
    }

    static Set<HostClaim> of(JsonNode ingress) {
        var reader = new IngressHostClaims(ingress);
        Json.objectsAt(reader.spec, "rules").forEach(reader::addRule);
        Json.objectsAt(reader.spec, "tls").forEach(reader::addCertificate);
        if (reader.spec.hasNonNull("defaultBackend")) {
            reader.add(HostClaim.ANY, "", "default backend");
        }
        for (var alias : Json.text(reader.annotations, NGINX + "server-alias").split(",", -1)) {
            reader.addAlias(alias.strip());
        }
        return reader.claims;
    }

    private void addRule(JsonNode rule) {
        var host = Json.text(rule, "host");
        var paths = Json.objectsAt(rule, "http", "paths");
        paths.forEach(path -> add(host, Json.text(path, "path"), Json.text(path, "pathType")));
        if (paths.isEmpty() || spec.hasNonNull("defaultBackend")) {
            add(host, "", "default backend");
        }
        if (annotations.has(NGINX + "from-to-www-redirect") && !host.isEmpty()) {
            addAlias(host.startsWith("www.") ? host.substring("www.".length()) : "www." + host);
        }
    }

    private void addCertificate(JsonNode tls) {
        var hosts = Json.strings(tls.path("hosts"));
        (hosts.isEmpty() ? Set.of(HostClaim.ANY) : hosts)
                .forEach(host ->
                        claims.add(
                                new HostClaim(
                                        hostOf(host),
                                        kindOf(host),
                                        HostClaim.CERTIFICATE,
                                        className)));
    }

    private void add(String host, String path, String type) {
        claims.add(
                new HostClaim(
                        hostOf(host),
                        kindOf(host),
                        hostWide.isEmpty() ? path : HostClaim.UNBOUNDED,
                        String.join(" ", className, type, path, hostWide.toString())));
    }

    private void addAlias(String name) {
        if (!name.isEmpty()) {
            claims.add(new HostClaim(hostOf(name), Kind.ALIAS, HostClaim.UNBOUNDED, className));
        }
    }

    private Kind kindOf(String host) {
        return className.equals("nginx") || host.equals(HostClaim.ANY)
                ? Kind.SHARED
                : Kind.EXCLUSIVE;
    }

    private static Host hostOf(String name) {
        return new Host("", 0, name);
    }
}
