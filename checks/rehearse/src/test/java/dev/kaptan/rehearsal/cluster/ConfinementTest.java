package dev.kaptan.rehearsal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.rehearsal.tool.ManifestDocuments;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;

class ConfinementTest {

    @TempDir private static Path volumes;
    private static TestCluster cluster;
    private static ApiAccess api;

    @BeforeAll
    static void start() {
        cluster =
                new TestCluster(
                        clock -> InMemoryServerSettings.of(clock, 6443, true),
                        KaptanCluster.builder().plugins(new Confinement(volumes, false)));
        cluster.createNamespace("shop");
        api = new ApiAccess(cluster);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ObjectNode object(String kind, String metadata, String spec) {
        var text =
                "apiVersion: v1\nkind: %s\nmetadata: {%s}\nspec: {%s}"
                        .formatted(kind, metadata, spec);
        return ManifestDocuments.parse("test", text).getFirst().object();
    }

    private static ObjectNode pod(String spec, String container) {
        return object(
                "Pod",
                "generateName: app-, namespace: shop",
                "nodeName: one, containers: [{name: main, image: app, %s}], %s"
                        .formatted(container, spec));
    }

    private static ObjectNode volume(String name, String source) {
        return object(
                "PersistentVolume",
                "name: " + name,
                "accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, " + source);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    hostNetwork: true; ''; hostNetwork=true
                    hostPID: true; ''; hostPID=true
                    volumes: [{name: a, hostPath: {path: /srv}}]; ''; hostPath volumes
                    volumes: [{name: a, nfs: {server: files, path: /srv}}]; ''; nfs volumes
                    ''; securityContext: {privileged: true}; privileged
                    ''; securityContext: {capabilities: {add: [NET_ADMIN]}}; NET_ADMIN
                    """)
    void aPodThatNeedsTheHostGetsNoNode(String spec, String container, String need) {
        var created = api.create(pod(spec, container));

        assertThat(Confinement.isHeld(created)).isTrue();
        assertThat(created.path("spec").has("nodeName")).isFalse();
        assertThat(Confinement.needsOf(created)).contains(need);
        assertThatThrownBy(() ->
                        api.patch(
                                created, "", Json.parse("{\"spec\": {\"schedulingGates\": null}}")))
                .hasMessageContaining("needs --allow host");
    }

    @Test
    void aPortOfTheNodeNeedsNoPermission() {
        var created = api.create(pod("", "ports: [{containerPort: 80, hostPort: 80}]"));

        assertThat(Confinement.isHeld(created)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hostPath: {path: /srv}",
                "hostPath: {path: /srv, type: Directory}",
                "nfs: {server: files, path: /srv}, mountOptions: [hard]"
            })
    void aVolumeBecomesADirectoryOfTheNodeAndKeepsItsSourceImmutable(String source) {
        var name = "volume" + source.length();
        api.apply(volume(name, source), "helm");
        api.apply(volume(name, source + ", persistentVolumeReclaimPolicy: Delete"), "helm");

        var stored = api.get(volume(name, source));
        assertThat(Path.of(Confinement.pathOf(stored))).hasParent(volumes).isDirectory();
        assertThat(stored.path("spec").propertyNames()).doesNotContain("nfs", "mountOptions");
        assertThatThrownBy(() -> api.apply(volume(name, source.replace("/srv", "/other")), "helm"))
                .hasMessageContaining("immutable");
    }
}
