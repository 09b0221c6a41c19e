package dev.kaptan.junit.manifest;

import dev.kaptan.client.manifest.CrdEstablishedWaiter;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A YAML or JSON file on the class path with any number of objects. */
public final class ManifestFile {
    private final String name;
    private final List<ManifestObject> objects;

    private ManifestFile(String name, List<ManifestObject> objects) {
        this.name = name;
        this.objects = objects;
    }

    /**
     * Reads a file from the class path.
     *
     * @param name the path from the class path root, such as {@code crds/greeting.yaml}
     * @throws ManifestException if the file is missing or does not contain a list of objects
     */
    public static ManifestFile read(String name) {
        return parse(name, text(name));
    }

    private static String text(String name) {
        var path = name.startsWith("/") ? name.substring(1) : name;
        var own = Thread.currentThread().getContextClassLoader();
        var loader = own == null ? ManifestFile.class.getClassLoader() : own;
        try (var stream = loader.getResourceAsStream(path)) {
            if (stream == null) {
                throw new ManifestException(
                        name
                                + ": not on the class path; with Maven, put it under"
                                + " src/test/resources");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(name, broken);
        }
    }

    static ManifestFile parse(String name, String text) {
        return new ManifestFile(name, ManifestParser.parse(name, text));
    }

    /**
     * Creates or replaces all objects, in order.
     *
     * @param client an administrator client
     * @param namespace the namespace for objects that specify none
     * @throws ManifestException if the API server rejects an object; the message names the line
     */
    public void apply(KubernetesClient client, String namespace) {
        objects.forEach(each -> apply(each, client, namespace));
    }

    private static void apply(ManifestObject manifest, KubernetesClient client, String namespace) {
        var object = manifest.object();
        try {
            var target = client.resource(object);
            var placed =
                    object.getMetadata().getNamespace() == null
                            ? target.inNamespace(namespace)
                            : target;
            placed.fieldValidation(Validation.STRICT).createOr(NonDeletingOperation::update);
        } catch (KubernetesClientException rejection) {
            throw manifest.rejected(rejection);
        }
        CrdEstablishedWaiter.awaitEstablished(client, object);
    }

    @Override
    public String toString() {
        return name;
    }
}
