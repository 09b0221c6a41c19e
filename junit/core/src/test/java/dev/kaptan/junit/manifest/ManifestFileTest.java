package dev.kaptan.junit.manifest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;

import org.junit.jupiter.api.Test;

@KaptanTest
class ManifestFileTest {

    private static void assertRejected(Kaptan cluster, String yaml, String message) {
        assertThatThrownBy(
                        () -> ManifestFile.parse("x.yaml", yaml).apply(cluster.client(), "default"))
                .isInstanceOf(ManifestException.class)
                .hasMessage(message);
    }

    @Test
    void reportsAMissingFile() {
        assertThatThrownBy(() -> ManifestFile.read("nowhere.yaml"))
                .hasMessageStartingWith("nowhere.yaml: not on the class path");
    }

    @Test
    void reportsTheLineOfMalformedYaml(Kaptan cluster) {
        assertRejected(
                cluster,
                "apiVersion: v1\nkind: [\n",
                "x.yaml:3: expected the node content, but found '<stream end>'");
    }

    @Test
    void reportsAnObjectWithoutKind(Kaptan cluster) {
        assertRejected(
                cluster,
                "# first\napiVersion: v1\nmetadata: {name: a}\n",
                "x.yaml:2: the object has no kind");
    }

    @Test
    void reportsTheLineOfAnUnknownField(Kaptan cluster) {
        assertRejected(
                cluster,
                """
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                spec:
                  ports:
                    - port: 80
                      tragetPort: 8080
                """,
                "x.yaml:8: Service in version \"v1\" cannot be handled as a Service: strict"
                        + " decoding error: unknown field \"spec.ports[0].tragetPort\"");
    }

    @Test
    void reportsTheLineOfEveryInvalidValue(Kaptan cluster) {
        assertRejected(
                cluster,
                """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: fine}
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                spec:
                  ports:
                    - name: a
                      port: 80
                    - name: b
                      port: 99999
                """,
                "x.yaml:14: spec.ports[1].port: Invalid value: 99999: must be between 1 and 65535,"
                    + " inclusive\n"
                    + "x.yaml:13: spec.ports[1].targetPort: Invalid value: 99999: must be between 1"
                    + " and 65535, inclusive");
    }
}
