package dev.kaptan.gateway.webhook;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.config.StrictConfigReader;
import dev.kaptan.gateway.tls.SingleCertificateKeyManager;
import dev.kaptan.gateway.tls.TlsContexts;
import static dev.kaptan.gateway.config.StrictConfigReader.object;
import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;

import static java.nio.charset.StandardCharsets.UTF_8;


import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLContext;

/**
 * A server and how this one signs in there, in the format of <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">kubeconfig files for
 * webhooks</a>. The server must prove who it is, for it learns users' tokens and rights.
 *
 * @param files that this was read from
 * @param header of {@code Authorization}; empty for none
 * @param tokenFile whose text is a bearer token, which may change; null for none
 */
record WebhookKubeconfig(
        List<Path> files, URI uri, SSLContext tls, String header, @Nullable Path tokenFile) {

    WebhookKubeconfig {
        files = List.copyOf(files);
    }

    /**
     * @throws IllegalArgumentException naming the file and the field
     */
    static WebhookKubeconfig read(Path file) {
        return StrictConfigReader.read(file, json -> parse(json, file));
    }

    /**
     * What the header {@code Authorization} says; empty for none.
     *
     * @throws IOException where a token has what no header can have. The HTTP client would show the
     *     token in its refusal, which users see.
     */
    String credentials() throws IOException {
        String text = tokenFile == null ? header : "Bearer " + Files.readString(tokenFile).strip();
        if (!text.chars().allMatch(character -> character >= ' ' && character <= '~')) {
            throw new IOException("the token that it is to get has characters that none may have");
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
                "clusters[].cluster.server: must be an https URL, for it learns what users do");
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
                URI.create(server),
                TlsContexts.trusting(
                        identity(user, files),
                        text(cluster, "certificate-authority", files),
                        UnaryOperator.identity()),
                header(user),
                tokenFile.isEmpty() ? null : place.resolveSibling(tokenFile));
    }

    /** The entry of a name, or the only one where no name is given. */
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
                        : list + ": there is none with the name \"" + name + "\"");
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

    private static @Nullable SingleCertificateKeyManager identity(ObjectNode user, List<Path> files) {
        String certificate = text(user, "client-certificate", files);
        String key = text(user, "client-key", files);
        require(
                certificate.isEmpty() == key.isEmpty(),
                "users[].user: client-certificate and client-key belong together");
        return certificate.isEmpty() ? null : SingleCertificateKeyManager.of(certificate, key);
    }

    /**
     * The PEM text of {@code field-data}, or of the file that {@code field} names.
     *
     * @param files those read so far: the kubeconfig, beside which others are found, and these
     */
    private static String text(ObjectNode json, String field, List<Path> files) {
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
            return Files.readString(place);
        } catch (IOException e) {
            throw new IllegalArgumentException(field + ": cannot read " + file, e);
        }
    }
}
