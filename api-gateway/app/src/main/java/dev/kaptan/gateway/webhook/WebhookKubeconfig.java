package dev.kaptan.gateway.webhook;

import static dev.kaptan.gateway.config.StrictConfigReader.object;
import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.webhook.WebhookUrls;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.config.StrictConfigReader;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.tls.SingleCertificateKeyManager;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLContext;

/**
 * A webhook's address and this server's credentials for it, from a <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">kubeconfig file for
 * webhooks</a>. The webhook must use verified TLS, because it sees users' tokens and permissions.
 *
 * @param files the files that this was read from
 * @param header the {@code Authorization} header, or empty
 * @param tokenFile a file with a bearer token that may change, or null
 */
record WebhookKubeconfig(
        List<Path> files, URI uri, SSLContext tls, String header, @Nullable Path tokenFile) {

    WebhookKubeconfig {
        files = List.copyOf(files);
    }

    /** Reads a kubeconfig. Throws an IllegalArgumentException that names any invalid field. */
    static WebhookKubeconfig read(Path file) {
        return StrictConfigReader.read(file, json -> parse(json, file));
    }

    /**
     * Returns the {@code Authorization} header, or an empty string.
     *
     * @throws IOException if the token has characters that are invalid in a header; the HTTP
     *     client's own error would reveal the token to users
     */
    String credentials() throws IOException {
        String text =
                tokenFile == null
                        ? header
                        : "Bearer " + FileLimit.SETTINGS.readString(tokenFile).strip();
        if (!text.chars().allMatch(character -> character >= ' ' && character <= '~')) {
            throw new IOException("the token for the webhook contains invalid characters");
        }
        return text;
    }

    private static WebhookKubeconfig parse(ObjectNode file, Path place) {
        String current = Json.text(file, "current-context");
        ObjectNode context = named(file, "contexts", "context", current);
        ObjectNode cluster = named(file, "clusters", "cluster", Json.text(context, "cluster"));
        requireKnown(
                cluster,
                "clusters[].cluster.",
                "server",
                "certificate-authority",
                "certificate-authority-data");
        String server = Json.text(cluster, "server");
        require(
                server.startsWith("https://"),
                "clusters[].cluster.server: must be an https URL, because the webhook receives user"
                        + " data");
        String name = Json.text(context, "user");
        ObjectNode user =
                name.isEmpty() && !file.has("users")
                        ? Json.object()
                        : named(file, "users", "user", name);
        requireKnown(
                user,
                "users[].user.",
                "client-certificate",
                "client-certificate-data",
                "client-key",
                "client-key-data",
                "token",
                "tokenFile",
                "username",
                "password");
        String tokenFile = Json.text(user, "tokenFile");
        var files = new ArrayList<>(List.of(place));
        return new WebhookKubeconfig(
                files,
                WebhookUrls.clean(URI.create(server)),
                PemFiles.trusting(
                        identity(user, files),
                        pem(cluster, "certificate-authority", files),
                        UnaryOperator.identity()),
                header(user),
                tokenFile.isEmpty() ? null : place.resolveSibling(tokenFile));
    }

    /** Returns the entry with the given name, or the only entry if the name is empty. */
    private static ObjectNode named(ObjectNode file, String list, String field, String name) {
        List<ObjectNode> all = objects(file, "", list);
        for (ObjectNode each : all) {
            if (name.isEmpty() ? all.size() == 1 : Json.text(each, "name").equals(name)) {
                ObjectNode found = object(each, list + "[].", field);
                return found == null ? Json.object() : found;
            }
        }
        throw new IllegalArgumentException(
                name.isEmpty()
                        ? list + ": name one of them in current-context"
                        : list + ": no entry is named \"" + name + "\"");
    }

    private static String header(ObjectNode user) {
        String token = Json.text(user, "token").strip();
        String name = Json.text(user, "username");
        if (!token.isEmpty()) {
            return "Bearer " + token;
        }
        byte[] both = (name + ":" + Json.text(user, "password")).getBytes(UTF_8);
        return name.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(both);
    }

    private static @Nullable SingleCertificateKeyManager identity(
            ObjectNode user, List<Path> files) {
        String certificate = pem(user, "client-certificate", files);
        String key = pem(user, "client-key", files);
        require(
                certificate.isEmpty() == key.isEmpty(),
                "users[].user: client-certificate and client-key must be set together");
        return certificate.isEmpty() ? null : PemFiles.identity(certificate, key);
    }

    /**
     * Returns the PEM text from {@code field-data} or from the file that {@code field} names.
     *
     * @param files the files read so far, to which the PEM file is added; relative paths are
     *     resolved against the first, the kubeconfig
     */
    private static String pem(ObjectNode json, String field, List<Path> files) {
        String data = Json.text(json, field + "-data");
        String file = Json.text(json, field);
        if (!data.isEmpty()) {
            return new String(Base64.getMimeDecoder().decode(data), UTF_8);
        }
        if (file.isEmpty()) {
            return "";
        }
        try {
            Path place = files.getFirst().resolveSibling(file);
            files.add(place);
            return FileLimit.SETTINGS.readString(place);
        } catch (IOException e) {
            throw new IllegalArgumentException(field + ": cannot read " + file, e);
        }
    }
}
