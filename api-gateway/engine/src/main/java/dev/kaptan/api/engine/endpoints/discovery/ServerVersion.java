package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.node.ObjectNode;

/** The content of {@code /version}. */
final class ServerVersion {

    private ServerVersion() {}

    static ObjectNode toJson(KubernetesRelease release) {
        String minor = String.valueOf(release.minor());
        return Json.object()
                .put("major", "1")
                .put("minor", minor)
                .put("emulationMajor", "1")
                .put("emulationMinor", minor)
                .put("minCompatibilityMajor", "1")
                .put("minCompatibilityMinor", String.valueOf(release.minor() - 1))
                .put("gitVersion", release.gitVersion())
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
