package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/** The content of {@code /version}. */
public final class ServerVersion {

    /** The Kubernetes API version, with the Kaptan release as build metadata. */
    public static final String GIT_VERSION = "v1.36.0+kaptan.1";

    private ServerVersion() {}

    static ObjectNode toJson() {
        return Json.object()
                .put("major", "1")
                .put("minor", "36")
                .put("emulationMajor", "1")
                .put("emulationMinor", "36")
                .put("minCompatibilityMajor", "1")
                .put("minCompatibilityMinor", "35")
                .put("gitVersion", GIT_VERSION)
                .put("gitCommit", "")
                .put("gitTreeState", "clean")
                .put("buildDate", "1970-01-01T00:00:00Z")
                .put("goVersion", "")
                .put("compiler", "jdk" + Runtime.version().feature())
                .put("platform", platform());
    }

    private static String platform() {
        String arch = System.getProperty("os.arch", "");
        return "linux/" + (arch.equals("aarch64") ? "arm64" : arch);
    }
}
