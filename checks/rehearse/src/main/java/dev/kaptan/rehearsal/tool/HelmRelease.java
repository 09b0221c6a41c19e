package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.FileLimit;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Reads the Secret in which Helm stores a revision of a release. */
public final class HelmRelease {

    private HelmRelease() {}

    /** Returns the name of a release's Secrets, without the number of the revision. */
    public static String secretPrefix(String release) {
        return "sh.helm.release.v1." + release + ".v";
    }

    /**
     * Returns the objects and hooks of a revision, each with its template.
     *
     * @throws UserException if the Secret is not in Helm's format
     */
    public static List<Manifest> manifests(JsonNode secret) {
        var base64 = Base64.getDecoder();
        try (var in =
                new GZIPInputStream(
                        new ByteArrayInputStream(
                                base64.decode(
                                        base64.decode(Json.text(secret, "data", "release")))))) {
            var release = Json.parse(FileLimit.MANIFEST.readBytes(in, "the release"));
            var manifests =
                    new ArrayList<>(ManifestDocuments.parse("", Json.text(release, "manifest")));
            for (var hook : release.path("hooks")) {
                manifests.addAll(
                        ManifestDocuments.parse(
                                Json.text(hook, "path"), Json.text(hook, "manifest")));
            }
            return manifests;
        } catch (IOException | MalformedBodyException e) {
            throw new UserException(
                    "the Secret %s is not a release of Helm"
                            .formatted(Json.text(secret, "metadata", "name")),
                    e);
        }
    }
}
